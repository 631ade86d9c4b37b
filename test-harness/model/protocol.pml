/*
 * Election, lease, witness and watchdog fencing of the member protocol (docs/design/protocol.md).
 * The property: a singleton resource is never active on two members.
 * README.md maps each part to the Java classes, and lists the bounds and abstractions.
 */

#ifdef WITNESS
#define MEMBERS 2
#else
#define MEMBERS 3
#endif
#define QUORUM 2          /* of three votes, in both configurations */
#define THE_WITNESS 3     /* its address */
#define NOBODY 4

/* Bounds. */
#ifndef ELECTIONS
#define ELECTIONS 1       /* after the initial one; at most 3 */
#endif

/* Durations, in ticks. */
#define LEASE 1
#define VOTE_LEASE (2 * LEASE)
#define MAX_AGE (2 * LEASE) /* until when a heartbeat counts, from its sending */
#define GRACE 1           /* how long a member that nobody counts on keeps feeding */
#define FEED_INTERVAL 1
#define WATCHDOG_TIMEOUT 1
#ifndef LEASES
#define LEASES MEMBERS    /* the code waits for 4 unless there are two members and a witness */
#endif
#define FENCING_WAIT (LEASES * LEASE + GRACE + FEED_INTERVAL + 2 * WATCHDOG_TIMEOUT)

/* A timer counts down to 0. One that is set to THROUGH(d) is still running d ticks later. */
#define THROUGH(ticks) ((ticks) + 1)
#define REMAINING(ticks, age) ((age) <= (ticks) -> THROUGH(ticks) - (age) : 0)
#define COUNT_DOWN(timer) timer = (timer > 0 -> timer - 1 : 0)

/* Safety gates. -DREMOVED=name removes one, which must produce a counterexample. */
#define PERSIST_PROMISE 1
#define EPOCH_CHECK 2
#define QUORUM_CHECK 3
#define LEADER_LEASE 4
#define FOLLOWER_LEASE 5
#define WATCHDOG_WAIT 6
#define FRESH_FENCING 7
#define FENCED_FLAG 8
#define OUTLIVED_FENCING 9
#define DEADLINE_OUTLIVES_PROCESS 10
#define WITNESS_EXCLUSIVE 11
#define WITNESS_EPOCH_CHECK 12
#define WITNESS_PERSISTS 13
#define VOTE_EXPIRES 14
#define GRANT_AGE 15
#define HEARTBEAT_AGE 16
#define ACTIVATION_RULE 17
#ifndef REMOVED
#define REMOVED 0
#endif
#define GATE(name) (REMOVED != name)

/*
 * CLAIM models VoteRequest, GRANT a VoteResponse with its FetchResponse, and ALIVE a
 * HeartbeatResponse; epoch is the term.
 */
mtype = { CLAIM, GRANT, HEARTBEAT, ALIVE, START, ASK_VOTE, VOTE, RETURN_VOTE };

typedef Message {
  mtype type;             /* 0 for no message */
  byte from, to, epoch;
  byte age;               /* ticks since it was sent; a response continues the age of its request */
  bool counts             /* HEARTBEAT: the leader has a valid lease and is not fencing the receiver */
}

typedef Member {
  bool leads;
  byte promised;          /* the highest term; for a leader, its own */
  byte promised_on_disk;

  /* As a leader. */
  byte answered[MEMBERS]; /* timers: the lease that each follower's last answer gives */
  byte vote;              /* timer: the vote of the witness */
  bool stopped[MEMBERS];  /* the resource is known to be stopped on that other member */
  bool fencing;           /* this term has ordered the fencer's wait */

  /* The fencer, which outlives a term. */
  byte target = NOBODY;
  byte wait               /* timer */
}

Member member[MEMBERS];
byte used_epochs;         /* a bit set: no two elections have the same term */

/* The witness. */
byte holder = NOBODY, ballot_epoch, held;

/* The resource, and the timers of the machine that runs it. An idle member always feeds. */
byte runs_on = NOBODY, counted_on, grace, watchdog;
#ifdef FIND_FAILOVER
bool was_reset;
#endif

