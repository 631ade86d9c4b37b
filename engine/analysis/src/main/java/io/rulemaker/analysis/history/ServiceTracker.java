package io.rulemaker.analysis.history;

import static io.rulemaker.analysis.history.ServiceStates.State.RUNNING;
import static io.rulemaker.analysis.history.ServiceStates.State.STOPPED;
import static io.rulemaker.analysis.history.ServiceStates.State.UNKNOWN;

import io.rulemaker.analysis.history.ServiceStates.Instance;
import io.rulemaker.analysis.history.ServiceStates.State;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.status.HistoryWriter;
import io.rulemaker.controller.status.RunningSince;
import io.rulemaker.controller.status.StatusDocument;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Derives {@link ServiceStates} from operation results, operation histories and node failures. A
 * service counts as running or stopped only while there is evidence for that.
 */
final class ServiceTracker {
  private final ServiceStates states;

  /**
   * For each unreachable node that may be running resources, the time at which contact was lost.
   */
  private final Map<String, Long> lostMs = new HashMap<>();

  /** For each node that is known to be down, the last time at which it was known to be running. */
  private final Map<String, Long> downMs = new HashMap<>();

  /** The nodes that have rejoined, and whose resources may not have been probed yet. */
  private final Set<String> probing = new HashSet<>();

  /** The running instances that became unknown only because their node was lost. */
  private final Set<Instance> interrupted = new HashSet<>();

  /** The nodes without a vote. They report only to a leader that has quorum. */
  private final Set<String> executors = new HashSet<>();

  /**
   * The instances that are presumed to be running because their executor has reported no change,
   * with the time since which that executor may have been disconnected.
   */
  private final Map<Instance, Long> presumedMs = new HashMap<>();

  /**
   * For each running instance, the time at which an operation last confirmed that it was running.
   */
  private final Map<Instance, Long> seenMs = new HashMap<>();

  /** For each instance whose last operation did not find it running, when that operation ended. */
  private final Map<Instance, Long> missingMs = new HashMap<>();

  /** For each running service whose recurring monitor has not run yet, when it was last seen. */
  private final Map<Instance, Long> unmonitoredMs = new HashMap<>();

  /** The live migrations that have begun, by their source, until its next operation. */
  private final Map<Instance, Migration> migrations = new HashMap<>();

  /** A live migration, which the target may complete at any time after {@code sinceMs}. */
  private record Migration(String target, long sinceMs) {}

  ServiceTracker(ServiceStates states) {
    this.states = states;
  }

  void addExecutor(String node) {
    executors.add(node);
  }

  boolean isExecutor(String node) {
    return executors.contains(node);
  }

  /** Records that the cluster was not observed during a period. */
  void unobserved(long fromMs, long toMs) {
    states.activeOn(null).forEach(instance -> doubt(instance, fromMs));
    states.set(Instance.EVERYTHING, fromMs, UNKNOWN);
    states.set(Instance.EVERYTHING, toMs, STOPPED);
    interrupted.clear();
    lostMs.clear();
    downMs.clear();
  }

  /**
   * Records whether the partition has quorum. Without quorum, another partition may be running any
   * service.
   */
  void quorum(long atMs, boolean quorate) {
    states.set(Instance.EVERYTHING, atMs, quorate ? STOPPED : UNKNOWN);
    if (quorate) {
      resumePresumed();
      return;
    }
    interrupted.clear();
    states.activeOn(null).forEach(instance -> doubtIfOnExecutor(instance, atMs));
  }

  /** Without quorum, an executor may be following another leader, which can stop its services. */
  private void doubtIfOnExecutor(Instance instance, long atMs) {
    if (executors.contains(instance.node()) && states.current(instance) == RUNNING) {
      states.doubt(instance, presumedMs.computeIfAbsent(instance, key -> atMs));
    }
  }

  /**
   * Records that an executor's restored history is the last one that it reported before it was
   * lost.
   */
  void disconnected(String executor, long fromMs) {
    lostMs.put(executor, fromMs);
    probing.remove(executor);
    for (Instance instance : states.activeOn(executor)) {
      states.doubt(instance, presumedMs.getOrDefault(instance, fromMs));
    }
  }

  /** Marks the presumed instances on connected executors as confirmed running again. */
  private void resumePresumed() {
    presumedMs.keySet().forEach(this::confirmPresumed);
  }

