package io.rulemaker.analysis.history;

import io.rulemaker.controller.report.Timeline;
import io.rulemaker.controller.report.Timeline.RunPeriod;
import io.rulemaker.controller.report.Timeline.UnknownPeriod;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * The state of each service instance over time. This is the only source of downtime figures.
 * Observations often arrive late, so setting a state at a given time replaces all later states.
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
   * @param service empty for whatever runs on the node
   * @param resource the resource ID, which distinguishes the instances of a unique clone
   * @param node empty for all nodes
   */
  record Instance(String service, String resource, String node) {
    static final Instance EVERYTHING = anyOn("");

    static Instance anyOn(String node) {
      return new Instance("", "", node);
    }
  }

  private final Map<Instance, NavigableMap<Long, State>> changes = new LinkedHashMap<>();

  /**
   * The set of required services, keyed by the time it takes effect. Before the first entry, all
   * services are required.
   */
  private final NavigableMap<Long, Set<String>> required = new TreeMap<>();

  /** The {@link RunPeriod#neededMs} of restored periods, by service and end time. */
  private final Map<List<Object>, Long> savedNeededMs = new HashMap<>();

  ServiceStates copy() {
    ServiceStates copy = new ServiceStates();
    changes.forEach((instance, history) -> copy.changes.put(instance, new TreeMap<>(history)));
    copy.required.putAll(required);
    copy.savedNeededMs.putAll(savedNeededMs);
    return copy;
  }

  void set(Instance instance, long fromMs, State state) {
    if (state == State.STOPPED && !changes.containsKey(instance)) {
      return;
    }
    NavigableMap<Long, State> history = changes.computeIfAbsent(instance, key -> new TreeMap<>());
    history.tailMap(fromMs, true).clear();
    if (current(instance) != state) {
      history.put(fromMs, state);
    }
  }

  /**
   * Marks the state of a running instance as unknown, but keeps the time at which it was last seen.
   */
  void doubt(Instance instance, long fromMs) {
    if (current(instance) == State.RUNNING) {
      set(instance, Math.max(fromMs, sinceMs(instance) + 1), State.UNKNOWN);
    }
  }

  State current(Instance instance) {
    return at(instance, Long.MAX_VALUE);
  }

  State at(Instance instance, long atMs) {
    NavigableMap<Long, State> history = changes.get(instance);
    Map.Entry<Long, State> change = history == null ? null : history.floorEntry(atMs);
    return change == null ? State.STOPPED : change.getValue();
  }

  /** Returns when an instance entered its current state; -1 if it has always been stopped. */
  long sinceMs(Instance instance) {
    NavigableMap<Long, State> history = changes.get(instance);
    return history == null || history.isEmpty() ? -1 : history.lastKey();
  }

  /** Returns the service instances that may be active on a node, or on any node if it is null. */
  List<Instance> activeOn(String node) {
    return changes.keySet().stream()
        .filter(each -> node == null || each.node().equals(node))
        .filter(each -> !each.service().isEmpty() && current(each) != State.STOPPED)
        .toList();
  }

  /** Records that exactly the given services are required from now on. */
  void require(long atMs, Set<String> services) {
    if (required.isEmpty() || !required.lastEntry().getValue().equals(services)) {
      required.put(atMs, services);
    }
  }

  /** Records that the service of an instance has been required ever since the instance last ran. */
  void requireSinceLastRun(Instance instance) {
    NavigableMap<Long, State> history = changes.getOrDefault(instance, new TreeMap<>());
    Long endedMs = null;
    for (Map.Entry<Long, State> change : history.descendingMap().entrySet()) {
      if (change.getValue() == State.RUNNING) {
        endedMs = history.higherKey(change.getKey());
        break;
      }
    }
    if (endedMs != null) {
      long fromMs = Objects.requireNonNullElse(required.floorKey(endedMs), endedMs);
      required
          .tailMap(fromMs, true)
          .replaceAll((atMs, services) -> with(services, instance.service()));
    }
  }

  private static Set<String> with(Set<String> services, String added) {
    Set<String> all = new HashSet<>(services);
    all.add(added);
    return all;
  }

  /** Returns the first time, not before the given one, at which a service is not required. */
  private long neededMs(String service, long fromMs) {
    long savedMs = savedNeededMs.getOrDefault(List.of(service, fromMs), Timeline.ONGOING);
    if (savedMs != Timeline.ONGOING) {
      return savedMs;
    }
    long floorMs = Objects.requireNonNullElse(required.floorKey(fromMs), fromMs);
    return required.tailMap(floorMs, true).entrySet().stream()
        .filter(change -> !change.getValue().contains(service))
        .mapToLong(change -> Math.max(fromMs, change.getKey()))
        .findFirst()
        .orElse(Timeline.ONGOING);
  }

  List<RunPeriod> runPeriods() {
    return periods(
        State.RUNNING,
        (each, fromMs, toMs) ->
            new RunPeriod(
                each.service(), each.node(), fromMs, toMs, neededMs(each.service(), toMs)));
  }

  List<UnknownPeriod> unknownPeriods() {
    return periods(
        State.UNKNOWN,
        (each, fromMs, toMs) -> new UnknownPeriod(each.service(), each.node(), fromMs, toMs));
  }

  private interface PeriodFactory<T> {
    T create(Instance instance, long fromMs, long toMs);
  }

  private <T> List<T> periods(State wanted, PeriodFactory<T> factory) {
    List<T> periods = new ArrayList<>();
    changes.forEach(
        (instance, history) ->
            history.forEach(
                (fromMs, state) -> {
                  if (state == wanted) {
                    long toMs =
                        Objects.requireNonNullElse(history.higherKey(fromMs), Timeline.ONGOING);
                    periods.add(factory.create(instance, fromMs, toMs));
                  }
                }));
    return periods;
  }

  /** Restores the states of a saved timeline. */
  void restore(Timeline saved) {
    for (RunPeriod period : saved.runPeriods()) {
      restore(period.service(), period.node(), period.fromMs(), period.toMs(), State.RUNNING);
      savedNeededMs.put(List.of(period.service(), period.toMs()), period.neededMs());
    }
    for (UnknownPeriod period : saved.unknownPeriods()) {
      restore(period.service(), period.node(), period.fromMs(), period.toMs(), State.UNKNOWN);
    }
  }

  private void restore(String service, String node, long fromMs, long toMs, State state) {
    NavigableMap<Long, State> history =
        changes.computeIfAbsent(new Instance(service, service, node), key -> new TreeMap<>());
    history.put(fromMs, state);
    if (toMs != Timeline.ONGOING) {
      history.putIfAbsent(toMs, State.STOPPED);
    }
  }

  /** Discards the periods that ended before the given time. */
  void forget(long beforeMs) {
    changes.values().forEach(history -> forget(history, beforeMs));
    forget(required, beforeMs);
    changes.values().removeIf(history -> history.size() <= 1 && isIdle(history));
  }

  /**
   * Makes the outage of a service begin at a time, after its earlier periods have been discarded.
   * An outage begins when a run period ends, so this adds a minimal period before that time. The
   * period belongs to no resource, so that a late result cannot replace it.
   */
  void beginOutage(String service, String node, long atMs) {
    Instance marker = new Instance(service, "", node);
    set(marker, atMs - 1, State.RUNNING);
    set(marker, atMs, State.STOPPED);
  }

  private static boolean isIdle(NavigableMap<Long, State> history) {
    return history.isEmpty() || history.containsValue(State.STOPPED);
  }

  private static void forget(NavigableMap<Long, ?> history, long beforeMs) {
    history.headMap(Objects.requireNonNullElse(history.floorKey(beforeMs), beforeMs)).clear();
  }
}
