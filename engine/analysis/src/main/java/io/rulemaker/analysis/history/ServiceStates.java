package io.rulemaker.analysis.history;

import static io.rulemaker.controller.report.Timeline.ONGOING;

import io.rulemaker.controller.report.Timeline.RunPeriod;
import io.rulemaker.controller.report.Timeline.Unobserved;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The state of each instance, and the observed runs of each service. A run ends when it was last
 * confirmed. The time until the next run is an outage only if {@link #down} is called during it.
 */
final class ServiceStates {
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
    final List<Unobserved> unobserved = new ArrayList<>();

    /** Like {@code downMs}, but only if no node was merely assumed to be down at that time. */
    long verifiedDownMs = ONGOING;

    /** When an operation last found the instance running. */
    long seenMs;

    /** When an operation last failed to find the instance running; 0 if none has. */
    long missingMs;

    /** Whether a recurring monitor confirms the run. It reports only when its result changes. */
    boolean monitored = true;

    /** Whether a recurring monitor ended the run, which matters even for an unmanaged service. */
    boolean failed;

    Run(Instance instance, long fromMs) {
      this.instance = instance;
      this.fromMs = fromMs;
      this.seenMs = fromMs;
    }

    /** Returns when the service was first seen down since the last unobserved period began. */
    long downSinceMs() {
      return unobserved.isEmpty() ? downMs : unobserved.get(unobserved.size() - 1).toMs();
    }

    void down(long atMs) {
      downMs = Math.min(downMs, atMs);
      if (atMs < downSinceMs()) {
        long sinceMs = unobserved.remove(unobserved.size() - 1).fromMs();
        unobserved.add(new Unobserved(sinceMs, Math.max(sinceMs, atMs)));
      }
    }

    /** Reverts {@link #down}, except for what was verified. */
    void retractDown() {
      downMs = verifiedDownMs;
      prolongUnobserved();
    }

    void retractDownSince(long sinceMs) {
      if (downSinceMs() >= sinceMs) {
        prolongUnobserved();
      }
      if (downMs >= sinceMs) {
        downMs = ONGOING;
        verifiedDownMs = ONGOING;
      }
    }

    private void prolongUnobserved() {
      if (!unobserved.isEmpty()) {
        unobserved.add(new Unobserved(unobserved.remove(unobserved.size() - 1).fromMs(), ONGOING));
      }
    }

    void unobservedSince(long sinceMs) {
      if (downSinceMs() != ONGOING) {
        unobserved.add(new Unobserved(Math.max(sinceMs, downSinceMs()), ONGOING));
      } else if (unobserved.isEmpty() && noticedMs <= sinceMs) {
        unobserved.add(new Unobserved(sinceMs, ONGOING));
      }
    }

    RunPeriod toPeriod() {
      return new RunPeriod(
          instance.service(),
          instance.node(),
          fromMs,
          toMs,
          noticedMs,
          downMs,
          neededMs,
          unobserved);
    }
  }

  /** The runs of each service, in the order in which they became known. */
  private final Map<String, List<Run>> runs = new LinkedHashMap<>();

  /** The instances of each service that are running or unknown. All others are stopped. */
  private final Map<String, Set<Instance>> active = new LinkedHashMap<>();

  private Predicate<Run> required = run -> true;

  /** The services that the cluster keeps running. */
  private Set<String> managed = Set.of();

  private Stream<Run> all() {
    return runs.values().stream().flatMap(List::stream);
  }

  private Stream<Run> runsOf(String service) {
    return runs.getOrDefault(service, List.of()).stream();
  }

  /** Returns the last run of an instance; null if it has none. */
  private Run lastRun(Instance instance) {
    return runsOf(instance.service())
        .filter(run -> run.instance.equals(instance))
        .reduce((first, second) -> second)
        .orElse(null);
  }

  /** Returns the services that have been seen running. */
  Set<String> services() {
    return runs.keySet();
  }

  /** Returns the instances of a service that are running or unknown. */
  Set<Instance> activeOf(String service) {
    return active.getOrDefault(service, Set.of());
  }

  /** Returns the instances that are running or unknown on the selected nodes. */
  List<Instance> activeOn(Predicate<String> nodes) {
    return active.values().stream()
        .flatMap(Set::stream)
        .filter(instance -> nodes.test(instance.node()))
        .toList();
  }

  boolean isActive(Instance instance) {
    return activeOf(instance.service()).contains(instance);
  }

  /** Returns when an operation last found an instance running; 0 if none has. */
  long seenMs(Instance instance) {
    Run run = lastRun(instance);
    return run == null ? 0 : run.seenMs;
  }

  boolean isRunning(Instance instance) {
    Run run = lastRun(instance);
    return run != null && run.toMs == ONGOING;
  }

  /** Records that an instance may be running, unless it is known to be. */
  void held(Instance instance) {
    active.computeIfAbsent(instance.service(), key -> new LinkedHashSet<>()).add(instance);
  }

  private Run begin(Instance instance, long fromMs) {
    Run run = new Run(instance, fromMs);
    runs.computeIfAbsent(instance.service(), key -> new ArrayList<>()).add(run);
    return run;
  }

  /** Records that an instance was found running, and whether a recurring monitor now watches it. */
  void running(Instance instance, long atMs, boolean monitored) {
    Run run = isRunning(instance) ? lastRun(instance) : begin(instance, atMs);
    run.seenMs = Math.max(run.seenMs, atMs);
    run.monitored = monitored;
    held(instance);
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
    Run run = lastRun(instance);
    if (run != null && run.missingMs > sinceMs) {
      return; // The history is outdated, or a later failure has been cleared from it.
    }
    if (run != null && run.missingMs == 0 && second * 1000 <= run.toMs) {
      resume(instance);
    } else {
      running(instance, Math.min(sinceMs, nowMs), /* monitored= */ true);
    }
  }

  /** Records that an unknown instance has been running all the time. */
  void resume(Instance instance) {
    Run run = lastRun(instance);
    if (run == null) {
      return; // The run has been discarded.
    }
    run.toMs = ONGOING;
    run.noticedMs = ONGOING;
    run.downMs = ONGOING;
    run.verifiedDownMs = ONGOING;
    run.neededMs = ONGOING;
    run.unobserved.clear();
    held(instance);
  }

  /**
   * Records that the state of an active instance is no longer known.
   *
   * @param confirmedMs when it was last confirmed running, unless an operation saw it later
   * @param noticedMs when a failure was noticed; {@code ONGOING} if nothing is known to have failed
   */
  void unknown(Instance instance, long confirmedMs, long noticedMs) {
    Run run = isActive(instance) ? lastRun(instance) : null;
    if (run == null) {
      return;
    }
    if (run.toMs == ONGOING) {
      run.toMs = Math.max(confirmedMs, run.seenMs);
      run.neededMs = required.test(run) ? ONGOING : run.toMs;
    }
    run.noticedMs = Math.min(run.noticedMs, noticedMs);
  }

  /** Records that an instance is not running. The times are those of {@link #unknown}. */
  void stopped(Instance instance, long confirmedMs, long noticedMs) {
    unknown(instance, confirmedMs, noticedMs);
    if (isActive(instance)) {
      active.get(instance.service()).remove(instance);
      active.remove(instance.service(), Set.of());
    }
  }

  /** Records that an operation during the given period did not leave an instance running. */
  void interrupted(Instance instance, long fromMs, long toMs) {
    Run run = isActive(instance) ? lastRun(instance) : null;
    if (run != null) {
      run.missingMs = toMs;
      unknown(instance, fromMs, fromMs);
    }
  }

  /**
   * Records that a monitor did not find an instance running.
   *
   * @param previousMs when the monitor last ran, if it has run before
   * @param recurring false for a probe
   */
  void monitorFailed(Instance instance, long previousMs, long atMs, boolean recurring) {
    Run run = isActive(instance) ? lastRun(instance) : null;
    if (run != null) {
      run.missingMs = atMs;
      run.failed |= recurring && run.toMs == ONGOING;
      unknown(instance, run.monitored ? previousMs : run.seenMs, atMs);
    }
  }

  /** Returns when the last run of a service ended; {@code ONGOING} if it runs or never has. */
  private long lastConfirmedMs(String service) {
    return runsOf(service).mapToLong(run -> run.toMs).max().orElse(ONGOING);
  }

  /** Records that a service runs on no node. */
  void down(String service, long atMs) {
    down(service, atMs, run -> run.neededMs == ONGOING);
  }

  /** Like {@link #down}, but a service that may have recovered unobserved stays unknown. */
  void assumeDown(String service, long atMs) {
    down(
        service,
        atMs,
        run ->
            run.neededMs == ONGOING && (run.unobserved.isEmpty() || run.downSinceMs() != ONGOING));
  }

  /** Records that the last call of {@link #down} relied on no assumption about a lost node. */
  void verifyDown(String service) {
    runsOf(service).forEach(run -> run.verifiedDownMs = run.downMs);
  }

  /** A late report can be older than the runs that have ended since, however short they were. */
  private void down(String service, long atMs, Predicate<Run> selected) {
    long sinceMs =
        runsOf(service)
            .mapToLong(run -> Math.max(run.toMs, run.fromMs + 1))
            .filter(ms -> ms != ONGOING)
            .reduce(atMs, Math::max);
    runsOf(service).filter(selected).forEach(run -> run.down(sinceMs));
  }

  /** Records that each interrupted service may have recovered since the given time. */
  void unobservedSince(long sinceMs) {
    for (String service : services()) {
      long lastMs = lastConfirmedMs(service);
      runsOf(service)
          .filter(run -> run.toMs == lastMs && run.toMs != ONGOING && run.neededMs == ONGOING)
          .forEach(run -> run.unobservedSince(sinceMs));
    }
  }

  /**
   * Ends the current runs because steps of the leader were missed. If a service is then found down,
   * the time until then is not part of its outage.
   */
  void missedStepsSince(long sinceMs) {
    for (Instance instance : activeOn(node -> true)) {
      if (isRunning(instance)) {
        unknown(instance, sinceMs, ONGOING);
        Run run = lastRun(instance);
        run.unobserved.add(new Unobserved(run.toMs, ONGOING));
      }
    }
  }

  /** Records that the state of an unknown instance cannot be learned from the given time on. */
  void unobservable(Instance instance, long atMs) {
    Run run = lastRun(instance);
    if (run != null && run.toMs != ONGOING && run.noticedMs == ONGOING) {
      run.noticedMs = atMs;
      if (run.neededMs == ONGOING) {
        run.unobservedSince(atMs);
      }
    }
  }

  /** Makes each managed service that has never been seen running unknown, with an empty run. */
  void unknownUnlessSeen(long atMs) {
    for (String service : new TreeSet<>(managed)) {
      if (!runs.containsKey(service)) {
        Run run = begin(new Instance(service, service, ""), atMs);
        run.toMs = atMs;
        run.noticedMs = atMs;
        run.unobservedSince(atMs);
      }
    }
  }

  /** Dates a known outage before a start, in case the clock of the starting node is behind. */
  void downBefore(String service, long startMs) {
    down(service, startMs, run -> run.downSinceMs() != ONGOING);
  }

  /**
   * Reverts {@link #down} for the interruption that includes the given time.
   *
   * @param assumed selects the times at which an outage may only have been assumed
   */
  void retractDown(String service, long atMs, LongPredicate assumed) {
    long lastBeginMs =
        runsOf(service)
            .mapToLong(run -> run.fromMs)
            .filter(fromMs -> fromMs <= atMs)
            .max()
            .orElse(ONGOING);
    runsOf(service)
        .filter(run -> run.downMs > lastBeginMs && assumed.test(run.downMs))
        .forEach(Run::retractDown);
  }

  /** Reverts each {@link #down} since the given time, even if it was verified. */
  void retractDownSince(String service, long sinceMs) {
    runsOf(service).forEach(run -> run.retractDownSince(sinceMs));
  }

  /**
   * Records which services should run from now on, so that a requested stop is not an outage.
   *
   * @param managed the services that the cluster keeps running
   * @param enabled the same services, and the unmanaged ones
   */
  void require(long atMs, Set<String> managed, Set<String> enabled) {
    this.managed = managed;
    required = run -> (run.failed ? enabled : managed).contains(run.instance.service());
    all()
        .filter(run -> run.toMs != ONGOING && !required.test(run))
        .forEach(run -> run.neededMs = Math.min(run.neededMs, atMs));
  }

  List<RunPeriod> runPeriods() {
    return all().map(Run::toPeriod).toList();
  }

  /** Adds a saved period. */
  void restore(RunPeriod saved) {
    Instance instance = new Instance(saved.service(), saved.service(), saved.node());
    if (isRunning(instance)) {
      return; // The instances of a unique clone on one node are restored as one.
    }
    Run run = begin(instance, saved.fromMs());
    run.toMs = saved.toMs();
    run.noticedMs = saved.noticedMs();
    run.downMs = saved.downMs();
    run.neededMs = saved.neededMs();
    run.unobserved.addAll(saved.unobserved());
    if (saved.toMs() == ONGOING) {
      held(instance);
    }
  }

  /** Discards the runs that ended before the given time. */
  void forget(long beforeMs) {
    runs.values().forEach(list -> list.removeIf(run -> run.toMs < beforeMs));
    runs.values().removeIf(List::isEmpty);
  }
}