  private void confirmPresumed(Instance instance) {
    if (presumedMs.containsKey(instance) && !lostMs.containsKey(instance.node())) {
      states.set(instance, states.sinceMs(instance), RUNNING);
    }
  }

  /**
   * Returns the instances that no executor has confirmed as running yet, each with the time since
   * which its executor may have been disconnected.
   */
  Map<Instance, Long> presumedSinceMs() {
    return Collections.unmodifiableMap(presumedMs);
  }

  private boolean isQuorate() {
    return states.current(Instance.EVERYTHING) == STOPPED;
  }

  /**
   * Marks an instance as unknown since the given time, or since its executor was last connected.
   */
  private void doubt(Instance instance, long fromMs) {
    states.doubt(instance, Math.min(fromMs, presumedMs.getOrDefault(instance, fromMs)));
    presumedMs.remove(instance);
  }

  /** Records that a node may have failed at any time since {@code fromMs}. */
  void lost(String node, long fromMs) {
    for (Instance instance : states.activeOn(node)) {
      if (states.current(instance) == RUNNING && isQuorate() && !presumedMs.containsKey(instance)) {
        interrupted.add(instance);
      }
      doubt(instance, fromMs);
    }
    doubtSourcesOfMigrationsTo(node);
    states.set(Instance.anyOn(node), fromMs, UNKNOWN);
    lostMs.putIfAbsent(node, fromMs);
    probing.remove(node);
  }

  /** A target that is out of contact may have taken over without reporting it. */
  private void doubtSourcesOfMigrationsTo(String target) {
    migrations.forEach(
        (source, migration) -> {
          if (target.equals(migration.target()) && states.sinceMs(source) < migration.sinceMs()) {
            doubt(source, migration.sinceMs());
          }
        });
  }

  /** Records that a node runs nothing. It may have been powered off since {@code fromMs}. */
  void down(String node, long fromMs, long atMs) {
    for (Instance instance : states.activeOn(node)) {
      doubt(instance, fromMs);
      states.set(instance, atMs, STOPPED);
    }
    states.set(Instance.anyOn(node), atMs, STOPPED);
    interrupted.removeIf(instance -> instance.node().equals(node));
    downMs.put(node, lostMs.getOrDefault(node, fromMs));
    lostMs.remove(node);
    probing.remove(node);
  }

  /** Records that a node has joined without an operation history, so that it will be probed. */
  void joined(String node, long fromMs) {
    lost(node, fromMs); // It may have restarted before its absence was noticed.
    lostMs.remove(node);
    downMs.remove(node);
    probing.add(node);
  }

  /** Records that the cluster is idle, so that all probes are complete. */
  void idle(long atMs) {
    probing.forEach(node -> states.set(Instance.anyOn(node), atMs, STOPPED));
    probing.clear();
    if (!isQuorate()) {
      return;
    }
    for (Instance instance : List.copyOf(presumedMs.keySet())) {
      if (lostMs.containsKey(instance.node())) {
        continue;
      }
      if (isConnected(instance.node())) {
        presumedMs.remove(instance);
      } else {
        doubt(instance, atMs); // The history is from before the connection was stopped.
      }
    }
  }

  private boolean isConnected(String executor) {
    return states.activeOn(null).stream().anyMatch(each -> each.resource().equals(executor));
  }

  /**
   * Applies the operation history of a connected node.
   *
   * @param fromMs the time since which the node's operations may have been missed
   */
  void restore(String node, Element nodeState, long fromMs, long atMs) {
    Set<Instance> absent = new HashSet<>(states.activeOn(node));
    for (Element history : StatusDocument.historiesOf(nodeState)) {
      if (!"stonith".equals(history.get("class"))) {
        absent.remove(Observation.serviceOf(history.id(), node));
        absent.remove(Observation.promotedOf(history.id(), node));
        restoreResource(node, history, fromMs, atMs);
      }
    }
    absent.forEach(instance -> states.set(instance, atMs, STOPPED));
    states.set(Instance.anyOn(node), atMs, UNKNOWN);
    interrupted.removeIf(instance -> instance.node().equals(node));
    lostMs.remove(node);
    downMs.remove(node);
    probing.add(node);
  }

