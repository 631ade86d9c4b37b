package io.rulemaker.membership.leader.control;

import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Event;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Counts the rounds, from one decision to the next, in which each event has occurred. */
final class LoopBackoff {
  private static final int FREE_ROUNDS = 10;
  private static final Set<Task> RECOVERIES = Set.of(Task.STOP, Task.DEMOTE);

  private final Map<Occurrence, Integer> counts = new HashMap<>();
  private final Set<Occurrence> round = new HashSet<>();
  private final Set<Occurrence> repeated = new HashSet<>();

  /** An event, without what differs between its repetitions. */
  private sealed interface Occurrence {
    String describe();
  }

  private record Success(String task, String resource, String node) implements Occurrence {
    @Override
    public String describe() {
      return task + " of " + resource + " on " + node;
    }
  }

  private record Failure(String resource, String node) implements Occurrence {
    @Override
    public String describe() {
      return "failure of " + resource + " on " + node;
    }
  }

  private record Probe(int exitCode, String resource, String node) implements Occurrence {
    @Override
    public String describe() {
      return "probe (rc " + exitCode + ") of " + resource + " on " + node;
    }
  }

  private record Update(String attribute, String node) implements Occurrence {
    @Override
    public String describe() {
      return "update of " + attribute + " on " + node;
    }
  }

  /** Counts an event that the leader's actions may have caused. Any other one ends the loop. */
  void observe(Event event, boolean acting) {
    if (event instanceof Event.OperationFinished done && (acting || done.request().probes())) {
      String resource = done.request().resource();
      int code = done.result().exitCode();
      boolean succeeded = code == done.key().targetRc();
      Failure failure = new Failure(resource, done.node());
      if (done.request().probes()) {
        count(new Probe(code, resource, done.node()));
      } else {
        count(succeeded ? new Success(done.request().task(), resource, done.node()) : failure);
      }
      if (succeeded && RECOVERIES.contains(done.request().type()) && counts.containsKey(failure)) {
        reset(); // Only migration-threshold limits the recoveries of a failing resource.
      }
    } else if (event instanceof Event.AttributeChanged change && acting) {
      count(new Update(change.name(), change.node()));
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

  private void count(Occurrence event) {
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
    if (repeated.isEmpty() || round.stream().allMatch(Update.class::isInstance)) {
      return 0;
    }
    int rounds = round.stream().mapToInt(event -> counts.getOrDefault(event, 0)).min().orElse(0);
    Set<Occurrence> starts = new HashSet<>(counts.keySet());
    starts.removeIf(it -> !isStart(it) || counts.getOrDefault(it, 0) < rounds - 1);
    boolean halfway = !starts.isEmpty() && starts.stream().noneMatch(round::contains);
    return rounds < FREE_ROUNDS || halfway ? 0 : 1000L << Math.min(rounds - FREE_ROUNDS, 6);
  }

  private static boolean isStart(Occurrence event) {
    return event instanceof Success done && Task.of(done.task()) == Task.START;
  }

  String describe() {
    return "Decisions are delayed, because actions repeat without an outside cause: "
        + repeated.stream().map(Occurrence::describe).sorted().toList();
  }
}
