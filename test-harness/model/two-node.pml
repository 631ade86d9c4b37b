/*
 * Quorum, fence devices and configuration changes with two_node (docs/design/protocol.md).
 * The property: the newest configuration on any disk contains an acknowledged change. With
 * -DRESOURCE: a singleton resource is never active on two members. No safeguard depends on time.
 * README.md maps each part to the Java classes, and lists the bounds and abstractions.
 */

/* Members 0 and 1 are the voters. Member 2 is being added, and has no vote yet. */
#ifdef THIRD_MEMBER
#define MEMBERS 3
#else
#define MEMBERS 2
#endif
#define IS_VOTER(k) ((k) < 2)
#define NOBODY 3

/* Bounds. */
#ifndef ELECTIONS
#define ELECTIONS 2       /* after the initial one; at most 3 */
#endif
#ifndef RESTARTS
#define RESTARTS 1        /* of a machine or a service, in total */
#endif

/* Safety gates. -DREMOVED=name removes one, which must produce a counterexample. */
#define WAIT_FOR_ALL 1
#define FENCING_CONFIRMED 2
#define OUTLIVED_FENCING 3
#define NO_INHERITED_FENCING 4
#define SOLE_WRITER 5
#define STORED_BY_ALL 6
#define CURRENT_CONFIGURATION 7
#define CURRENT_STATUS 8
#define VOTE_REVIVES_PEER 9
#define ONLY_VOTERS_ATTEST 10
#define ONLY_VOTERS_RECORD 11
#define VOTE_RESTARTS_WAIT 12
#define CONFIRM_ON_NEWEST 13
#define VOTER_SURVIVED 14
#define RECEIVED_IN_MEMORY 15
#define ONE_DISK 16
#define DISCARD_RESTARTS_WAIT 17
#define DISCARD_CHECK 18
#ifndef REMOVED
#define REMOVED 0
#endif
#define GATE(name) (REMOVED != name)

/* A configuration is ordered by the term of its write. Its lowest bit is the client's change. */
#define WRITTEN(term, has_change) (2 * (term) + (has_change))
#define HAS_CHANGE(version) ((version) & 1)

/* What a status records about a voter. A higher value was confirmed later; 0 is no status. */
#define UP(instance) (2 * (instance) + 2)
#define DOWN(instance) (2 * (instance) + 3)
#define IS_DOWN(n, k) (member[n].status[k] & 1)

/* A leader counts the vote of a follower at once, but may tell its controller later or never. */
#define ABSENT 0
#define JOINING 1
#define INTRODUCED 2

#define ON_DISK 1
#define IN_MEMORY 2

typedef Member {
  bool off;
  byte instance;
  bool unadmitted;         /* no leader has received a vote of this instance */
  byte promised, version;  /* on disk */
  byte unwritten;          /* a version that is only in memory; 0 if there is none */
  bool discarded;          /* it has discarded the last version that it received in this term */

  bool seen[MEMBERS];      /* that member has seen all members; only a leader knows it of others */
  byte status[2], status_term;
  byte voted_for_peer;     /* the term of that vote */

  /* As a leader. */
  bool leads;
  byte follower[MEMBERS];
  byte stored[MEMBERS];    /* where that follower has the uncommitted version; 0 if nowhere */
  byte committed;
  bool awaits_voter;       /* it has no vote, and no voter has responded since its last fencing */

  /* A fencing whose result has not been processed yet. */
  byte target = NOBODY, target_instance
}

Member member[MEMBERS];
byte used_terms;           /* a bit set: no two elections have the same term */
byte restarts;
byte full_disks;           /* a bit set: with -DFULL_DISK, these store votes but no configuration */
byte runs_on = NOBODY;
bool requested, acknowledged;
#ifdef FIND_FAILOVER
bool was_reset;
#endif
byte i, j;                 /* loop indexes; 0 between steps */

#define MAX(a, b) ((a) > (b) -> (a) : (b))
#define EACH_MEMBER(k) for (k : 0 .. MEMBERS - 1)
#define EACH_VOTER(k) for (k : 0 .. 1)
#define LAST (MEMBERS - 1)
#define LEADS(n) member[n].leads
#define PRESENT(n, k) (member[n].follower[k] != ABSENT)
#define OBEYS(k, n) (!member[k].off && !LEADS(k) && member[k].promised == member[n].promised)