Message wire;             /* being transmitted; empty between steps */
Message delayed;
byte i;                   /* loop index; 0 between steps */

#define EACH_MEMBER for (i : 0 .. MEMBERS - 1)
#define FRESH(n, k) (member[n].answered[k] > 0)
#define VOTES(n) (1 + FRESH(n, 0) + FRESH(n, 1) + (MEMBERS == 3 -> FRESH(n, MEMBERS - 1) : member[n].vote > 0))
#define LEADS(n) member[n].leads
#define LEASE_VALID(n) (LEADS(n) && (VOTES(n) >= QUORUM || !GATE(QUORUM_CHECK)))
#define IS_FENCING(n, k) (member[n].fencing && member[n].target == k)
#define OBEYS(k, epoch) (!LEADS(k) && member[k].promised == epoch)
#define STOPPED_EVERYWHERE(n) \
  (runs_on != n && member[n].stopped[(n + 1) % MEMBERS] && member[n].stopped[(n + MEMBERS - 1) % MEMBERS])
#define HAS_VOLATILE_STATE(n) \
  (LEADS(n) || runs_on == n || member[n].promised != member[n].promised_on_disk)
/* A delay of any other message equals its loss, or only shortens a lease. */
#define MAY_BE_DELAYED \
  (wire.counts || wire.type == START || wire.type == RETURN_VOTE || \
   (wire.type == GRANT && !GATE(GRANT_AGE)))

/* ---- Messages ---- */

inline clear(m) {
  m.type = 0; m.from = 0; m.to = 0; m.epoch = 0; m.age = 0; m.counts = false
}

inline move(source, destination) {
  destination.type = source.type; destination.from = source.from; destination.to = source.to;
  destination.epoch = source.epoch; destination.age = source.age;
  destination.counts = source.counts;
  clear(source)
}

inline send(kind, sender, receiver) {
  wire.type = kind; wire.from = sender; wire.to = receiver; wire.epoch = member[sender].promised
}

inline respond(kind) {
  wire.type = kind; wire.counts = false;
  i = wire.from; wire.from = wire.to; wire.to = i
}

/* ---- Terms ---- */

inline end_fencing(n) {
  member[n].fencing = false;
  if
  :: GATE(FRESH_FENCING) || member[n].wait == 0 -> member[n].target = NOBODY; member[n].wait = 0
  :: else /* the fencer keeps waiting, and a later request shares that wait */
  fi
}

inline end_term(n) {
  member[n].leads = false;
  member[n].vote = 0;
  EACH_MEMBER { member[n].answered[i] = 0; member[n].stopped[i] = false }
  end_fencing(n)
}

/* Nothing is sent in a term before the promise is on disk. */
inline promise(n, new_epoch) {
  member[n].promised = new_epoch;
  member[n].promised_on_disk = (GATE(PERSIST_PROMISE) -> new_epoch : member[n].promised_on_disk)
}

/* The service starts again. It has only its disk, and it does not feed a running watchdog. */
inline restart(n) {
  printf("%d restarts\n", n);
  member[n].wait = 0;
  end_term(n);
  counted_on = (runs_on == n -> 0 : counted_on);
  member[n].promised = member[n].promised_on_disk;
  if
  :: runs_on == n && !GATE(DEADLINE_OUTLIVES_PROCESS) -> watchdog = THROUGH(WATCHDOG_TIMEOUT)
  :: else
  fi
}

/* ---- The resource and the watchdog ---- */

/* A late write or a close restarts the countdown once more; watchdog.pml has the details. */
inline feed() {
  watchdog = THROUGH(2 * WATCHDOG_TIMEOUT)
}

/* Ends every step: the grace period starts again while a leader with a valid lease counts on it. */
inline renew_grace() {
  if
  :: runs_on != NOBODY && LEASE_VALID(runs_on) -> counted_on = THROUGH(LEASE) /* until its next check */
  :: else
  fi;
  if
  :: runs_on != NOBODY && counted_on > 0 -> grace = THROUGH(GRACE)
  :: else
  fi
}

