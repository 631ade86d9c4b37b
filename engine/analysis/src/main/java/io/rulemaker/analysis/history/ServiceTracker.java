package io.rulemaker.analysis.history;

import static io.rulemaker.analysis.history.Observation.State.RUNNING;
import static io.rulemaker.analysis.history.Observation.State.STOPPED;
import static io.rulemaker.controller.report.Timeline.ONGOING;

import io.rulemaker.analysis.history.Observation.State;
import io.rulemaker.analysis.history.ServiceStates.Instance;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.controller.status.OperationHistory;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Holder;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Derives {@link ServiceStates} from operation results, operation histories and node failures. It
 * follows the leader's exclusion check: a service is down only while it has no possible holder.
 */
final class ServiceTracker {
  private final ServiceStates states;

  /** For each node that is not connected, what was last noticed about it. */
  private final Map<String, Absence> absences = new HashMap<>();

  /** The nodes that may be running anything, because they have not reported since a gap. */
  private final Set<String> unreported = new HashSet<>();

  /** The nodes whose state has been observed since the last gap. */
  private final Set<String> observed = new HashSet<>();

  /** The nodes without a vote. They report only to a leader that has quorum. */
  private final Set<String> executors = new HashSet<>();

  /** The instances on executors that are unknown only because the leader has no quorum. */
  private final Set<Instance> awaitingQuorum = new HashSet<>();

  /** When each node was first lost since the last gap. */
  private final Map<String, Long> firstLostMs = new HashMap<>();

  /** When the last gap in the recording ended. */
  private long gapEndMs;

  private List<Holder> doubtful = List.of();
  private boolean quorate = true;
  private boolean fencingEnabled = true;

  /** Whether a member can be fenced from its storage, and still have quorum by itself. */
  private boolean fencedUnknowingly;

  /** Why a node is not connected. */
  enum Cause {
    /** The node is unreachable. */
    LOST,
    /** The node has shut down gracefully. */
    LEFT,
    /** The node was fenced, and runs nothing. */
    FENCED
  }

  private record Absence(Cause cause, long contactMs, long noticedMs) {}

  ServiceTracker(ServiceStates states) {
    this.states = states;
  }

  void addExecutor(String node) {
    executors.add(node);
  }

  void configure(Cluster cluster) {
    cluster.nodes.stream().filter(node -> node.remote).forEach(node -> addExecutor(node.name));
    fencingEnabled = cluster.options().fencingEnabled;
    fencedUnknowingly =
        fencingEnabled
            && cluster.unfencingInUse()
            && cluster.nodes.stream().filter(node -> !node.remote).count() == 2
            && !cluster.options().texts.containsKey("witness");
  }

  /** Returns whether a lost member may have fenced the leader, and may be running any service. */
  private boolean hasRival() {
    return fencedUnknowingly
        && absences.entrySet().stream()
            .anyMatch(
                it -> it.getValue().cause() == Cause.LOST && !executors.contains(it.getKey()));
  }

  /**
   * Records that the cluster has not been observed between the given times.
   *
   * @param holders all possible holders at the end of the gap
   */
  void unobserved(long sinceMs, long untilMs, List<Holder> holders) {
    gapEndMs = untilMs;
    states.unobservedSince(sinceMs);
    states.activeOn(node -> true).forEach(each -> states.unknown(each, sinceMs, ONGOING));
    absences.clear();
    firstLostMs.clear();
    unreported.clear();
    observed.clear();
    awaitingQuorum.clear();
    for (Holder holder : holders) {
      if (holder.resource() == null) {
        unreported.add(holder.node());
      }
      if (holder.contact() == Holder.Contact.LOST) {
        absences.put(holder.node(), new Absence(Cause.LOST, sinceMs, untilMs));
        firstLostMs.put(holder.node(), untilMs);
      } else if (holder.contact() == Holder.Contact.LEFT) {
        absences.put(holder.node(), new Absence(Cause.LEFT, sinceMs, untilMs));
      }
    }
    holdersChanged(node -> !unreported.contains(node), holders, untilMs);
    holdersReported(holders, untilMs);
  }