#define CAN_ATTEST(k) (IS_VOTER(k) || !GATE(ONLY_VOTERS_ATTEST))
#define ATTESTS(n, k) (PRESENT(n, k) && CAN_ATTEST(k) && member[n].seen[k])
#define SAW_ALL(n) (ATTESTS(n, 0) || ATTESTS(n, 1) || ATTESTS(n, LAST))
#define VOTES(n) (PRESENT(n, 0) + PRESENT(n, 1))
#define QUORATE(n) (VOTES(n) == 2 || (VOTES(n) == 1 && (SAW_ALL(n) || !GATE(WAIT_FOR_ALL))))

#define CANNOT_WRITE(n, k) (PRESENT(n, k) || IS_DOWN(n, k) || !GATE(SOLE_WRITER))
#define MAY_WRITE(n) \
  (QUORATE(n) && CANNOT_WRITE(n, 0) && CANNOT_WRITE(n, 1) && !member[n].awaits_voter)
#define IS_FULL(k) (full_disks & (1 << k))
#define LATEST(n) (member[n].unwritten -> member[n].unwritten : member[n].version)
#define WRITING(n) (LATEST(n) != member[n].committed)
#define HAS_STORED(n, k) (k == n || !PRESENT(n, k) || member[n].stored[k] || \
  !GATE(STORED_BY_ALL) || (IS_FULL(k) && !GATE(RECEIVED_IN_MEMORY)))
#define ON_A_DISK(n) \
  (!member[n].unwritten || member[n].stored[(n + 1) % 2] == ON_DISK || !GATE(ONE_DISK))
#define NEWEST MAX(MAX(member[0].version, member[1].version), member[LAST].version)

#define TAKES_ACTIONS(n, k) (k == n || (member[n].follower[k] == INTRODUCED && OBEYS(k, n)))
#define IS_STOPPED(n, k) (IS_DOWN(n, k) || (TAKES_ACTIONS(n, k) && runs_on != k))

/* ---- Disks ---- */

/* A macro, because Spin cannot pass these long expressions to an inline. */
#define STORE(k, value) \
  member[k].unwritten = (value); \
  member[k].version = (IS_FULL(k) -> member[k].version : member[k].unwritten); \
  member[k].unwritten = (member[k].unwritten == member[k].version -> 0 : member[k].unwritten)

/* A vote stores the configuration in memory too, or else discards it. */
inline write_vote(voter) {
  STORE(voter, LATEST(voter));
  if
  :: member[voter].unwritten ->
       printf("%d discards version %d\n", voter, member[voter].unwritten);
       member[voter].unwritten = 0;
       member[voter].seen[voter] = member[voter].seen[voter] && !GATE(DISCARD_RESTARTS_WAIT)
  :: else
  fi;
  member[voter].discarded = false
}

/* The vote cannot be stored either, so it is withdrawn, and the member stays in its term. */
inline fail_to_vote(n) {
  IS_FULL(n) && member[n].unwritten ->
  write_vote(n);
  end_term(n);
  member[n].discarded = true
}

/* ---- Terms and votes ---- */

inline end_fencing(n) {
  member[n].target = NOBODY; member[n].target_instance = 0
}

inline end_term(n) {
  member[n].leads = false;
  member[n].committed = 0;
  member[n].awaits_voter = false;
  if
  :: GATE(NO_INHERITED_FENCING) -> end_fencing(n)
  :: else
  fi;
  EACH_MEMBER(j) {
    member[n].follower[j] = ABSENT;
    member[n].stored[j] = 0;
    member[n].seen[j] = j == n && member[n].seen[j]
  }
  j = 0
}

/* Member k votes for n. The response may be lost. */
inline vote(k, n) {
  printf("%d votes for %d in term %d\n", k, n, member[n].promised);
  end_term(k);
  if
  :: member[k].promised != member[n].promised -> write_vote(k)
  :: else
  fi;
  member[k].promised = member[n].promised;
  if
  :: IS_VOTER(k) && IS_VOTER(n) ->
       member[k].voted_for_peer =
         (member[n].promised > member[k].status_term -> member[n].promised : 0);
       member[k].seen[k] = member[k].seen[k] && !(MEMBERS == 3 && GATE(VOTE_RESTARTS_WAIT))
  :: else
  fi
}

