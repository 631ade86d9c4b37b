/*
 * The record of one node, the activation rule and reserved holds (docs/decisions/0008).
 * The property: a singleton resource never writes from both this node and a peer.
 * README.md maps each part to the Java classes, and lists the bounds and abstractions.
 *
 * A fence device resets the node, unless -DSTORAGE or -DWATCHDOG selects another kind of fencing.
 * With -DMIGRATION, the resource runs on the peer, and this node is the target of a live migration.
 */

#ifndef RESTARTS
#define RESTARTS 1        /* of the node's service */
#endif

/* Optional faults, as in -DFAULTS=REBOOT+EDIT. */
#define LEADER_LOSS 1
#define SOURCE_LOSS 2
#define EDIT 4            /* the new definition does not find the running instance */
#define FALSE_FAILURE 8   /* migrate_to fails although the instance has arrived */
#define REBOOT 16         /* of the target, between its reservation and the arrival */
#define FENCED_TARGET 32  /* the target is fenced although it reboots in that period */
#define LATE_RESULT 64    /* the node boots before the result of its fencing is processed */
#define LONE_UNFENCING 128 /* the recorded incarnation is unfenced without quorum */
#define EARLY_UNFENCING 256 /* the node is unfenced before it is recorded */
#ifndef FAULTS
#define FAULTS (LEADER_LOSS + SOURCE_LOSS + EDIT + FALSE_FAILURE + LATE_RESULT)
#endif
#define FAULT(name) (((FAULTS) & name) != 0)

/* Safety gates. -DREMOVED=name removes one, which must produce a counterexample. */
#define RECORDED_STATE 1
#define RECORDED_INSTANCE 2
#define RECORDED_PROPOSAL 3
#define WRITTEN_IN_TERM 4
#define FINAL_STOP 5
#define LEFT_HOLDERS 6
#define FENCED_STAYS_OUT 7
#define INHERITED_INCARNATION 8
#define RECORDED_FENCING 9
#define STANDING 10
#define ACCEPTANCE_ENDS_IDLE 11
#define DEADLINE_BEFORE_PROMISE 12
#define REPEATED_PROMISE 13
#define RECORDED_PROMISE 14
#define LEAVE_ENDS_PROMISE 15
#define RECORDED_LEAVE 16
#define ORDERED_ADMISSION 17
#define RESERVATION 18
#define AWAITS_MIGRATION 19
#define UNKNOWN_SOURCE 20
#define RESERVED_DEFINITION 21
#define RESTORED_RESERVATION 22
#define SECOND_FENCING 23
#ifndef REMOVED
#define REMOVED 0
#endif
#define GATE(name) (REMOVED != name)

mtype = { UNKNOWN, MAY_RUN, LEFT_RUNNING, DOWN };      /* NodeRecord.State */
mtype = { JOIN, LOSE, LEAVE, STOP, CONFIRM, FORGET };  /* NodeRecord.Transition */
mtype = { ADMITTED, LOST, LEFT };                      /* Holder.Contact; 0 if it is down */
mtype = { RESERVED, STARTED, MIGRATING, MIGRATED };    /* holds; the last two name the target */
mtype = { DO_START, DO_STOP, DO_PROBE, DO_RESERVE };
mtype = { REQUESTED, GRANTED };

typedef Record {
  mtype state = MAY_RUN;
  byte admitted;          /* the instance */
  bool fenced, watchdog
}

/* The leader with quorum. Until it commits, its successor may inherit the rival record instead. */
Record working, proposed, committed, rival;
bool written_in_term = true;
mtype contact = ADMITTED, known_hold; /* the exclusion guard */
bool responded, probed = true, fencing;
byte stops;               /* a bit set of instances, which a later leader may or may not learn */
bool definition;

/* The action in transit. */
mtype action;
bool action_definition, action_awaits;

/* The node. An incarnation has the number of its first instance. */
byte instance, incarnation[RESTARTS + 1];
bool up = true, follows = true, departing, stopped;
mtype hold;
bool hold_definition, queued, runs, run_definition, has_storage = true;
bool standing, has_deadline;
bool postponed;           /* it has been idle without standing, which extends its deadline */
bool restartable;         /* it has stopped the resource as a leader without quorum */