  /**
   * Records the possible holders on some nodes.
   *
   * @param complete selects the nodes that hold nothing else
   */
  void holdersChanged(Predicate<String> complete, List<Holder> holders, long atMs) {
    Set<Instance> held = instancesOf(holders);
    held.forEach(states::held);
    states.activeOn(complete).stream()
        .filter(instance -> !held.contains(instance))
        .forEach(instance -> states.stopped(instance, atMs, atMs));
  }

  private static Set<Instance> instancesOf(List<Holder> holders) {
    Set<Instance> held = new LinkedHashSet<>();
    for (Holder holder : holders) {
      if (holder.resource() != null) {
        held.add(Observation.serviceOf(holder.resource(), holder.node()));
        if (holder.promoted()) {
          held.add(Observation.promotedOf(holder.resource(), holder.node()));
        }
      }
    }
    return held;
  }

  /** Interprets a result. An agent that cannot run shows nothing about a doubtful instance. */
  Observation observe(OperationRequest request, OperationResult result) {
    if (request.probes() && result.cannotRun()) {
      return doubtful.stream().anyMatch(holder -> holder.is(request.node(), request.resource()))
          ? Observation.UNKNOWN
          : Observation.STOPPED;
    }
    return Observation.of(request.type(), request.recurring(), result.status(), result.exitCode());
  }

  /** Records the reported holders. The nodes that have shut down hold nothing else. */
  void holdersReported(List<Holder> reported, long atMs) {
    doubtful = reported.stream().filter(each -> each.contact() == Holder.Contact.DOUBTFUL).toList();
    holdersChanged(
        node -> absences.containsKey(node) && absences.get(node).cause() == Cause.LEFT,
        reported.stream().filter(holder -> holder.contact() == Holder.Contact.LEFT).toList(),
        atMs);
  }

  /** Records whether the leader has quorum. If not, executors may follow another leader. */
  void quorum(long sinceMs, boolean now) {
    if (quorate && !now) {
      states.unobservedSince(sinceMs);
    }
    quorate = now;
    if (quorate) {
      awaitingQuorum.forEach(states::resume);
      awaitingQuorum.clear();
      return;
    }
    for (Instance instance : states.activeOn(executors::contains)) {
      if (states.isRunning(instance)) {
        states.unknown(instance, sinceMs, ONGOING);
        awaitingQuorum.add(instance);
      }
    }
  }

  /**
   * Records what remains unknown after a loss of nodes that leaves no quorum. Otherwise no
   * interruption would belong to that loss, and its incident would report no downtime.
   */
  void lostWithoutQuorum(List<String> lost, long atMs) {
    states
        .activeOn(node -> executors.contains(node) || absences.containsKey(node))
        .forEach(instance -> states.unobservable(instance, atMs));
    if (lost.stream().anyMatch(unreported::contains)) {
      states.unknownUnlessSeen(atMs);
    }
  }

  /** Records that a node is not connected. It was last heard from at {@code contactMs}. */
  void absent(String node, Cause cause, long contactMs, long atMs) {
    boolean hadRival = hasRival();
    absences.put(node, new Absence(cause, contactMs, atMs));
    if (hasRival() && !hadRival) {
      states.unobservedSince(contactMs);
    }
    awaitingQuorum.removeIf(instance -> instance.node().equals(node));
    if (cause != Cause.LEFT || !unreported.contains(node)) {
      observed.add(node);
    }
    if (cause == Cause.LOST) {
      firstLostMs.putIfAbsent(node, contactMs);
    } else {
      unreported.remove(node);
    }
    for (Instance instance : states.activeOn(node::equals)) {
      if (cause == Cause.FENCED) {
        states.stopped(instance, contactMs, atMs);
      } else {
        states.unknown(instance, contactMs, atMs);
      }
    }
  }