inline receive_vote(n, k) {
  printf("%d receives the vote of %d\n", n, k);
  member[n].follower[k] = JOINING;
  member[k].unadmitted = false;
  member[n].stored[k] = 0;
  member[n].seen[k] = CAN_ATTEST(k) && member[k].seen[k];
  if
  :: GATE(OUTLIVED_FENCING) && member[n].target == k &&
       member[n].target_instance != member[k].instance -> end_fencing(n)
  :: else
  fi
}

inline count(n) {
  if
  :: (CAN_ATTEST(n) || !GATE(ONLY_VOTERS_RECORD)) && (VOTES(n) == 2 || SAW_ALL(n)) ->
       EACH_MEMBER(j) { member[n].seen[j] = PRESENT(n, j) }
  :: else
  fi;
  j = 0
}

inline introduce(n, k) {
  member[n].follower[k] = INTRODUCED;
  if
  :: IS_VOTER(k) -> member[n].status[k] = UP(member[k].instance)
  :: else
  fi
}

/* ---- Elections: the new leader starts from the newest state of those that voted for it ---- */

inline campaign(n, term) {
  !member[n].off && term <= 1 + ELECTIONS && term > member[n].promised &&
  !(used_terms & (1 << term)) ->
  printf("%d campaigns in term %d\n", n, term);
  used_terms = used_terms | (1 << term);
  write_vote(n);
#ifdef RECOUNT
  count(n); /* a leader counts its former followers during its re-election */
#endif
  end_term(n);
  member[n].promised = term;
  member[n].follower[n] = JOINING
}

#define MAY_VOTE(k, n) (k != n && !member[k].off && member[k].promised <= member[n].promised)

inline request_vote(n, k) {
  if
  :: skip
  :: d_step { MAY_VOTE(k, n) -> vote(k, n) }
  :: d_step { MAY_VOTE(k, n) ->
       vote(k, n);
       receive_vote(n, k);
       STORE(n, MAX(LATEST(n), member[k].version));
       member[n].status_term = MAX(member[n].status_term, member[k].status_term);
       EACH_VOTER(j) { member[n].status[j] = MAX(member[n].status[j], member[k].status[j]) }
       j = 0
     }
  fi
}

inline take_over(n) {
  member[n].leads = true;
  member[n].committed = LATEST(n);
  if
  :: GATE(VOTE_REVIVES_PEER) && member[n].voted_for_peer > member[n].status_term ->
       member[n].status[1 - n] = member[n].status[1 - n] & ~1 /* lost, and no longer down */
  :: else
  fi;
  member[n].voted_for_peer = 0;
  member[n].status_term = member[n].promised;
  EACH_MEMBER(i) {
    if
    :: PRESENT(n, i) -> introduce(n, i)
    :: else
    fi
  }
  count(n)
}

inline elect(n) {
  if
  :: d_step { campaign(n, 2) }
  :: d_step { campaign(n, 3) }
  :: d_step { campaign(n, 4) }
  fi;
  request_vote(n, (n + 1) % MEMBERS);
#ifdef THIRD_MEMBER
  request_vote(n, (n + 2) % MEMBERS);
#endif
  d_step { take_over(n) }
}

/* ---- A leader and another member. Any of these steps may never happen. ---- */

/* A member with newer state is admitted only by a new election. */
#define KNOWS_NO_MORE(k, n, about) \
  (about == k || PRESENT(n, about) || member[k].status[about] <= member[n].status[about])

inline admit(n, k) {
  LEADS(n) && MAY_VOTE(k, n) && member[k].version <= LATEST(n) &&
  !(PRESENT(n, k) && OBEYS(k, n) && member[k].status_term != 0) &&
  KNOWS_NO_MORE(k, n, 0) && KNOWS_NO_MORE(k, n, 1) ->
  vote(k, n);
  receive_vote(n, k);
  count(n);
  if
  :: MEMBERS == 3 -> introduce(n, k) /* a reduction */
  :: else
  fi
}

