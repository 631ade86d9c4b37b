package io.rulemaker.membership.leader.control;

import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Event;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Counts the rounds, from one decision to the next, in which each event has occurred. */
final class LoopBackoff {
  private static final int FREE_ROUNDS = 10;
  private static final Set<Task> RECOVERIES = Set.of(Task.STOP, Task.DEMOTE);

  private final Map<String, Integer> counts = new HashMap<>();
  private final Set<String> round = new TreeSet<>();
  private final Set<String> repeated = new TreeSet<>();

  /** Counts an event that the leader's actions may have caused. Any other one ends the loop. */
  void observe(Event event, boolean acting) {
    if (event instanceof Event.OperationFinished done && (acting || done.request().probes())) {
      String subject = " of " + done.request().resource() + " on " + done.node();
      int code = done.result().exitCode();
      boolean succeeded = code == done.key().targetRc();
      String outcome = succeeded ? done.request().task() : "failure";
      count((done.request().probes() ? "probe (rc " + code + ")" : outcome) + subject);
      if (succeeded
          && RECOVERIES.contains(done.request().type())
          && counts.containsKey("failure" + subject)) {
        reset(); // Only migration-threshold limits the recoveries of a failing resource.
      }
    } else if (event instanceof Event.AttributeChanged change && acting) {
      count("update of " + change.name() + " on " + change.node());
    } else if (event instanceof Event.TimerFired due) {
      switch (due.timer().kind()) {
        case BACKOFF -> beginRound();
        case RECHECK, WAKE_UP -> reset();
        case ACTION, DECIDE, GRACE, INHERITED, FENCING_RETRY -> {}
      }
    } else if (!(event instanceof Event.HoldersChanged) && !isFailedFencing(event)) {
      reset();
    }
  }

  /** Every decision repeats a failed fencing, so its failure is not an outside cause. */
  private static boolean isFailedFencing(Event event) {
    return event instanceof Event.FencingFinished fencing && !fencing.result().succeeded();
  }

  private void count(String event) {
    if (!repeated.isEmpty() && !counts.containsKey(event)) {
      reset();
    }
    if (round.add(event) && counts.merge(event, 1, Integer::sum) >= FREE_ROUNDS) {
      repeated.add(event);
    }
  }

  void reset() {
    counts.clear();
    repeated.clear();
  }

  void beginRound() {
    round.clear();
  }

  /** Returns how long the next decision must wait, in ms. A restart is not paused halfway. */
  long delayMs() {
    if (repeated.isEmpty() || round.stream().allMatch(event -> event.startsWith("update "))) {
      return 0;
    }
    int rounds = round.stream().mapToInt(event -> counts.getOrDefault(event, 0)).min().orElse(0);
    Set<String> starts = new TreeSet<>(counts.keySet());
    starts.removeIf(it -> !it.startsWith("start ") || counts.getOrDefault(it, 0) < rounds - 1);
    boolean halfway = !starts.isEmpty() && starts.stream().noneMatch(round::contains);
    return rounds < FREE_ROUNDS || halfway ? 0 : 1000L << Math.min(rounds - FREE_ROUNDS, 6);
  }

  String describe() {
    return "Decisions are delayed, because actions repeat without an outside cause: " + repeated;
  }
}