inline start_resource(n) {
  printf("%d starts the resource\n", n);
  assert(runs_on == NOBODY || runs_on == n); /* no split brain */
#ifdef FIND_FAILOVER
  assert(!was_reset);
#endif
  if
  :: runs_on == NOBODY -> runs_on = n; grace = THROUGH(GRACE); feed()
  :: else
  fi
}

inline stop_resource() {
  printf("the resource stops on %d\n", runs_on);
  runs_on = NOBODY; counted_on = 0; grace = 0; watchdog = 0
}

/* ---- Message handlers: each leaves its response on the wire, or clears it ---- */

inline on_claim(n) {
  if
  :: wire.epoch >= member[n].promised || !GATE(EPOCH_CHECK) ->
       end_term(n);
       promise(n, wire.epoch);
       respond(GRANT)
  :: else -> clear(wire)
  fi
}

#define AWAITS_START(k) (delayed.type == START && delayed.to == k && delayed.epoch == wire.epoch)

/* A fenced member gains standing only after a FetchRequest, which follows all actions. */
inline readmit(leader, node) {
  if
  :: AWAITS_START(node) && member[leader].stopped[node] -> clear(delayed)
  :: else
  fi
}

inline on_grant(n) {
  if
  :: LEADS(n) && wire.epoch == member[n].promised ->
       member[n].answered[wire.from] = THROUGH(LEASE); /* delayed only without the gate GRANT_AGE */
       readmit(n, wire.from);
       member[n].stopped[wire.from] = false
  :: else
  fi;
  clear(wire)
}

/* The echoed response precedes the sending, so the follower never underestimates the age. */
inline on_heartbeat(n) {
  if
  :: OBEYS(n, wire.epoch) ->
       i = (GATE(HEARTBEAT_AGE) -> wire.age : 0);
       counted_on = (runs_on == n && wire.counts -> REMAINING(MAX_AGE, i) : counted_on);
       if
       :: wire.counts && AWAITS_START(n) -> delayed.age = 0; readmit(wire.from, n)
       :: else
       fi;
       respond(ALIVE)
  :: else -> clear(wire)
  fi
}

inline on_alive(n) {
  if
  :: LEADS(n) && wire.epoch == member[n].promised &&
       REMAINING(LEASE, wire.age) > member[n].answered[wire.from] ->
       member[n].answered[wire.from] = REMAINING(LEASE, wire.age)
  :: else
  fi;
  clear(wire)
}

/*
 * A start needs standing. An idle member's standing is kept as the age of the start: at best, a
 * heartbeat was sent with it, and each heartbeat that overtakes it renews the standing.
 */
inline on_start(n) {
  if
  :: OBEYS(n, wire.epoch) && (wire.age <= MAX_AGE || !GATE(ACTIVATION_RULE)) ->
       start_resource(n);
       counted_on = REMAINING(MAX_AGE, wire.age)
  :: else
  fi;
  clear(wire)
}

inline on_vote_request() {
  if
  :: (wire.from == holder || held == 0 || !GATE(WITNESS_EXCLUSIVE)) &&
       (wire.epoch >= ballot_epoch || !GATE(WITNESS_EPOCH_CHECK)) ->
       holder = wire.from;
       ballot_epoch = wire.epoch;
       if
       :: wire.type == ASK_VOTE -> held = THROUGH(VOTE_LEASE); respond(VOTE)
       :: else -> held = 0; clear(wire)
       fi
  :: else -> clear(wire)
  fi
}

inline on_vote(n) {
  if
  :: LEADS(n) && wire.epoch == member[n].promised && REMAINING(VOTE_LEASE, wire.age) > member[n].vote ->
       member[n].vote = REMAINING(VOTE_LEASE, wire.age)
  :: else
  fi;
  clear(wire)
}