inline drop(leader, node) {
  member[leader].follower[node] = ABSENT;
  member[leader].stored[node] = 0;
  member[leader].seen[node] = false
}

inline heartbeat(n, k) {
  PRESENT(n, k) && OBEYS(k, n) && !member[k].seen[k] &&
  (GATE(ONLY_VOTERS_RECORD) -> ATTESTS(n, n) : SAW_ALL(n)) &&
  (member[k].version >= member[n].committed || !GATE(CURRENT_CONFIGURATION)) &&
  !member[k].unadmitted && (!member[k].discarded || !GATE(DISCARD_CHECK)) &&
  (member[k].status_term == member[n].promised || !GATE(CURRENT_STATUS)) ->
  printf("%d learns from %d that all members were seen\n", k, n);
  member[k].seen[k] = true
}

inline heartbeat_response(n, k) {
  member[n].awaits_voter && PRESENT(n, k) && OBEYS(k, n) ->
  printf("%d hears from %d after the fencing\n", n, k);
  member[n].awaits_voter = false
}

inline send_status(n, k) {
  member[n].follower[k] == INTRODUCED && OBEYS(k, n) ->
  printf("%d receives the status of %d\n", k, n);
  member[k].status_term = member[n].promised;
  member[k].voted_for_peer = 0;
  EACH_VOTER(j) { member[k].status[j] = member[n].status[j] }
  j = 0
}

inline replicate(n, k) {
  PRESENT(n, k) && OBEYS(k, n) &&
  (member[k].version != LATEST(n) || member[n].stored[k] != WRITING(n)) ->
  printf("%d receives version %d\n", k, LATEST(n));
  STORE(k, LATEST(n));
  member[k].discarded = false;
  member[n].stored[k] = (WRITING(n) -> (member[k].unwritten -> IN_MEMORY : ON_DISK) : 0)
}

/* ---- Fencing ---- */

/*
 * A device acts through power_off, which is possible at any time. That includes the fence race: a
 * member may be switched off first, and its own request may still take effect.
 */
inline confirm_fencing(n, k) {
  IS_VOTER(k) && QUORATE(n) && member[n].target == NOBODY && !IS_DOWN(n, k) &&
  (member[k].off || !GATE(FENCING_CONFIRMED)) ->
  printf("the device confirms that %d has fenced %d\n", n, k);
  member[n].target = k;
  member[n].target_instance = member[k].instance
}

inline finish_fencing(n, k) {
  LEADS(n) && member[n].target == k ->
  printf("%d counts %d as fenced\n", n, k);
#ifdef FIND_FAILOVER
  was_reset = true;
#endif
  member[n].status[k] = DOWN(member[n].target_instance);
  member[n].awaits_voter = !IS_VOTER(n) && GATE(VOTER_SURVIVED);
  drop(n, k);
  end_fencing(n)
}

/* The operator runs "fence confirm", which also ends the wait for that member. */
inline confirm_down(n, k) {
  LEADS(n) && MEMBERS == 2 && member[k].off && !PRESENT(n, k) &&
  (LATEST(n) >= NEWEST || !GATE(CONFIRM_ON_NEWEST)) ->
  printf("the operator confirms to %d that %d is down\n", n, k);
  member[n].status[k] = DOWN(member[k].instance);
  member[n].seen[n] = true;
  end_fencing(n)
}

/* ---- The configuration and the resource ---- */

inline write(n, adds_change) {
  MAY_WRITE(n) && !WRITING(n) &&
  (adds_change -> !requested : LATEST(n) < WRITTEN(member[n].promised, false)) ->
  requested = requested || adds_change;
  STORE(n, WRITTEN(member[n].promised, adds_change || HAS_CHANGE(LATEST(n))));
  printf("%d writes version %d\n", n, LATEST(n))
}

inline commit(n) {
  MAY_WRITE(n) && WRITING(n) && ON_A_DISK(n) &&
  HAS_STORED(n, 0) && HAS_STORED(n, 1) && HAS_STORED(n, LAST) ->
  printf("%d commits version %d\n", n, LATEST(n));
  member[n].committed = LATEST(n);
  acknowledged = acknowledged || HAS_CHANGE(LATEST(n));
  EACH_MEMBER(j) { member[n].stored[j] = 0 }
  j = 0
}

