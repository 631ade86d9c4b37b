package io.rulemaker.harness.sim;

import io.rulemaker.analysis.survive.ServiceLocations;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.simulator.ActualState;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Records what actually runs in a simulated cluster, independently of what the cluster reports. */
final class ServiceTruth implements Watcher {
  /** The real state of an instance. */
  enum State {
    DOWN,
    /** An agent is changing the state, or the service has failed and no monitor has run since. */
    EITHER,
    UP
  }

  /**
   * A node service that takes no step for this long, or for the loss detection time, was paused.
   */
  private static final long PAUSE_MS = 2_000;

  /** The operations whose success tells the cluster that a resource is active. */
  private static final Set<Task> REPORTS_ACTIVE =
      Set.of(Task.MONITOR, Task.START, Task.PROMOTE, Task.DEMOTE, Task.MIGRATE_FROM);

  private final VirtualCluster cluster;

  /** The states over time, by service and node. */
  private final Map<String, Map<String, NavigableMap<Long, State>>> history = new TreeMap<>();

  /** The number of running agents that change the state, by service and node. */
  private final Map<List<String>, Integer> changing = new HashMap<>();

  private final Map<String, Long> lastStepMs = new HashMap<>();
  private final Map<String, Long> resumedMs = new HashMap<>();
  private final Map<String, Long> poweredOffMs = new HashMap<>();

  /** When the last probe ended, by resource and node; {@code Long.MAX_VALUE} while it runs. */
  private final Map<List<String>, Long> probeEndMs = new HashMap<>();

  /** The instances with a monitor that was canceled since the last agent call. */
  private final Set<List<String>> canceled = new HashSet<>();

  /** The ID of the instance that was started last, by resource and node. */
  private final Map<List<String>, String> startedInstances = new HashMap<>();

  /** The nodes that have shut down gracefully, and have neither been probed nor fenced since. */
  private final Set<String> departed = new HashSet<>();

  /**
   * For each clone, the nodes that started it and have had no stop, probe or fencing to show that
   * it ended.
   */
  private final Map<String, Set<String>> unreleased = new HashMap<>();

  /** For each resource, the times at which an instance started while another was unreleased. */
  private final Map<String, Set<Long>> overlappingStartsMs = new HashMap<>();

  /** The term of the last start that a node accepted, by resource and node. */
  private final Map<List<String>, Long> acceptedStartTerms = new HashMap<>();

  /** For each resource, the term of the start that began at each time. */
  private final Map<String, Map<Long, Long>> startTerms = new HashMap<>();

  private long lossDetectionAtPowerOffMs;