/* Each message is delivered, lost or delayed. That includes every partition, flapping or one-way. */
inline transmit() {
  do
  :: wire.type == 0 -> renew_grace(); break
  :: d_step { wire.type != 0 -> clear(wire) }
  :: d_step { MAY_BE_DELAYED && delayed.type == 0 -> move(wire, delayed) }
  :: d_step { wire.type != 0 -> deliver(); i = 0 }
  od
}

inline deliver() {
  printf("%d -> %d: %e, epoch %d, age %d, counts %d\n",
    wire.from, wire.to, wire.type, wire.epoch, wire.age, wire.counts);
  if
  :: wire.from == delayed.from && wire.to == delayed.to && wire.to != THE_WITNESS &&
     (delayed.type != START || wire.type == START) ->
       clear(delayed) /* a link between members keeps the order, but control may overtake actions */
  :: else
  fi;
  if
  :: wire.type == CLAIM -> on_claim(wire.to)
  :: wire.type == GRANT -> on_grant(wire.to)
  :: wire.type == HEARTBEAT -> on_heartbeat(wire.to)
  :: wire.type == ALIVE -> on_alive(wire.to)
  :: wire.type == START -> on_start(wire.to)
  :: wire.type == ASK_VOTE || wire.type == RETURN_VOTE -> on_vote_request()
  :: wire.type == VOTE -> on_vote(wire.to)
  fi
}

/* ---- What a member may do. No step is ever due, so a member may pause for any time. ---- */

inline claim(n, new_epoch) {
  new_epoch <= ELECTIONS && new_epoch > member[n].promised && !(used_epochs & (1 << new_epoch)) &&
  (n != 2 || used_epochs != 0) -> /* a reduction: before the first election, 1 and 2 are symmetric */
  printf("%d claims epoch %d\n", n, new_epoch);
  used_epochs = used_epochs | (1 << new_epoch);
  end_term(n);
  member[n].leads = true; /* of the members that grant, even if they are no quorum */
  promise(n, new_epoch)
}

inline heartbeat(n, k) {
  LEADS(n) ->
  send(HEARTBEAT, n, k);
  wire.counts = LEASE_VALID(n) && !(IS_FENCING(n, k) && GATE(FENCED_FLAG))
}

inline probe(n, k) {
  LEASE_VALID(n) && OBEYS(k, member[n].promised) && runs_on != k && !(delayed.from == n && delayed.to == k) ->
  printf("%d probes %d\n", n, k);
  member[n].stopped[k] = true
}

inline begin_fencing(n, k) {
  LEASE_VALID(n) && !member[n].stopped[k] && !member[n].fencing ->
  printf("%d begins to fence %d\n", n, k);
  member[n].fencing = true;
  if
  :: member[n].target == k && !GATE(FRESH_FENCING)
  :: else ->
       member[n].target = k;
       member[n].wait = (GATE(WATCHDOG_WAIT) -> FENCING_WAIT : 2 * LEASE)
  fi
}

/* A new instance of the target has joined. Heartbeats count on it, so the wait proves nothing. */
inline outlive_fencing(n, k) {
  IS_FENCING(n, k) && OBEYS(k, member[n].promised) ->
  if
  :: GATE(OUTLIVED_FENCING) -> end_fencing(n)
  :: else -> member[n].fencing = false
  fi
}

inline finish_fencing(n, k) {
  member[n].target == k && member[n].wait == 0 && (member[n].fencing || !GATE(OUTLIVED_FENCING)) ->
  printf("%d counts %d as fenced\n", n, k);
  member[n].stopped[k] = true;
  member[n].answered[k] = 0; /* it no longer follows */
  end_fencing(n)
}

inline order_start(n, k) {
  LEASE_VALID(n) && STOPPED_EVERYWHERE(n) && !IS_FENCING(n, k) ->
  member[n].stopped[k] = false;
  send(START, n, k)
}

inline lead(n, k) {
  if
  :: d_step { LEADS(n) -> send(CLAIM, n, k) }
  :: d_step { heartbeat(n, k) }
  :: d_step { probe(n, k) }
  :: d_step { begin_fencing(n, k) }
  :: d_step { outlive_fencing(n, k) }
  :: d_step { finish_fencing(n, k) }
  :: d_step { order_start(n, k) }
  fi
}