/* The peer stands for all other nodes, including the source of the migration. */
bool runs_on_peer;
mtype source_contact, source_hold, reservation;
bool source_reported = true, in_transit, arrived;
bool has_request, request_definition; /* Reservations.requests */
#ifdef FIND_FAILOVER
bool was_reset;
#endif

#define CONNECTED (contact == ADMITTED && follows)
#define IS_IDLE (!hold && !(queued && GATE(ACCEPTANCE_ENDS_IDLE)))
#define IS_INCARNATION(r) (incarnation[r.admitted] == incarnation[instance])
#define EQUAL(a, b) (a.state == b.state && a.admitted == b.admitted && \
  a.fenced == b.fenced && a.watchdog == b.watchdog)
#define COVERS(r) ((r.state == MAY_RUN || !GATE(RECORDED_STATE)) && \
  (r.admitted == working.admitted || !GATE(RECORDED_INSTANCE)) && \
  (!r.watchdog || working.watchdog || !GATE(RECORDED_PROMISE)))
#define IS_WRITTEN (written_in_term || !GATE(WRITTEN_IN_TERM))
#define IS_RECORDED \
  (IS_WRITTEN && COVERS(committed) && (COVERS(proposed) || !GATE(RECORDED_PROPOSAL)))
#define IS_LEAVE_RECORDED \
  (IS_WRITTEN && committed.state == LEFT_RUNNING && proposed.state == LEFT_RUNNING)
#ifdef STORAGE
#define ARE_FENCINGS_RECORDED \
  (!working.fenced || (committed.fenced && proposed.fenced) || !GATE(RECORDED_FENCING))
#else
#define ARE_FENCINGS_RECORDED true
#endif
#define MAY_DISPATCH (CONNECTED && IS_RECORDED && !action)
#define PROMISE_PERMITS (!working.watchdog || responded || !GATE(REPEATED_PROMISE))
#define RULE_PERMITS \
  (!(stopped && GATE(FINAL_STOP)) && (!has_deadline || standing || !GATE(STANDING)))
#define MAY_STILL_ARRIVE (known_hold == RESERVED && source_contact && \
  (source_reported -> source_hold == MIGRATING : GATE(UNKNOWN_SOURCE)))
#define MAY_REBOOT (FAULT(REBOOT) || !(reservation || in_transit))
#define MAY_FENCE (contact && MAY_REBOOT && (FAULT(FENCED_TARGET) || !FAULT(REBOOT)))

/* ---- The record ---- */

inline transition(name) {
  printf("the record changes: %e\n", name);
  if
  :: name == JOIN || name == LOSE -> working.state = MAY_RUN
  :: name == LEAVE || name == STOP ->
       assert(working.state == MAY_RUN || working.state == LEFT_RUNNING);
       working.state = (name == LEAVE -> LEFT_RUNNING : DOWN)
  :: name == CONFIRM -> working.state = DOWN
  :: name == FORGET -> assert(working.state != LEFT_RUNNING); working.state = UNKNOWN
  fi
}

inline copy(from, to) {
  to.state = from.state; to.admitted = from.admitted;
  to.fenced = from.fenced; to.watchdog = from.watchdog
}

inline propose() {
  EQUAL(proposed, committed) && !EQUAL(working, committed) ->
  printf("the leader proposes %e\n", working.state);
  copy(working, proposed)
}

inline commit() {
  !written_in_term || !EQUAL(proposed, committed) ->
  printf("the leader commits %e\n", proposed.state);
  copy(proposed, committed); copy(proposed, rival);
  written_in_term = true
}

/* Each such change causes a decision, which discards the result of a reservation. */
inline set_contact(next) {
  contact = next;
  reservation = 0;
  known_hold = (contact == ADMITTED || contact == LOST -> known_hold : 0)
}

