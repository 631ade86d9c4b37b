/*
 * The timing of one member's watchdog, with the real durations (docs/design/protocol.md, "Watchdog
 * timing"). protocol.pml bounds when the member's standing ends; this model covers what follows.
 *
 * By default the member is the target of a fencing, and must be reset before the wait ends.
 * With -DSURVIVOR it is healthy, and must not be reset during the slowest election.
 * With -DPAUSED too, its leader has lost power, and it pauses once before a prompt election ends.
 */

/* Durations, in ticks of 50 ms, as in LossDetection. */
#ifndef LOSS
#define LOSS 20
#endif
#define LEASE (LOSS < 20 -> LOSS : (LOSS < 100 -> 20 : LOSS / 5))
#ifndef DEVICE
#define DEVICE 40
#endif
#define INTERVAL 2
#define CLOSE_MARGIN 8
#define RESTART (DEVICE < 80 -> DEVICE - 20 : 60)
#define PAUSE (LOSS < DEVICE -> LOSS : DEVICE)
#define DETECTION (GATE(DETECTION_GRACE) -> LOSS - LEASE + 2 * INTERVAL : 0)
#define MIN_GRACE MAX(MAX(RESTART, PAUSE), DETECTION)

/* From the end of the standing: the rest of the response timeout, and four leases of voting. */
#define ELECTION (LOSS + 5 * LEASE)

/* -DSHORTER_GRACE=ticks and -DSHORTER_WAIT=ticks must produce a counterexample. */
#ifndef SHORTER_GRACE
#define SHORTER_GRACE 0
#endif
#ifndef SHORTER_WAIT
#define SHORTER_WAIT 0
#endif
#define MAX(a, b) ((a) > (b) -> (a) : (b))
#define GRACE (MAX(MIN_GRACE, ELECTION + 2 * INTERVAL - 2 * DEVICE + CLOSE_MARGIN) - SHORTER_GRACE)
#define WAIT (GRACE + INTERVAL + 2 * DEVICE - SHORTER_WAIT) /* without the leases */

/* The last moment of the member's standing, as the other members assume it. */
#define LOST INTERVAL

/* Safety gates. -DREMOVED=name removes one, which must produce a counterexample. */
#define LATE_WRITE_CHECK 1
#define ACTIVATION_RULE 2
#define LASTING_DEADLINE 3
#define CLOCK_FIRST 4
#define DETECTION_GRACE 5
#define CLOSE_AFTER_LAST_FEED 6
#define ACCEPTANCE_ENDS_IDLE 7
#define DEADLINE_BEFORE_PROMISE 8
#ifndef REMOVED
#define REMOVED 0
#endif
#define GATE(name) (REMOVED != name)

short now;
short reset_at = DEVICE;
short deadline = GRACE;         /* kept in /run */
bool open = true;
bool idle;

#define RUNS (now < reset_at)
#ifdef SURVIVOR
#ifdef PAUSED
/* The standing outlasts the leader by 4/3 leases. A missed heartbeat and a vote take 0.45 s. */
short elected_at = LOST + LOSS - 4 * LEASE / 3 + 9;
#else
short elected_at = LOST + ELECTION;
#endif
#define COUNTED_ON (now <= LOST || now >= elected_at)
#else
#define COUNTED_ON (now <= LOST)
#endif

/* Opening, writing and closing all restart the countdown. */
inline feed() {
  printf("%d: the countdown restarts\n", now);
  reset_at = now + DEVICE
}

inline close() {
  if
  :: open -> feed(); open = false
  :: else
  fi
}

inline pass_tick() {
  now++;
#ifdef SURVIVOR
  assert(now < reset_at) /* no needless reset */
#else
  assert(now >= reset_at || now < LOST + WAIT) /* no split brain */
#endif
}

/* Any time may pass here. */
inline may_stall() {
  do
  :: RUNS -> pass_tick()
  :: break
  od
}

inline sleep(ticks) {
  due = now + ticks;
  do
  :: now < due -> pass_tick()
  :: else -> due = 0; break
  od
}

mtype = { NEVER, BEFORE_WRITE, AFTER_WRITE };

/* WatchdogFeeder.tick, which stalls at most once. */
inline tick(stalls) {
  if
  :: COUNTED_ON || idle ->
       if
       :: stalls == BEFORE_WRITE && !GATE(CLOCK_FIRST) -> may_stall()
       :: else
       fi;
       deadline = now + GRACE
  :: else
  fi;
  if
  :: now <= deadline ->
       if
       :: stalls == BEFORE_WRITE -> may_stall()
       :: else
       fi;
       RUNS -> open = true; feed();
       if
       :: stalls == AFTER_WRITE -> may_stall()
       :: else
       fi;
       if
       :: now - INTERVAL > deadline && GATE(LATE_WRITE_CHECK) -> RUNS -> close()
       :: else
       fi
  :: now > deadline && now >= deadline + DEVICE - CLOSE_MARGIN -> close()
  :: now > deadline && now >= reset_at + INTERVAL - CLOSE_MARGIN && GATE(CLOSE_AFTER_LAST_FEED) ->
       close()
  :: else
  fi
}

#ifdef SURVIVOR

/* A healthy service ticks at every interval, in any phase. */
active proctype Service() {
  short due;
  bool paused;
  if
  :: sleep(1)
  :: skip
  fi;
  do
  :: now <= elected_at + INTERVAL -> tick(NEVER); sleep(INTERVAL)
#ifdef PAUSED
  :: !paused && now < elected_at ->
       /* The failure detector does not count the pause. */
       paused = true;
       do
       :: due < PAUSE - INTERVAL - 1 -> due++; elected_at++; pass_tick()
       :: due = 0; break
       od
#endif
  :: else -> break
  od
}

#else

/* An idle member extends its deadline without standing. One lease of that is enough to matter. */
inline stay_idle() {
  do
  :: now < LOST + LEASE -> pass_tick()
  :: RUNS -> tick(NEVER)
  :: break
  od
}

/* A service that blocks has been reset or stays idle, which are valid ends (pan -E). */
active proctype Service() {
  if
  :: skip /* It runs the resource already. */
  :: /* It accepts an activation between two ticks. The agent may run at any later time. */
     idle = true;
     stay_idle();
     COUNTED_ON || !GATE(ACTIVATION_RULE);
     if
     :: !GATE(ACCEPTANCE_ENDS_IDLE) -> stay_idle()
     :: else
     fi;
     idle = false
  :: /* It sets its first deadline, which needs no standing. The fencing follows its promise. */
     may_stall();
     now <= LOST || !GATE(DEADLINE_BEFORE_PROMISE);
     deadline = now + GRACE
  fi;
  /* It stalls any number of times, is killed, and is restarted. */
  do
  :: RUNS -> tick(BEFORE_WRITE)
  :: RUNS -> tick(AFTER_WRITE)
  :: RUNS -> pass_tick()
  :: RUNS -> close(); deadline = (GATE(LASTING_DEADLINE) -> deadline : now + GRACE)
  od
}

#endif
