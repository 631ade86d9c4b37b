package io.rulemaker.analysis.history;

import static io.rulemaker.controller.report.Timeline.ONGOING;

import io.rulemaker.controller.report.Timeline.RunPeriod;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The observed runs of each service. A run ends when it was last confirmed, and its instance is
 * then unknown until it is seen again. Missing information never makes a service count as down:
 * only {@link #stopped}, {@link #starting} and {@link #idle} do.
 */
final class ServiceStates {
  /** What is known about an instance. */
  enum State {
    RUNNING,
    STOPPED,
    UNKNOWN
  }

  /**
   * An instance of a service on a node.
   *
   * @param resource the resource ID, which distinguishes the instances of a unique clone
   */
  record Instance(String service, String resource, String node) {}

  /** A {@link RunPeriod} that later observations can still change. */
  private static final class Run {
    final Instance instance;
    final long fromMs;
    long toMs = ONGOING;
    long noticedMs = ONGOING;
    long downMs = ONGOING;
    long neededMs = ONGOING;
    State state = State.RUNNING;

    /** When an operation last found the instance running. */
    long seenMs;

    /** When an operation found that the instance was no longer running; 0 if none has. */
    long missingMs;

    /** Whether a recurring monitor confirms the run. It reports only when its result changes. */
    boolean monitored = true;

    /** Whether a recurring monitor ended the run, which matters even for an unmanaged service. */
    boolean failed;

    /** Whether the state is unknown only until the node has been probed. */
    boolean unprobed;

    /** Whether the state is unknown, but counts as down because fencing is disabled. */
    boolean assumedDown;

    Run(Instance instance, long fromMs) {
      this.instance = instance;
      this.fromMs = fromMs;
      this.seenMs = fromMs;
    }

    boolean mayBeRunning() {
      return state != State.STOPPED && !assumedDown;
    }

    RunPeriod toPeriod() {
      return new RunPeriod(
          instance.service(), instance.node(), fromMs, toMs, noticedMs, downMs, neededMs);
    }
  }

  /** The runs of each service, in the order in which they became known. */
  private final Map<String, List<Run>> runs = new LinkedHashMap<>();

  private Predicate<Run> required = run -> true;

  private Stream<Run> all() {
    return runs.values().stream().flatMap(List::stream);
  }

  private Stream<Run> runsOf(String service) {
    return runs.getOrDefault(service, List.of()).stream();
  }

  private Stream<Run> runsOf(Instance instance) {
    return runsOf(instance.service()).filter(run -> run.instance.equals(instance));
  }

  /** Returns the run of an instance that is running or unknown; null if there is none. */
  private Run active(Instance instance) {
    return runsOf(instance)
        .filter(run -> run.state != State.STOPPED)
        .min(Comparator.comparing(run -> run.state))
        .orElse(null);
  }

  /** Returns the instances that are running or unknown on the selected nodes. */
  List<Instance> activeOn(Predicate<String> nodes) {
    return all()
        .filter(run -> run.state != State.STOPPED && nodes.test(run.instance.node()))
        .map(run -> run.instance)
        .toList();
  }

  boolean isRunning(Instance instance) {
    return runsOf(instance).anyMatch(run -> run.state == State.RUNNING);
  }

  private Run begin(Instance instance, long fromMs) {
    Run run = new Run(instance, fromMs);
    runs.computeIfAbsent(instance.service(), key -> new ArrayList<>()).add(run);
    return run;
  }

  /** Records that an instance was found running, and whether a recurring monitor now watches it. */
  void running(Instance instance, long atMs, boolean monitored) {
    if (!isRunning(instance)) {
      gone(instance, atMs, ONGOING);
      begin(instance, atMs);
    }
    Run run = active(instance);
    run.seenMs = Math.max(run.seenMs, atMs);
    run.monitored = monitored;
  }

  /**
   * Records that a monitor found an instance running. If the instance was never seen to stop, it
   * may have run all the time, so the interruption that this ends is not an outage.
   */
  void foundRunning(Instance instance, long atMs, boolean monitored) {
    Run previous = active(instance);
    if (previous != null && previous.state == State.UNKNOWN && previous.missingMs == 0) {
      long lastBeginMs =
          runsOf(instance.service())
              .mapToLong(run -> run.fromMs)
              .filter(fromMs -> fromMs <= atMs)
              .max()
              .orElse(ONGOING);
      runsOf(instance.service())
          .filter(run -> run.downMs > lastBeginMs)
          .forEach(run -> run.downMs = ONGOING);
    }
    running(instance, atMs, monitored);
  }

  /**
   * Applies an operation history that shows an instance as running. The previous run continues if
   * the history has nothing newer than that run.
   *
   * @param second the time of the history entry, in seconds since the Unix epoch; it is after
   *     {@code nowMs} if the clock of an earlier leader was ahead
   */
  void runningSince(Instance instance, long second, long nowMs) {
    long sinceMs = second * 1000 + 999;
    if (runsOf(instance).anyMatch(run -> run.missingMs > sinceMs)) {
      return; // The history is outdated, or a later failure has been cleared from it.
    }
    Run run = active(instance);
    if (run != null && run.missingMs == 0 && second * 1000 <= run.toMs) {
      resume(instance);
    } else {
      running(instance, Math.min(sinceMs, nowMs), /* monitored= */ true);
    }
  }

  /** Records that an unknown instance has been running all the time. */
  void resume(Instance instance) {
    Run run = active(instance);
    if (run == null) {
      return; // The run has been discarded.
    }
    run.state = State.RUNNING;
    run.unprobed = false;
    run.assumedDown = false;
    run.toMs = ONGOING;
    run.noticedMs = ONGOING;
    run.downMs = ONGOING;
    run.neededMs = ONGOING;
  }

  /**
   * Records that the state of an instance is no longer known.
   *
   * @param confirmedMs when it was last confirmed running, unless an operation saw it later
   * @param noticedMs when a failure was noticed; {@code ONGOING} if nothing is known to have failed
   */
  void unknown(Instance instance, long confirmedMs, long noticedMs) {
    runsOf(instance)
        .filter(run -> run.state != State.STOPPED)
        .forEach(
            run -> {
              if (run.state == State.RUNNING) {
                run.state = State.UNKNOWN;
                run.toMs = Math.max(confirmedMs, run.seenMs);
                run.neededMs = required.test(run) ? ONGOING : run.toMs;
              }
              run.noticedMs = Math.min(run.noticedMs, noticedMs);
              run.unprobed = false;
            });
  }

  /** Records that an instance is unknown until a probe reports, or until the cluster is idle. */
  void unprobed(Instance instance, long confirmedMs) {
    unknown(instance, confirmedMs, ONGOING);
    runsOf(instance).forEach(run -> run.unprobed = run.state == State.UNKNOWN);
  }

  /** Records that an unknown instance counts as down until it is seen again. */
  void assumeDown(Instance instance, long atMs) {
    unknown(instance, atMs, atMs);
    runsOf(instance).forEach(run -> run.assumedDown = true);
  }

  /** Records that an instance is not running, although its service may be running elsewhere. */
  void gone(Instance instance, long confirmedMs, long noticedMs) {
    unknown(instance, confirmedMs, noticedMs);
    runsOf(instance).forEach(run -> run.state = State.STOPPED);
  }

  /** Records that an instance was seen to stop. Its service is down if no other one may run. */
  void stopped(Instance instance, long confirmedMs, long atMs) {
    gone(instance, confirmedMs, atMs);
    markDownUnless(instance.service(), atMs, Run::mayBeRunning);
  }

  /**
   * Records that an operation did not leave an instance running.
   *
   * @param state the state that the operation showed
   * @param fromMs when the operation began
   * @param toMs when it ended
   */
  void interrupted(Instance instance, State state, long fromMs, long toMs) {
    Run run = active(instance);
    if (run != null) {
      run.missingMs = toMs;
      unknown(instance, fromMs, fromMs);
      if (state == State.STOPPED) {
        stopped(instance, fromMs, toMs);
      }
    }
  }

  /**
   * Records that a monitor did not find an instance running.
   *
   * @param previousMs when the monitor last ran, if it has run before
   * @param recurring false for a probe
   */
  void monitorFailed(
      Instance instance, State state, long previousMs, long atMs, boolean recurring) {
    Run run = active(instance);
    if (run == null) {
      return;
    }
    boolean wasRunning = run.state == State.RUNNING;
    run.missingMs = atMs;
    run.failed |= wasRunning && recurring;
    unknown(instance, run.monitored ? previousMs : run.seenMs, atMs);
    if (state == State.STOPPED && wasRunning) {
      stopped(instance, atMs, atMs);
    } else if (state == State.STOPPED) {
      gone(instance, atMs, atMs); // It may have moved to a node that has not been probed yet.
    }
  }

  /**
   * Records that the cluster starts an instance. Its service was down unless another one runs.
   *
   * @param undecided selects the unknown instances that may be running despite this start
   */
  void starting(Instance instance, long atMs, Predicate<Instance> undecided) {
    unknown(instance, atMs, atMs); // Its stop may have been implied, as on a restarted guest node.
    markDownUnless(
        instance.service(),
        atMs,
        run -> run.state == State.RUNNING || (run.mayBeRunning() && undecided.test(run.instance)));
    // An outage that is already known precedes this start, even if this node's clock is behind.
    runsOf(instance.service())
        .filter(run -> run.downMs != ONGOING)
        .forEach(run -> run.downMs = Math.min(run.downMs, atMs));
  }

  /** Records that all nodes have been probed, so that a service without an instance is down. */
  void idle(long atMs) {
    all().filter(run -> run.unprobed).forEach(run -> gone(run.instance, atMs, atMs));
    runs.keySet().forEach(name -> markDownUnless(name, atMs, Run::mayBeRunning));
  }

  private void markDownUnless(String service, long atMs, Predicate<Run> alive) {
    if (runsOf(service).noneMatch(alive)) {
      runsOf(service)
          .filter(run -> run.neededMs == ONGOING)
          .forEach(run -> run.downMs = Math.min(run.downMs, atMs));
    }
  }

  /**
   * Records which services should run from now on, so that a requested stop is not an outage.
   *
   * @param managed the services that the cluster keeps running
   * @param enabled the same services, and the unmanaged ones
   */
  void require(long atMs, Set<String> managed, Set<String> enabled) {
    required = run -> (run.failed ? enabled : managed).contains(run.instance.service());
    all()
        .filter(run -> run.state != State.RUNNING && !required.test(run))
        .forEach(run -> run.neededMs = Math.min(run.neededMs, atMs));
  }

  List<RunPeriod> runPeriods() {
    return all().map(Run::toPeriod).toList();
  }

  /** Adds a saved period. Its instance is unknown unless the service was running or down. */
  void restore(RunPeriod saved) {
    Instance instance = new Instance(saved.service(), saved.service(), saved.node());
    runsOf(instance)
        .filter(earlier -> earlier.state == State.UNKNOWN)
        .forEach(earlier -> earlier.state = State.STOPPED);
    Run run = begin(instance, saved.fromMs());
    run.toMs = saved.toMs();
    run.noticedMs = saved.noticedMs();
    run.downMs = saved.downMs();
    run.neededMs = saved.neededMs();
    if (saved.toMs() != ONGOING) {
      run.state = saved.downMs() == ONGOING ? State.UNKNOWN : State.STOPPED;
    }
  }

  /** Discards the runs that ended before the given time. */
  void forget(long beforeMs) {
    runs.values().forEach(list -> list.removeIf(run -> run.toMs < beforeMs));
    runs.values().removeIf(List::isEmpty);
  }
}