inline inherit(chosen, other) {
  printf("a new leader inherits %e\n", chosen.state);
  copy(chosen, working); copy(other, rival); copy(working, committed); copy(working, proposed);
  written_in_term = false; responded = false; fencing = false; follows = false; known_hold = 0;
  has_request = false; request_definition = 0;
  source_contact = (source_contact -> LOST : 0); source_reported = !source_contact;
  set_contact((working.state == DOWN -> 0 : (working.state == LEFT_RUNNING -> LEFT : LOST)))
}

inline change_leader() {
  FAULT(LEADER_LOSS) ->
  if
  :: d_step { inherit(committed, proposed) }
  :: d_step { inherit(committed, rival) }
  :: d_step { inherit(proposed, committed) }
  :: d_step { inherit(proposed, rival) }
  :: d_step { inherit(rival, committed) }
  :: d_step { inherit(rival, proposed) }
  fi;
  if
  :: skip
  :: d_step { working.state == MAY_RUN && (stops & (1 << working.admitted)) ->
       transition(STOP); set_contact(0)
     }
  :: d_step { working.state == LEFT_RUNNING -> lose() } /* an older status shows it as up */
  :: d_step { working.state == DOWN -> transition(FORGET) }
  fi
}

/* ---- Joining and leaving ---- */

inline clear_action() {
  action = 0; action_definition = 0; action_awaits = false
}

/* Reservations.recordJoin. Like an executor, the source supplies no definition. */
inline restore_reservation() {
  if
  :: contact == ADMITTED && !(known_hold && hold) && GATE(RESTORED_RESERVATION) && (has_request ||
     (source_reported && (source_hold == MIGRATING || source_hold == MIGRATED))) ->
       printf("the leader restores the reservation\n");
       known_hold = RESERVED;
       if
       :: has_request && follows -> action = DO_RESERVE; action_definition = request_definition
       :: else
       fi
  :: else
  fi
}

inline admit() {
  up && !CONNECTED && !(working.fenced && IS_INCARNATION(working) && GATE(FENCED_STAYS_OUT)) ->
  printf("the leader admits instance %d\n", instance);
  if
  :: GATE(ORDERED_ADMISSION) || !follows -> clear_action()
  :: else
  fi;
  if
  :: hold || queued -> known_hold = (queued -> STARTED : hold)
  :: else -> known_hold = (working.admitted == instance -> known_hold : 0)
  fi;
  responded = responded && working.admitted == instance;
  transition(JOIN); working.admitted = instance; working.fenced = false;
  set_contact(ADMITTED);
  follows = true; departing = false; restartable = false; fencing = false;
#ifdef MIGRATION
  probed = false;
  restore_reservation()
#endif
}

inline lose() {
  transition(LOSE); set_contact(LOST)
}

inline leave() {
  CONNECTED && probed && !(known_hold == RESERVED && !hold) ->
  departing = true;
  if
  :: (hold || queued) && GATE(LEFT_HOLDERS) ->
       transition(LEAVE); set_contact(LEFT);
       working.watchdog = working.watchdog && !GATE(LEAVE_ENDS_PROMISE)
  :: else ->
       stopped = true; stops = stops | (1 << committed.admitted);
       transition(STOP); set_contact(0)
  fi
}

inline exit_service() {
  printf("the service exits\n");
  up = false; follows = false; departing = false; stopped = false;
  queued = false; standing = false; restartable = false;
  has_deadline = has_deadline && hold;
  clear_action() /* a Dispatch names its instance */
}

inline exit_and_disarm() {
  departing && contact == LEFT && follows && (IS_LEAVE_RECORDED || !GATE(RECORDED_LEAVE)) ->
  has_deadline = false;
  exit_service()
}

inline reboot() {
  printf("the node reboots\n");
  runs = false; hold = 0; hold_definition = 0;
  exit_service()
}

inline start_service() {
  !up && instance < RESTARTS ->
  up = true; instance++;
  printf("instance %d starts\n", instance);
  if
  :: hold && GATE(INHERITED_INCARNATION) -> incarnation[instance] = incarnation[instance - 1]
  :: else -> incarnation[instance] = instance
  fi
}

/* ---- Fencing ---- */

inline record_down(by_device) {
  transition(CONFIRM); set_contact(0);
  working.fenced = working.fenced || by_device;
  fencing = false
}