  private void restoreResource(String node, Element history, long fromMs, long atMs) {
    Instance service = Observation.serviceOf(history.id(), node);
    Instance promoted = Observation.promotedOf(history.id(), node);
    Observation last = null;
    Element latest = null;
    boolean dated = false;
    boolean monitored = false;
    for (Element entry : chronological(history)) {
      // A pending promotion replaces the entry of the start that preceded it.
      boolean promoting = isPendingPromotion(entry) && (last == null || last.service() == RUNNING);
      Observation seen = promoting ? Observation.PROMOTING : Observation.of(entry);
      if (seen.service() == null) {
        continue;
      }
      monitored = isRecurring(entry);
      if (!(monitored && dated && seen.equals(last))) {
        last = seen;
        latest = entry;
        // An entry without a call ID has the time of the pending operation that replaced it.
        dated = HistoryWriter.callId(entry) >= 0;
      }
    }
    if (last == null) {
      return;
    }
    long changedMs = endOfSecondMs(seconds(latest));
    long runningMs = endOfSecondMs(RunningSince.of(latest));
    boolean running = last.service() == RUNNING;
    boolean uninterrupted = running && runningMs >= missingMs.getOrDefault(service, 0L);
    long sinceMs = uninterrupted ? runningMs : changedMs;
    restore(service, last.service(), sinceMs, fromMs, atMs);
    if (last.promoted() != UNKNOWN || states.current(promoted) != STOPPED) {
      boolean probed = Task.of(latest.get("operation", "")) == Task.MONITOR;
      restore(promoted, last.promoted(), probed ? sinceMs : changedMs, fromMs, atMs);
    }
    // The entry's own time is when a leader recorded it, which may be long after the operation.
    long lastSeenMs = Math.max(Math.min(runningMs, atMs), seenMs.getOrDefault(service, 0L));
    boolean unmonitored = running && !monitored;
    unmonitoredMs.compute(service, (key, before) -> unmonitored ? lastSeenMs : null);
  }

  /** Converts a time from the history, which has a resolution of one second. */
  private static long endOfSecondMs(long seconds) {
    return seconds * 1000 + 999;
  }

  /**
   * Sets a state from {@code recordedMs} onwards, but only for the periods in which the state is
   * unknown. That time is after {@code nowMs} if the clock of an earlier leader was ahead.
   */
  private void restore(Instance instance, State state, long recordedMs, long missedMs, long nowMs) {
    if (state == RUNNING && recordedMs < missingMs.getOrDefault(instance, 0L)) {
      return; // A later failure has been cleared from the history.
    }
    long sinceMs = Math.min(recordedMs, nowMs);
    long unknownMs = unknownSinceMs(instance, sinceMs, missedMs);
    if (states.current(instance) != state) {
      // If the history ends with an operation that was already seen, nothing has happened since.
      boolean seen = state == RUNNING && sinceMs < seenMs.getOrDefault(instance, 0L) + 1000;
      states.doubt(instance, missedMs);
      states.set(instance, seen ? unknownMs : Math.max(sinceMs, unknownMs), state);
    }
    if (state == RUNNING && executors.contains(instance.node())) {
      presumedMs.put(instance, unknownMs);
    }
  }

  /** Returns the earliest time at which a change that the history shows may have been missed. */
  private long unknownSinceMs(Instance instance, long changedMs, long missedMs) {
    if (states.current(instance) == UNKNOWN) {
      return states.sinceMs(instance);
    }
    // Another partition may have started the instance while its node was out of contact.
    Instance node = Instance.anyOn(instance.node());
    boolean startedUnseen =
        states.current(instance) == STOPPED
            && states.current(node) == UNKNOWN
            && changedMs > states.sinceMs(instance);
    return startedUnseen ? Math.min(missedMs, states.sinceMs(node)) : missedMs;
  }

  /** Returns the entries of a history in order, without recurring operations that are pending. */
  private static List<Element> chronological(Element history) {
    return history.children("lrm_rsc_op").stream()
        .filter(entry -> !(isRecurring(entry) && HistoryWriter.isPending(entry)))
        .sorted(
            Comparator.comparing(HistoryWriter::isPending).thenComparingLong(HistoryWriter::callId))
        .toList();
  }

  private static boolean isPendingPromotion(Element entry) {
    return HistoryWriter.isPending(entry) && Task.of(entry.get("operation", "")) == Task.PROMOTE;
  }

  private static boolean isRecurring(Element entry) {
    return !entry.get("interval", "0").equals("0");
  }

  private static long seconds(Element entry) {
    String text = entry.get("last-rc-change", "");
    return text.matches("\\d{1,12}") ? Long.parseLong(text) : 0;
  }