  /** Records that an executor is expected to report what it runs. */
  void awaited(String node) {
    absences.remove(node);
    unreported.add(node);
  }

  /** Records that a node has joined. It may have restarted before its absence was noticed. */
  void joined(String node, List<Holder> holders, long contactMs, long atMs) {
    List<Instance> held =
        instancesOf(holders).stream().filter(each -> each.node().equals(node)).toList();
    if (isAssumedDown(node)) {
      held.forEach(each -> retractAssumedOutage(each, atMs));
    } else if (gapEndMs > 0 && !observed.contains(node)) {
      // The cluster may have counted it as down without proof, as startup-fencing=false requests.
      held.forEach(each -> states.retractDownSince(each.service(), gapEndMs));
    }
    observed.add(node);
    absences.remove(node);
    unreported.remove(node);
    awaitingQuorum.removeIf(instance -> instance.node().equals(node));
    states.activeOn(node::equals).forEach(each -> states.unknown(each, contactMs, ONGOING));
  }

  /**
   * Applies the operation history of a connected node. A history has only the last operation of
   * each resource, so it cannot show that a service was down.
   */
  void restore(NodeState nodeState, long atMs) {
    observed.add(nodeState.name());
    for (OperationHistory history : nodeState.histories()) {
      if (!"stonith".equals(history.agent().agentClass())) {
        Observation.Recorded last = Observation.ofHistory(history);
        last.state()
            .forEach(
                history.resource(),
                nodeState.name(),
                (instance, state) -> restore(instance, state, last.sinceSeconds(), atMs));
      }
    }
  }

  private void restore(Instance instance, State state, long sinceSeconds, long atMs) {
    if (state == RUNNING) {
      // The history has whole seconds, and may have been dated by another clock.
      long sinceMs = Math.max(sinceSeconds * 1000 + 999, states.seenMs(instance));
      retractAssumedOutage(instance, Math.min(atMs, sinceMs));
      states.runningSince(instance, sinceSeconds, atMs);
    } else {
      states.unknown(instance, atMs, atMs);
    }
  }

  /**
   * Applies the result of an operation that ran during the given period.
   *
   * @param precedesLoss whether a node has been lost since the operation was decided
   */
  void operation(
      OperationRequest request, Observation seen, boolean precedesLoss, long fromMs, long toMs) {
    // A migration follows the start on its source, even if the clock of its target is behind.
    long lagMs =
        request.is(Task.MIGRATE_FROM) ? Math.max(0, states.seenMs(sourceOf(request)) - toMs) : 0;
    if (!"stonith".equals(request.agent().standard())) {
      serviceOperation(request, seen, precedesLoss, fromMs + lagMs, toMs + lagMs);
    }
  }

  /** Applies an action that its node has rejected. A pending start no longer holds its instance. */
  void rejected(OperationRequest request, long atMs) {
    Instance instance = Observation.serviceOf(request.resource(), request.node());
    if (request.is(Task.START) && !states.isRunning(instance)) {
      states.stopped(instance, atMs, atMs);
    }
  }

  private static Instance sourceOf(OperationRequest migration) {
    return Observation.serviceOf(
        migration.resource(), migration.meta().getOrDefault("migrate_source", ""));
  }

  private void serviceOperation(
      OperationRequest request, Observation seen, boolean precedesLoss, long fromMs, long toMs) {
    Instance service = Observation.serviceOf(request.resource(), request.node());
    Instance promoted = Observation.promotedOf(request.resource(), request.node());
    if (request.is(Task.START)) {
      starting(service, request.meta().get("clone_max"), precedesLoss, fromMs);
    } else if (request.is(Task.PROMOTE)) {
      starting(promoted, request.meta().get("promoted_max"), precedesLoss, fromMs);
    } else if (request.is(Task.MIGRATE_FROM)) {
      states.held(service);
      states.unknown(sourceOf(request), seen.service() == RUNNING ? toMs : fromMs, toMs);
    }
    seen.forEach(
        request.resource(),
        request.node(),
        (instance, state) -> apply(request, instance, state, fromMs, toMs));
    // A result can arrive after the loss of its node.
    Absence absence = absences.get(request.node());
    if (absence != null && fromMs <= absence.noticedMs()) {
      absent(request.node(), absence.cause(), absence.contactMs(), absence.noticedMs());
    }
    // If the operation ended during a gap, other instances may still have been running then.
    long knownMs = Math.max(toMs, gapEndMs);
    detectOutage(service.service(), knownMs);
    detectOutage(promoted.service(), knownMs);
  }