inline start_resource(leader, node) {
  QUORATE(leader) && IS_STOPPED(leader, 0) && IS_STOPPED(leader, 1) &&
  TAKES_ACTIONS(leader, node) ->
  printf("%d starts the resource on %d\n", leader, node);
  assert(runs_on == NOBODY); /* no split brain */
#ifdef FIND_FAILOVER
  assert(!was_reset);
#endif
  runs_on = node
}

/* ---- Faults ---- */

inline crash(n) {
  end_fencing(n);
  end_term(n);
  member[n].seen[n] = false;
  member[n].unwritten = 0; member[n].discarded = false;
  member[n].status[0] = 0; member[n].status[1] = 0; member[n].status_term = 0;
  member[n].voted_for_peer = 0
}

inline power_off(n) {
  IS_VOTER(n) && !member[n].off ->
  printf("%d is switched off\n", n);
  crash(n);
  member[n].off = true;
  runs_on = (runs_on == n -> NOBODY : runs_on)
}

/* The resource survives a restart of the service. A boot takes longer than the loss detection time. */
inline restart(n) {
  restarts < RESTARTS && (MEMBERS == 2 || (n == 1 && member[n].off)) ->
  printf("%d restarts\n", n);
  restarts++;
  crash(n);
  member[n].instance++;
#if defined(FULL_DISK) && !defined(ANY_INSTANCE)
  member[n].unadmitted = true;
#endif
  if
  :: member[n].off -> EACH_MEMBER(i) { drop(i, n) }
  :: else
  fi;
  member[n].off = false
}

inline lead(n, k) {
  if
  :: d_step { LEADS(n) && MAY_VOTE(k, n) && !OBEYS(k, n) -> vote(k, n) }
  :: d_step { admit(n, k) }
  :: d_step { member[n].follower[k] == JOINING && OBEYS(k, n) -> introduce(n, k) }
  :: d_step { PRESENT(n, k) -> printf("%d loses %d\n", n, k); drop(n, k) }
  :: d_step { heartbeat(n, k) }
  :: d_step { heartbeat_response(n, k) }
  :: d_step { send_status(n, k) }
  :: d_step { replicate(n, k) }
  :: d_step { confirm_fencing(n, k) }
  :: d_step { finish_fencing(n, k) }
  :: d_step { confirm_down(n, k) }
  fi
}

proctype Service(byte n) {
  do
  :: atomic {
       if
       :: elect(n)
       :: lead(n, (n + 1) % MEMBERS)
#ifdef THIRD_MEMBER
       :: lead(n, (n + 2) % MEMBERS)
#endif
#ifdef RESOURCE
       :: d_step { start_resource(n, n) }
       :: d_step { start_resource(n, 1 - n) }
       :: d_step { runs_on == n -> runs_on = NOBODY }
#else
       :: d_step { write(n, false) }
       :: d_step { write(n, true) }
       :: d_step { commit(n) }
#endif
#ifdef FULL_DISK
       :: d_step { full_disks = full_disks ^ (1 << n); printf("full disks: %d\n", full_disks) }
       :: d_step { member[n].unwritten -> STORE(n, LATEST(n)) }
       :: d_step { fail_to_vote(n) }
#endif
       :: d_step { power_off(n) }
       :: d_step { restart(n) }
       fi;
       i = 0; j = 0;
       assert(!acknowledged || HAS_CHANGE(NEWEST))
     }
  od
}

/* Member 0 leads all others in term 1, and they have seen each other. */
init {
  atomic {
    member[0].leads = true;
    member[0].committed = WRITTEN(1, false);
    EACH_MEMBER(i) {
      member[0].follower[i] = INTRODUCED;
      member[0].seen[i] = true;
      member[i].seen[i] = true;
      member[i].promised = 1;
      member[i].status_term = 1;
      member[i].version = WRITTEN(1, false);
      member[i].status[0] = UP(0);
      member[i].status[1] = UP(0);
      run Service(i)
    }
#ifdef THIRD_MEMBER
    /* A new member stays without a vote only while a voter is absent. */
    power_off(1);
    drop(0, 1);
    member[0].status[1] = DOWN(0);
    member[2].status[1] = DOWN(0);
#endif
    i = 0
  }
}