inline log_fencing() {
#ifdef FIND_FAILOVER
  was_reset = was_reset || runs;
#endif
  printf("the node is fenced\n")
}

inline respond_to_heartbeat() {
  CONNECTED ->
  printf("the node gains standing, and responds\n");
  standing = true; responded = true;
  working.watchdog = has_deadline || !GATE(DEADLINE_BEFORE_PROMISE)
}

/* The other models show that the wait outlasts the standing, and a deadline that follows from it. */
inline wait_for_watchdog() {
  MAY_FENCE && working.watchdog ->
  log_fencing();
  standing = false;
  if
  :: has_deadline && !IS_IDLE && !postponed -> reboot()
  :: else
  fi;
  record_down(false)
}

/* ---- Actions ---- */

inline dispatch(task) {
  action = task; action_definition = definition;
  action_awaits = task != DO_RESERVE && MAY_STILL_ARRIVE && GATE(AWAITS_MIGRATION);
  reservation = (task == DO_RESERVE -> REQUESTED : 0);
  printf("the leader dispatches %e\n", task)
}

/* A stop uses the stored definition. A probe tries that one first. */
#define HELD_DEFINITION (hold && GATE(RESERVED_DEFINITION) -> hold_definition : action_definition)
#define FINDS (runs && \
  (run_definition == HELD_DEFINITION || (action == DO_PROBE && run_definition == action_definition)))

inline perform() {
  action && !queued && !departing ->
  printf("the node receives %e\n", action);
  if
  :: action == DO_START -> queued = RULE_PERMITS
  :: action == DO_RESERVE && RULE_PERMITS ->
       hold = (hold == STARTED -> STARTED : RESERVED); hold_definition = action_definition;
       reservation = (reservation -> GRANTED : 0)
  :: action == DO_PROBE || action == DO_STOP ->
       if
       :: action == DO_PROBE && FINDS -> hold = STARTED; hold_definition = run_definition
       :: else ->
            runs = runs && !FINDS;
            hold_definition = action_awaits && HELD_DEFINITION;
            hold = (action_awaits -> RESERVED : 0)
       fi;
       known_hold = (CONNECTED -> hold : known_hold);
       probed = true
  :: else
  fi;
  clear_action()
}

inline start_on_peer() {
  !runs_on_peer && !source_hold && source_contact != LOST && IS_WRITTEN && ARE_FENCINGS_RECORDED &&
  (!contact || (contact == ADMITTED && !known_hold && probed)) ->
  printf("the resource starts on the peer\n");
#ifdef FIND_FAILOVER
  assert(!was_reset);
#endif
  runs_on_peer = true
}

/* The node leads a frozen partition. Its guard permits only a restart in place. */
inline act_without_quorum() {
  if
  :: d_step { up && runs && !queued ->
       printf("the node stops the resource without quorum\n");
       follows = false; departing = false; clear_action();
       runs = false; hold = 0; restartable = true
     }
  :: d_step { restartable && !hold && !queued && RULE_PERMITS ->
       printf("the node accepts a start without quorum\n");
       queued = true
     }
  :: d_step { FAULT(LONE_UNFENCING) && up && !follows && !hold && !queued && !has_storage ->
       printf("the node unfences itself without quorum\n");
       has_storage = true
     }
  fi
}

/* ---- Live migration ---- */

#define MAY_MIGRATE (source_contact == ADMITTED && source_hold == STARTED && \
  contact == ADMITTED && probed && IS_RECORDED && PROMISE_PERMITS)

inline finish_migration(succeeded) {
  printf("migrate_to ends; success: %d\n", succeeded);
  in_transit = false; source_hold = MIGRATED;
  if
  :: succeeded && !contact && GATE(SECOND_FENCING) -> lose()
  :: else
  fi
}