  ServiceTruth(VirtualCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public void called(String node, OperationRequest request) {
    detectSilentFailures(node);
    canceled.remove(List.of(name(request), node));
    if (request.probes()) {
      probeEndMs.put(List.of(name(request), node), Long.MAX_VALUE);
    }
    for (String service : changedBy(request)) {
      changing.merge(List.of(service, node), 1, Integer::sum);
      if (request.type().isActivating() || state(service, node) != State.DOWN) {
        set(service, node, State.EITHER);
      }
    }
    if (request.is(Task.START)) {
      startedInstances.put(List.of(name(request), node), request.resource());
      recordCloneStart(node, request);
      startTerms
          .computeIfAbsent(name(request), key -> new HashMap<>())
          .put(cluster.time().nowMs(), acceptedStartTerms.get(List.of(name(request), node)));
    }
    if (request.is(Task.MIGRATE_FROM)) {
      set(name(request), request.meta().get("migrate_source"), State.EITHER);
      recordOverlappingStart(request); // Like Dummy, the agent starts a service that was down.
    }
  }

  @Override
  public void wanted(String node, MemberOutput output) {
    if (output instanceof MemberOutput.Perform perform
        && perform.action().request().is(Task.START)) {
      acceptedStartTerms.put(
          List.of(name(perform.action().request()), node), perform.action().term());
    }
  }

  /** Returns the term of the leader whose start ended an outage; empty if no start ended it. */
  Optional<Long> recoveryTerm(String service, Period outage) {
    return Optional.ofNullable(startTerms.getOrDefault(service, Map.of()).get(outage.toMs()));
  }

  private void recordCloneStart(String node, OperationRequest request) {
    Set<String> nodes = unreleased.computeIfAbsent(name(request), key -> new HashSet<>());
    nodes.add(node);
    if ((nodes.size() > 1 || precedesFencing(request))
        && Integers.parse(request.meta().get("clone_max"), 1) > 1) {
      recordOverlappingStart(request);
    }
  }

  private void recordOverlappingStart(OperationRequest request) {
    overlappingStartsMs
        .computeIfAbsent(name(request), key -> new HashSet<>())
        .add(cluster.time().nowMs());
  }

  /** Returns whether a start does not wait for a lost node, whose instances are then unknown. */
  private boolean precedesFencing(OperationRequest start) {
    SimulatedMachine leader = cluster.leader();
    return leader != null
        && RunQueries.requires(leader.service(), start, "quorum", "nothing")
        && cluster.all().stream().anyMatch(each -> !leader.service().sees(each.name()));
  }

  /**
   * Returns whether an outage ended before a stop, probe or fencing had confirmed it: the service
   * recovered by itself, was migrated, or another instance of its clone was started.
   */
  boolean wasUnverifiable(String service, Period outage) {
    return totalMs(service, null, State.UP, outage.toMs(), outage.toMs() + 1) > 0
        || overlappingStartsMs.getOrDefault(service, Set.of()).contains(outage.toMs());
  }

  @Override
  public void ended(String node, OperationRequest request, OperationResult result) {
    if ((request.is(Task.STOP) && result.exitCode() == ExitCode.OK)
        || (request.probes() && result.exitCode() == ExitCode.NOT_RUNNING)) {
      unreleased.computeIfAbsent(name(request), key -> new HashSet<>()).remove(node);
    }
    if (request.probes()) {
      probeEndMs.put(List.of(name(request), node), cluster.time().nowMs());
    }
    changedBy(request).forEach(service -> changing.merge(List.of(service, node), -1, Integer::sum));
    // A silent failure is not detected by a notification, by an operation that began before the
    // failure, or by a monitor whose result is ignored because it was canceled.
    boolean passed =
        request.recurring()
            ? !request.isUnexpectedExitCode(ExitCode.withoutDegradation(result.exitCode()))
            : REPORTS_ACTIVE.contains(request.type())
                && isActive(result)
                && !isUp(name(request), node);
    boolean ignored = request.recurring() && canceled.contains(List.of(name(request), node));
    String started =
        startedInstances.getOrDefault(List.of(name(request), node), request.resource());
    boolean undetected =
        request.is(Task.NOTIFY)
            || (request.probes() && !started.equals(request.resource()))
            || ((passed || ignored) && state(name(request), node) == State.EITHER);
    if (!"stonith".equals(request.agent().standard()) && !undetected) {
      sample(name(request), node);
    }
    if (request.is(Task.MIGRATE_FROM)) {
      sample(name(request), request.meta().get("migrate_source"));
    }
  }

  private static List<String> changedBy(OperationRequest request) {
    String promoted = ServiceLocations.promoted(name(request));
    return switch ("stonith".equals(request.agent().standard()) ? Task.OTHER : request.type()) {
      case START, MIGRATE_FROM -> List.of(name(request));
      case STOP -> List.of(name(request), promoted);
      case PROMOTE, DEMOTE -> List.of(promoted);
      default -> List.of();
    };
  }

  private static boolean isActive(OperationResult result) {
    return ExitCode.isHealthy(result.exitCode());
  }

  /** Returns the service of a request. The instances of a globally unique clone are one service. */
  private static String name(OperationRequest request) {
    return InstanceIds.stripInstanceNumber(request.resource());
  }

  private boolean isUp(String resource, String node) {
    ActualState actual = cluster.actualState();
    return actual.servicesOn(node).stream()
        .filter(instance -> ActualState.isInstanceOfResource(resource, instance))
        .anyMatch(instance -> actual.service(node, instance).healthy());
  }

  private void sample(String resource, String node) {
    boolean up = isUp(resource, node);
    boolean promoted = up && cluster.actualState().promotedNodesOf(resource).contains(node);
    sample(resource, node, up);
    sample(ServiceLocations.promoted(resource), node, promoted);
  }

  private void sample(String service, String node, boolean up) {
    if (changing.getOrDefault(List.of(service, node), 0) == 0) {
      State down = cannotReport(node) ? State.EITHER : State.DOWN;
      // A paused or stalled node service dates a result when it resumes.
      boolean paused =
          cluster.all().stream()
              .anyMatch(
                  each -> each.name().equals(node) && each.serves() && isHalted(each.service()));
      State running = cluster.actualState().canWrite(node) && !paused ? State.UP : State.EITHER;
      set(service, node, up ? running : down);
    }
  }

  private static boolean isHalted(SimulatedService service) {
    return !service.responds() || service.isStalled();
  }

  /**
   * Returns whether a node is an executor that can send but not receive, or whose messages are
   * held. It reports nothing, yet the simulated network keeps it in the members' views.
   */
  boolean cannotReport(String node) {
    return cluster.executors().stream().anyMatch(each -> each.name().equals(node))
        && (cluster.network().delivery().isSuspended(node)
            || cluster.machines().stream().anyMatch(member -> canOnlySend(node, member.name())));
  }

  /** Records a live migration that the target has not confirmed yet. */
  void serviceMoved(String instance, String source, String target) {
    String resource = InstanceIds.stripInstanceNumber(instance);
    set(resource, source, State.EITHER);
    set(resource, target, State.EITHER);
  }

  /** Records that a service has failed silently. */
  void serviceFailed(String node, String instance) {
    String resource = InstanceIds.stripInstanceNumber(instance);
    for (String service : List.of(resource, ServiceLocations.promoted(resource))) {
      if (state(service, node) == State.UP) {
        set(service, node, State.EITHER);
      }
    }
  }

  @Override
  public void poweredOff(String node) {
    poweredOffMs.put(node, cluster.time().nowMs());
    lossDetectionAtPowerOffMs = cluster.lossDetectionMs();
    changing.keySet().removeIf(key -> key.get(1).equals(node));
    probeEndMs.keySet().removeIf(key -> key.get(1).equals(node));
    for (String service : services()) {
      // Nothing monitors a node that has left, so what it left running fails silently.
      boolean silent = departed.contains(node) && state(service, node) != State.DOWN;
      set(service, node, silent ? State.EITHER : State.DOWN);
    }
  }

  @Override
  public void sent(SimulatedService service, Message message) {
    if (message instanceof MemberMessage.LeaveRequest) {
      departed.add(service.node());
    }
  }

  @Override
  public void left(String node, MemberOutput.Leave leave) {
    if (leave.clean()) {
      departed.add(node);
    }
  }

  @Override
  public void fenced(String node) {
    unreleased.values().forEach(nodes -> nodes.remove(node));
    if (!cluster.actualState().canWrite(node)) {
      // Without its storage, a service is useless even though its process is running.
      cluster.actualState().servicesOn(node).forEach(instance -> serviceFailed(node, instance));
    }
    detectSilentFailures(node);
  }

  /** The cluster learns of a confirmation only when the command reaches a leader. */
  @Override
  public void confirming(String node) {}

  /** Ends the time in which the cluster cannot know what a node that has left is running. */
  private void detectSilentFailures(String node) {
    if (departed.remove(node) && cluster.actualState().servicesOn(node).isEmpty()) {
      services().forEach(service -> set(service, node, State.DOWN));
    }
  }

  private void set(String service, String node, State state) {
    if (state(service, node) != state) {
      history
          .computeIfAbsent(service, key -> new TreeMap<>())
          .computeIfAbsent(node, key -> new TreeMap<>())
          .put(cluster.time().nowMs(), state);
    }
  }

  private State state(String service, String node) {
    return at(history.getOrDefault(service, Map.of()).get(node), Long.MAX_VALUE);
  }

  private static State at(NavigableMap<Long, State> states, long atMs) {
    Map.Entry<Long, State> change = states == null ? null : states.floorEntry(atMs);
    return change == null ? State.DOWN : change.getValue();
  }

  /** Returns the loss detection time that applied to the last power loss, in ms. */
  long lossDetectionAtPowerOffMs() {
    return lossDetectionAtPowerOffMs;
  }

  /** Returns when a node last lost power; 0 if it never did. */
  long poweredOffMs(String node) {
    return poweredOffMs.getOrDefault(node, 0L);
  }

  /** Returns whether a probe of a resource was running on a node at or after a time. */
  boolean wasProbing(String resource, String node, long sinceMs) {
    return probeEndMs.getOrDefault(List.of(resource, node), Long.MIN_VALUE) >= sinceMs;
  }

  @Override
  public void stepped(String node, MemberInput input) {
    if (input instanceof MemberInput.LocalEvent local
        && local.event() instanceof Event.OperationFinished end
        && end.request().is(Task.CANCEL)) {
      canceled.add(List.of(name(end.request()), node));
    }
    if (input instanceof MemberInput.ResourcesInherited inherited) {
      // A stop confirms nothing if the service crashed before it received the result.
      inherited
          .started()
          .forEach(
              held ->
                  unreleased
                      .computeIfAbsent(name(held.origin()), key -> new HashSet<>())
                      .add(node));
    }
    if (RunQueries.commandIn(input) instanceof Command.ConfirmDown confirmation
        && cluster.machine(node).service().leads()) {
      fenced(confirmation.node());
    }
    long nowMs = cluster.time().nowMs();
    Long beforeMs = lastStepMs.put(node, nowMs);
    if (beforeMs == null || nowMs - beforeMs > Math.min(PAUSE_MS, cluster.lossDetectionMs())) {
      resumedMs.put(node, nowMs);
    }
  }

  /** Returns when the service on a node last started or resumed after a pause. */
  long resumedMs(String node) {
    return resumedMs.getOrDefault(node, 0L);
  }

  Set<String> services() {
    return history.keySet();
  }

  /** A period during which the state does not change. */
  record Period(State state, long fromMs, long toMs) {
    long ms() {
      return toMs - fromMs;
    }
  }

  /**
   * Returns the states of a service within a period.
   *
   * @param node the node, or null for the best state on any node
   */
  List<Period> periods(String service, String node, long fromMs, long toMs) {
    List<NavigableMap<Long, State>> instances = new ArrayList<>();
    TreeSet<Long> times = new TreeSet<>(Set.of(fromMs));
    history
        .getOrDefault(service, Map.of())
        .forEach(
            (name, states) -> {
              if (fromMs < toMs && (node == null || node.equals(name))) {
                instances.add(states);
                times.addAll(states.subMap(fromMs, toMs).keySet());
              }
            });
    List<Period> periods = new ArrayList<>();
    for (long atMs : times) {
      State best =
          instances.stream().map(each -> at(each, atMs)).max(State::compareTo).orElse(State.DOWN);
      Period last = periods.isEmpty() ? null : periods.get(periods.size() - 1);
      if (last == null || last.state() != best) {
        if (last != null) {
          periods.set(periods.size() - 1, new Period(last.state(), last.fromMs(), atMs));
        }
        periods.add(new Period(best, atMs, Math.max(atMs, toMs)));
      }
    }
    return periods;
  }

  /** Returns how long a service was in a state within a period; see {@link #periods}. */
  long totalMs(String service, String node, State state, long fromMs, long toMs) {
    return periods(service, node, fromMs, toMs).stream()
        .filter(period -> period.state() == state)
        .mapToLong(Period::ms)
        .sum();
  }

  /** Returns whether a machine can send messages to another one, but receives none from it. */
  private boolean canOnlySend(String from, String to) {
    return !cluster.network().isCut(from, to) && cluster.network().isCut(to, from);
  }
}