  /**
   * Records that the cluster activates an instance, which it does only if the instance is stopped.
   *
   * @param limit how many instances the exclusion check allows; null for one
   */
  private void starting(Instance instance, String limit, boolean precedesLoss, long atMs) {
    String service = instance.service();
    boolean exclusive = Integers.parse(limit, 1) <= 1;
    // Nothing is known about the other instances during a gap, or before a loss was noticed.
    if (atMs >= gapEndMs && (exclusive || !precedesLoss)) {
      states.stopped(instance, atMs, atMs); // The stop may be implied, as on a restarted guest.
      if (exclusive
          && states.activeOf(service).stream()
              .allMatch(it -> !states.isRunning(it) && it.resource().equals(instance.resource()))) {
        states.down(service, atMs);
      }
      detectOutage(service, atMs);
      states.downBefore(service, atMs);
    }
    states.held(instance);
  }

  private void apply(
      OperationRequest request, Instance instance, State state, long fromMs, long toMs) {
    if (awaitingQuorum.remove(instance)) {
      states.resume(instance);
    }
    if (state == RUNNING) {
      if (request.is(Task.MONITOR)) {
        retractAssumedOutage(instance, toMs);
      }
      states.running(instance, toMs, request.recurring());
    } else if (request.is(Task.MONITOR)) {
      states.monitorFailed(instance, fromMs - request.intervalMs(), toMs, request.recurring());
      boolean monitored =
          instance.equals(Observation.serviceOf(request.resource(), request.node()))
              || !request.isUnexpectedExitCode(ExitCode.PROMOTED);
      if (request.recurring() && monitored) {
        states.held(instance); // A late report is older than the holds that its node has reported.
      }
    } else {
      // A service keeps running on the source while it is being copied to the target.
      states.interrupted(instance, request.is(Task.MIGRATE_TO) ? toMs : fromMs, toMs);
    }
    if (state == STOPPED) {
      states.stopped(instance, toMs, toMs);
    }
  }

  /** Handles an instance that is running or held, although its node may have counted as down. */
  private void retractAssumedOutage(Instance instance, long atMs) {
    if (!fencingEnabled && states.isActive(instance) && !states.isRunning(instance)) {
      long lostMs = firstLostMs.getOrDefault(instance.node(), ONGOING);
      states.retractDown(
          instance.service(), atMs, downMs -> downMs >= lostMs || downMs <= gapEndMs);
    }
  }

  /** Records an outage of each service that has no possible holder. */
  void detectOutages(long atMs) {
    states.services().forEach(service -> detectOutage(service, atMs));
  }

  private void detectOutage(String service, long atMs) {
    // Without quorum, another partition may be running any service.
    if (quorate
        && !hasRival()
        && states.activeOf(service).stream().noneMatch(this::mayBeRunning)
        && unreported.stream().allMatch(this::isAssumedDown)) {
      if (absences.keySet().stream().noneMatch(this::isAssumedDown)) {
        states.down(service, atMs);
        states.verifyDown(service);
      } else {
        states.assumeDown(service, atMs);
      }
    }
  }

  private boolean mayBeRunning(Instance active) {
    return !isAssumedDown(active.node()) || states.isRunning(active);
  }

  /** Without fencing, the cluster itself treats a lost node as down. */
  private boolean isAssumedDown(String node) {
    Absence absence = absences.get(node);
    return !fencingEnabled && absence != null && absence.cause() == Cause.LOST;
  }
}
