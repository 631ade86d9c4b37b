/*
 * The last contact from which a watchdog wait counts (docs/design/protocol.md, "Watchdog timing").
 * The property: when a wait succeeds, its target has had no standing since two leases after that
 * contact. watchdog.pml covers the time from then to the reset.
 *
 * Two quorums share a member, so one voter stands for that member in a cluster of any size. Every
 * other leader needs its answers. With -DWITNESS it is the witness of two members.
 */

#define TARGET 0
#define FENCER 1
#define RIVAL 2           /* any other leader */
#define VOTER 3
#define NODES 4

/* Times, in leases. Everything was last heard at 0. */
#define START 4
#define HORIZON (START + 6)
#define TERMS 3

/* Safety gates. -DREMOVED=name removes one, which must produce a counterexample. */
#define OWN_CONTACT 1
#define VOTER_CONTACT 2
#define RIVAL_LEASE 3
#define VOTER_LED 4
#define CONFIRMATION 5
#define WITNESS_EXPIRY 6
#ifndef REMOVED
#define REMOVED 0
#endif
#define GATE(name) (REMOVED != name)
#define MAX(a, b) ((a) > (b) -> (a) : (b))

byte now = START, terms;
byte term[NODES];         /* that of the last vote */
bool leads[NODES];
byte answered[NODES];     /* when the voter last answered this leader */
byte echo[NODES];         /* when the target last answered this leader */
byte heard[NODES];        /* when the voter last heard this node; for itself, when it last led */
byte heard_target, led;   /* the fencer's own record */
byte earlier;             /* the contact in earlier terms, as computed at the fencer's election */
byte contact;             /* of the running wait; 0 if there is none */
byte standing;            /* the end of the target's standing */

#ifdef WITNESS
#define LEASE 2
#define EXISTS(n) (n == TARGET || n == FENCER)
#define MAY_VOTE(n) (now > answered[1 - n] + LEASE)
#else
#define LEASE 1
#define EXISTS(n) true
#define MAY_VOTE(n) true
#endif
#define HAS_LEASE(n) (leads[n] && (n == VOTER || now <= answered[n] + LEASE))

inline vote(n, new_term) {
  if
  :: leads[n] && n == VOTER -> heard[VOTER] = now
  :: leads[n] && n == FENCER -> led = now; contact = 0
  :: else
  fi;
  leads[n] = false;
  term[n] = new_term
}

inline answer(n) {
  answered[n] = now;
  heard[n] = now;
  standing = (n == TARGET -> MAX(standing, now + 2) : standing)
}

/* LastContacts */
inline collect_contacts() {
#ifdef WITNESS
  earlier = (GATE(WITNESS_EXPIRY) -> answered[TARGET] : 0);
#else
  earlier = (GATE(VOTER_CONTACT) -> heard[TARGET] : 0);
  earlier = MAX(earlier, heard[RIVAL] + GATE(RIVAL_LEASE));
  earlier = MAX(earlier, (GATE(VOTER_LED) -> heard[VOTER] + 1 : 0));
#endif
  earlier = MAX(earlier, led + 1)
}

inline elect(n) {
  EXISTS(n) && terms < TERMS && MAY_VOTE(n) ->
  terms++;
  vote(n, terms);
  vote(VOTER, terms);
  if
  :: n == FENCER -> collect_contacts()
  :: else
  fi;
  leads[n] = true;
  echo[n] = 0;
  answer(n)
}

/* A message that is delayed only makes a recorded contact later, so each arrives at once or never. */
inline act(n) {
  if
  :: d_step { elect(n) }
  :: d_step { n != VOTER && leads[n] && term[VOTER] == term[n] -> answer(n) }
  :: d_step { n != TARGET && leads[n] && term[TARGET] <= term[n] -> /* the target votes or answers */
       vote(TARGET, term[n]);
       echo[n] = now;
       heard_target = (n == FENCER -> now : heard_target)
     }
  :: d_step { n != TARGET && HAS_LEASE(n) && term[TARGET] == term[n] && !(n == FENCER && contact) ->
       standing = MAX(standing, echo[n] + 2) /* a heartbeat */
     }
  fi
}

active proctype Cluster() {
  do
  :: d_step { now < HORIZON -> now++ }
  :: act(TARGET)
  :: act(FENCER)
  :: act(RIVAL)
  :: act(VOTER)
  :: d_step { HAS_LEASE(FENCER) && !contact ->
       contact = MAX((GATE(OWN_CONTACT) -> heard_target : 0), earlier)
     }
  :: d_step {
       contact && now > contact + 2 && HAS_LEASE(FENCER) &&
       (term[VOTER] == term[FENCER] || !GATE(CONFIRMATION)) ->
       assert(standing <= contact + 2); /* no split brain */
#ifdef FIND_FAILOVER
       assert(standing < contact + 2)
#endif
     }
  od
}