proctype Service(byte n) {
  do
  :: atomic {
       if
       :: d_step { claim(n, 1) }
       :: d_step { claim(n, 2) }
       :: d_step { claim(n, 3) }
       :: lead(n, (n + 1) % MEMBERS)
#ifdef WITNESS
       :: d_step { LEADS(n) -> send(ASK_VOTE, n, THE_WITNESS) }
       :: d_step { LEADS(n) -> send(RETURN_VOTE, n, THE_WITNESS); end_term(n) }
#else
       :: lead(n, (n + 2) % MEMBERS)
#endif
       :: d_step { LEASE_VALID(n) && STOPPED_EVERYWHERE(n) -> start_resource(n) }
       :: d_step { runs_on == n -> stop_resource() }
       :: d_step { HAS_VOLATILE_STATE(n) -> restart(n) } /* a crash; after the stop, a power loss */
       fi;
       i = 0;
       transmit()
     }
  od
}

/* ---- Time, the network and the witness's restarts ---- */

inline run_watchdog() {
  if
  :: runs_on != NOBODY ->
       if
       :: grace > 0 -> feed()
       :: else
       fi;
       counted_on = (GATE(FOLLOWER_LEASE) && counted_on > 0 -> counted_on - 1 : counted_on);
       COUNT_DOWN(grace);
       COUNT_DOWN(watchdog);
       if
       :: watchdog == 0 -> /* the machine is reset */
#ifdef FIND_FAILOVER
            was_reset = true;
#endif
            restart(runs_on); stop_resource()
       :: else
       fi
  :: else
  fi
}

/* A reduction: a leader that no other voter can ever answer again has no further effect. */
#define SUPERSEDED(n) (member[(n + 1) % MEMBERS].promised > member[n].promised && \
  (MEMBERS == 3 -> member[(n + 2) % MEMBERS].promised : ballot_epoch) > member[n].promised)

inline run_timers(n) {
  if
  :: GATE(LEADER_LEASE) -> EACH_MEMBER { COUNT_DOWN(member[n].answered[i]) }
  :: else
  fi;
  COUNT_DOWN(member[n].wait);
  if
  :: GATE(VOTE_EXPIRES) -> COUNT_DOWN(member[n].vote)
  :: else
  fi;
  if
  :: GATE(PERSIST_PROMISE) && GATE(EPOCH_CHECK) && GATE(WITNESS_EPOCH_CHECK) &&
     GATE(WITNESS_PERSISTS) && delayed.type != GRANT && !LEASE_VALID(n) && SUPERSEDED(n) -> end_term(n)
  :: else
  fi
}

inline tick() {
  printf("-- tick\n");
  run_watchdog();
  run_timers(0);
  run_timers(1);
#ifndef WITNESS
  run_timers(2);
#endif
  COUNT_DOWN(held);
  if
  :: delayed.type == GRANT || delayed.type == RETURN_VOTE /* may wait forever; its age is unused */
  :: delayed.type == HEARTBEAT || delayed.type == START -> /* may wait forever too */
       delayed.age = (delayed.age > MAX_AGE -> delayed.age : delayed.age + 1)
  :: else -> clear(delayed)
  fi;
  renew_grace();
  i = 0
}

proctype Environment() {
  do
  :: d_step { tick() }
  :: atomic { delayed.type != 0 -> move(delayed, wire); transmit() }
  :: d_step { holder != NOBODY -> /* after a restart it assumes that the vote is in use */
       printf("the witness restarts\n");
       if
       :: GATE(WITNESS_PERSISTS) -> held = THROUGH(VOTE_LEASE)
       :: else -> holder = NOBODY; ballot_epoch = 0; held = 0
       fi
     }
  od
}

/* Member 0 leads all others in term 0. */
init {
  atomic {
    member[0].leads = true;
    EACH_MEMBER { run Service(i) }
    i = 0;
    run Environment()
  }
}