inline migrate() {
  if
  :: d_step { MAY_MIGRATE && MAY_DISPATCH && !reservation && GATE(RESERVATION) ->
       dispatch(DO_RESERVE);
       known_hold = RESERVED; has_request = true; request_definition = definition
     }
  :: d_step { MAY_MIGRATE && (reservation == GRANTED || !GATE(RESERVATION)) ->
       printf("migrate_to begins\n");
       reservation = 0; source_hold = MIGRATING; in_transit = true; run_definition = definition
     }
  :: d_step { in_transit -> /* this needs only the hypervisor of the target, not its service */
       printf("the instance arrives\n");
       in_transit = false; arrived = true; runs_on_peer = false; runs = true
     }
  :: source_contact == ADMITTED && source_hold == MIGRATING ->
       if
       :: d_step { arrived -> finish_migration(true) }
       :: d_step { !arrived || FAULT(FALSE_FAILURE) -> finish_migration(false) }
       fi
  :: d_step { source_contact == ADMITTED && source_hold == MIGRATED && contact != LOST ->
       printf("the resource stops on the source\n");
       source_hold = 0; source_contact = 0; runs_on_peer = false
     }
  :: d_step { FAULT(SOURCE_LOSS) && source_contact == ADMITTED ->
       printf("the source is lost\n");
       source_contact = LOST; reservation = 0
     }
  :: d_step { source_contact == LOST && !action ->
       printf("the leader admits the source\n");
       source_contact = ADMITTED; source_reported = true;
       restore_reservation()
     }
  :: d_step { FAULT(SOURCE_LOSS) && source_contact == LOST ->
       printf("the source is fenced\n");
       source_hold = 0; source_contact = 0; runs_on_peer = false; in_transit = false
     }
  :: d_step { FAULT(EDIT) && !definition ->
       printf("the definition changes\n");
       definition = 1; reservation = 0
     }
  :: d_step { MAY_DISPATCH -> dispatch(DO_PROBE) }
  fi
}

active proctype Cluster() {
#ifdef MIGRATION
  d_step { runs_on_peer = true; source_contact = ADMITTED; source_hold = STARTED }
#endif
  do
  :: atomic {
       if
       :: d_step { start_on_peer() }
       :: d_step { perform() }
       :: d_step { MAY_DISPATCH && known_hold -> dispatch(DO_STOP) }
#ifdef MIGRATION
       :: migrate()
#else
       :: d_step { MAY_DISPATCH && PROMISE_PERMITS && !runs_on_peer ->
            dispatch(DO_START); known_hold = STARTED
          }
       :: d_step { queued ->
            printf("the resource starts on the node\n");
            queued = false; hold = STARTED; runs = true
          }
       :: d_step { runs_on_peer -> printf("the resource stops on the peer\n"); runs_on_peer = false }
       :: act_without_quorum()
#endif
       :: d_step { propose() }
       :: d_step { commit() }
       :: d_step { admit() }
       :: d_step { contact == ADMITTED -> lose() }
       :: d_step { leave() }
       :: d_step { up -> exit_service() }
       :: d_step { MAY_REBOOT -> reboot() }
       :: d_step { start_service() }
       :: change_leader()
#if defined(STORAGE)
       :: d_step { MAY_FENCE -> log_fencing(); has_storage = false; record_down(true) }
       :: d_step { CONNECTED && !has_storage && (IS_RECORDED || FAULT(EARLY_UNFENCING)) ->
            printf("the node is unfenced\n");
            has_storage = true
          }
#elif defined(WATCHDOG)
       :: d_step { up && !has_deadline -> printf("the feeder sets a deadline\n"); has_deadline = true }
       :: d_step { respond_to_heartbeat() }
       :: d_step { standing -> printf("the standing ends\n"); standing = false }
       :: d_step { wait_for_watchdog() }
       :: d_step { exit_and_disarm() }
#else
       :: d_step { MAY_FENCE -> log_fencing(); reboot(); record_down(true) }
       :: d_step { MAY_FENCE && FAULT(LATE_RESULT) -> log_fencing(); reboot(); fencing = true }
       :: d_step { fencing -> record_down(true) }
#endif
       fi;
       has_request = has_request && (known_hold || contact == LEFT);
      postponed = has_deadline && !standing && (postponed || IS_IDLE);
       assert(!(runs && has_storage && runs_on_peer)) /* no split brain */
     }
  od
}