  /** Discards the results from before a time, except for instances that may still be running. */
  void forget(long beforeMs) {
    missingMs.values().removeIf(atMs -> atMs < beforeMs);
    migrations.keySet().removeIf(source -> states.current(source) != RUNNING);
    for (Map<Instance, Long> times : List.of(seenMs, unmonitoredMs)) {
      times
          .entrySet()
          .removeIf(seen -> seen.getValue() < beforeMs && states.current(seen.getKey()) == STOPPED);
    }
  }

  /** Returns whether the resource of an operation was last seen running on its node. */
  boolean isRunning(OperationRequest request) {
    return states.current(Observation.serviceOf(request.resource(), request.node())) == RUNNING;
  }

  /** Applies the result of an operation that ran during the given period. */
  void operation(OperationRequest request, Observation seen, long fromMs, long toMs) {
    Instance service = Observation.serviceOf(request.resource(), request.node());
    if (request.is(Task.MIGRATE_TO)) {
      migrations.put(service, new Migration(request.meta().get("migrate_target"), toMs));
    }
    if (seen.service() == null || "stonith".equals(request.agent().standard())) {
      return;
    }
    boolean connects = request.is(Task.START) && executors.contains(request.resource());
    if (connects && seen.service() == RUNNING && lostMs.remove(request.resource()) != null) {
      probing.add(request.resource());
      resumePresumed();
    }
    Instance promoted = Observation.promotedOf(request.resource(), request.node());
    // A monitor detects a change that happened at any time since its previous run. On its first
    // run, the change may date back to the previous operation.
    long changedMs = fromMs - request.intervalMs();
    if (request.is(Task.MONITOR)) {
      changedMs = Math.min(changedMs, unmonitoredMs.getOrDefault(service, changedMs));
    }
    boolean unmonitored = seen.service() == RUNNING && !request.recurring();
    unmonitoredMs.compute(service, (key, before) -> unmonitored ? toMs : null);
    switch (request.type()) {
      case START, MIGRATE_FROM -> states.set(service, fromMs, UNKNOWN);
      case PROMOTE -> states.set(promoted, fromMs, UNKNOWN);
      default -> {} // No other operation activates a service.
    }
    if (request.recurring() && seen.service() == RUNNING) {
      confirmPresumed(service);
    }
    apply(service, seen.service(), request.probes(), changedMs, toMs);
    if (seen.promoted() != UNKNOWN || states.current(promoted) != STOPPED) {
      apply(promoted, seen.promoted(), request.probes(), changedMs, toMs);
    }
    if (request.is(Task.MIGRATE_FROM)) {
      String source = request.meta().getOrDefault("migrate_source", "");
      Instance origin = Observation.serviceOf(request.resource(), source);
      states.doubt(origin, seen.service() == RUNNING ? toMs : fromMs);
    }
  }

  private void apply(Instance instance, State state, boolean probe, long changedMs, long toMs) {
    // Only this cluster starts services, so a service that runs both before and after a node loss
    // never stopped.
    boolean survived = interrupted.remove(instance) && probe && state == RUNNING;
    if (state == UNKNOWN) {
      doubt(instance, changedMs); // The leader may have given up on an executor.
    } else if (state == STOPPED) {
      states.doubt(instance, changedMs);
    } else if (probe && wasLastSeenStopped(instance)) {
      states.set(instance, missingMs.get(instance), UNKNOWN); // The cluster did not start it.
    }
    presumedMs.remove(instance);
    migrations.remove(instance);
    seenMs.compute(instance, (key, before) -> state == RUNNING ? toMs : null);
    missingMs.compute(instance, (key, before) -> state == RUNNING ? null : toMs);
    states.set(instance, survived ? states.sinceMs(instance) : toMs, state);
    if (!isQuorate()) {
      doubtIfOnExecutor(instance, toMs);
    }
    // A result can arrive after the loss of its node.
    Long failedMs = lostMs.getOrDefault(instance.node(), downMs.get(instance.node()));
    if (failedMs != null) {
      states.doubt(instance, failedMs);
    }
    if (downMs.containsKey(instance.node())) {
      states.set(
          instance, Math.max(toMs, states.sinceMs(Instance.anyOn(instance.node()))), STOPPED);
    }
  }

  /** Returns whether an operation found an instance stopped after its node had last joined. */
  private boolean wasLastSeenStopped(Instance instance) {
    long atMs = missingMs.getOrDefault(instance, Long.MIN_VALUE);
    return states.current(instance) == STOPPED
        && atMs >= states.sinceMs(instance)
        && !probing.contains(instance.node());
  }
}
