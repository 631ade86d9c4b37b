package io.rulemaker.analysis.survive;

import io.rulemaker.analysis.simulate.Simulation;
import io.rulemaker.analysis.simulate.SimulationListener;
import io.rulemaker.analysis.simulate.SimulationRequest;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Score;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.SchedulerSession;
import io.rulemaker.scheduler.fence.FenceDeviceCoverage;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.request.Unfencing;
import io.rulemaker.scheduler.transition.ActionHead;
import io.rulemaker.scheduler.transition.GraphAction;
import io.rulemaker.scheduler.transition.TransitionGraph;
import io.rulemaker.scheduler.transition.TransitionGraph.Synapse;
import io.rulemaker.scheduler.transition.TransitionRun;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Simulates a cluster after a failure, scheduling and executing transitions until it converges. The
 * critical path of each transition determines the elapsed time.
 */
final class FailureSimulation implements SimulationListener {
  /** The maximum number of transitions to simulate while waiting for the cluster to converge. */
  private static final int MAX_TRANSITIONS = 32;

  private static final double HANDOVER_SECONDS = 1.1;

  private final long now;
  private final EstimatedDurations durations;

  // The times at which each service stopped, recovered and stopped again, in seconds since the
  // failure.
  private final Map<String, Double> stopped = new HashMap<>();
  private final Map<String, Double> recovered = new HashMap<>();
  private final Map<String, Double> stoppedAgain = new HashMap<>();

  /** The downtime of each service after its first recovery, in seconds. */
  private final Map<String, Double> additionalDowntime = new HashMap<>();

  private final Set<String> stoppedOn = new HashSet<>();
  private final Map<String, Double> fenced = new HashMap<>();
  private final Set<String> unfenceable = new TreeSet<>();
  private FailureCase failure = FailureCase.NOTHING;

  /** The failing operations of the current run, such as {@code web_start_0@n1=1}. */
  private List<String> failing = new ArrayList<>();

  private final Consumer<Decision> listener;

  /** Whether the last decision contains a fencing or unfencing that cannot succeed. */
  private boolean retriesFencing;

  private final AgentAttributes agentAttributes = new AgentAttributes();

  /** Tests whether the cluster has quorum without some nodes. */
  private Predicate<Set<String>> isQuorateWithout = lost -> true;

  /** The fencing in the latest decision that ends the quorum, if there is one. */
  private Optional<GraphAction> lastFencing = Optional.empty();

  private boolean fencingEndedQuorum;
  private Element cib;
  private double clock;
  private StatusDocument status;

  /** The part of the latest decision that can be executed. */
  private TransitionGraph executable;

  FailureSimulation(long now, EstimatedDurations durations) {
    this(now, durations, decision -> {});
  }

  /** Creates a simulation that passes each decision to a listener before executing it. */
  FailureSimulation(long now, EstimatedDurations durations, Consumer<Decision> listener) {
    this.listener = listener;
    this.now = now;
    this.durations = durations;
  }

  /** Lets the cluster lose quorum when too many nodes have been fenced, and returns this. */
  FailureSimulation countingVotes(SurvivingVotes votes) {
    isQuorateWithout = votes::isQuorate;
    return this;
  }

  /**
   * Simulates a failure. The simulated clock continues from the previous call, if any.
   *
   * @param cib the CIB, which is modified in place
   * @param observed the cluster as observed from that CIB
   * @return the nodes of each service afterwards; see {@link ServiceLocations}
   */
  Map<String, Set<String>> run(
      SchedulerSession session, Element cib, Cluster observed, FailureCase failure) {
    clock += failure.nodes().isEmpty() ? 0 : durations.detectionSeconds();
    SimulationRequest request = new SimulationRequest(SimulationRequest.Stage.STATUS, null);
    failure.effect().apply(cib, request);
    this.failure = failure;
    this.cib = cib;
    this.status = new StatusDocument(cib);
    this.failing = request.failingOperations();
    Simulation simulation = new Simulation(session, request, List.of(this), now).asLeader();
    Optional<Cluster> cluster = Optional.of(simulation.begin(cib, observed));
    Map<String, Set<String>> services = Map.of();
    for (int i = 0; i <= MAX_TRANSITIONS && cluster.isPresent(); i++) {
      Map<String, Set<String>> previous = services;
      services = ServiceLocations.of(cluster.get());
      if (retriesFencing && i > 1 && services.equals(previous)) {
        break; // The cluster would retry the fencing forever.
      }
      cluster = simulation.advance(cluster.get());
      if (cluster.isPresent()
          && executable.actions().stream().allMatch(FailureSimulation::isInert)) {
        // Only a guest that went down with its host can have changed.
        return ServiceLocations.of(cluster.get());
      }
    }
    return services;
  }

  /** A simulated cancellation stays in the history, so every later decision would repeat it. */
  private static boolean isInert(GraphAction action) {
    return action.isPseudo() || action.is(Task.CANCEL);
  }

  /** When an action begins and ends, in seconds since the failure. */
  private record Span(double begin, double end) {}

  @Override
  public void decided(Decision decision) {
    listener.accept(decision);
    TransitionGraph possible = withoutImpossibleFencing(decision);
    Map<Integer, Span> spans = schedule(possible, decision.cluster().dc());
    lastFencing = fencingThatEndsQuorum(possible, spans, decision.cluster());
    executable = untilFailure(possible, spans);
    TransitionRun.walk(
        executable,
        action -> {
          Span span = spans.get(action.id());
          clock = Math.max(clock, span.end());
          boolean succeeds = !fails(action);
          // The service is down whether or not its stop or demotion succeeded.
          if (succeeds || action.is(Task.STOP) || action.is(Task.DEMOTE)) {
            record(action, span.begin(), span.end(), decision.cluster());
          }
          if (succeeds && action.isResourceOperation() && action.primitive() != null) {
            agentAttributes.apply(action, decision.cluster(), status);
            if (action.is(Task.STOP)) {
              failing.remove(ServiceFailures.failingDemotion(service(action), action.node()));
            }
          }
          if (isLastFencing(action)) {
            fencingEndedQuorum = true;
            cib.set("have-quorum", "0");
          }
          return succeeds;
        });
  }

  /** Returns the first fencing after which too few votes remain. A fenced node stays down. */
  private Optional<GraphAction> fencingThatEndsQuorum(
      TransitionGraph graph, Map<Integer, Span> spans, Cluster cluster) {
    List<GraphAction> fencings =
        graph.actions().stream()
            .filter(action -> action.isFencing() && spans.containsKey(action.id()))
            .filter(action -> !"on".equals(action.meta().get("stonith_action")))
            .sorted(Comparator.comparingDouble(action -> spans.get(action.id()).end()))
            .toList();
    Set<String> lost = FailureCase.union(failure.nodes(), fenced.keySet());
    for (GraphAction fencing : fencings) {
      if (cluster.quorate && lost.add(fencing.node()) && !isQuorateWithout.test(lost)) {
        return Optional.of(fencing);
      }
    }
    return Optional.empty();
  }

  private boolean isLastFencing(GraphAction action) {
    return lastFencing.isPresent() && lastFencing.get().id() == action.id();
  }

  /** Returns when each action would run if none failed, by action ID. */
  private Map<Integer, Span> schedule(TransitionGraph graph, Node leader) {
    Map<Integer, List<ActionHead>> inputs = new HashMap<>();
    graph.synapses().forEach(synapse -> inputs.put(synapse.action().id(), synapse.inputs()));
    Map<Integer, Span> spans = new HashMap<>();
    TransitionRun.walk(
        graph,
        action -> {
          double begin =
              inputs.get(action.id()).stream()
                  .mapToDouble(input -> spans.get(input.id()).end())
                  .reduce(clock, Math::max);
          double end = begin + durations.of(action, failure) + handoverSeconds(action, leader);
          spans.put(action.id(), new Span(begin, end));
          return true;
        });
    return spans;
  }

  /** Returns how long a live leader takes to hand over before an action fences it. */
  private double handoverSeconds(GraphAction action, Node leader) {
    boolean fencesLeader =
        action.isFencing()
            && !"on".equals(action.meta().get("stonith_action"))
            && leader != null
            && leader.name.equals(action.node())
            && !failure.nodes().contains(action.node());
    return fencesLeader ? HANDOVER_SECONDS : 0;
  }

  @Override
  public TransitionGraph executable(Decision decision, TransitionGraph graph) {
    return executable;
  }

  /**
   * Keeps the actions that begin before the first failure, or the loss of quorum, aborts the
   * transition. A real cluster runs them in parallel with the failing action. The simulation is
   * sequential, so they get the priority that survives an abort.
   */
  private TransitionGraph untilFailure(TransitionGraph graph, Map<Integer, Span> spans) {
    Optional<Span> first =
        graph.actions().stream()
            .filter(
                action ->
                    (fails(action) || isLastFencing(action)) && spans.containsKey(action.id()))
            .map(action -> spans.get(action.id()))
            .min(Comparator.comparingDouble(Span::end));
    if (first.isEmpty()) {
      return graph;
    }
    List<Synapse> started = new ArrayList<>();
    for (Synapse synapse : graph.synapses()) {
      Span span = spans.get(synapse.action().id());
      if (synapse.action().isPseudo() || synapse.priority() >= Score.INFINITY) {
        started.add(synapse);
      } else if (span != null && (span.equals(first.get()) || span.begin() < first.get().end())) {
        started.add(new Synapse(Score.INFINITY, synapse.action(), synapse.inputs()));
      }
    }
    return new TransitionGraph(graph.options(), started);
  }

  /**
   * Removes the fencing actions that cannot succeed, so that the actions that wait for them never
   * run. An unfencing that has failed is assumed to fail again.
   */
  private TransitionGraph withoutImpossibleFencing(Decision decision) {
    TransitionGraph graph = decision.graph();
    FenceDeviceCoverage coverage = failure.remainingCoverage(decision.cluster());
    List<Synapse> possible = new ArrayList<>();
    for (Synapse synapse : graph.synapses()) {
      GraphAction action = synapse.action();
      Node target = action.isFencing() ? decision.cluster().nodes.named(action.node()) : null;
      boolean unfences = "on".equals(action.meta().get("stonith_action"));
      if (target != null && !unfences && coverage.isUnfenceable(target)) {
        unfenceable.add(action.node());
      } else if (target == null || !unfences || !Unfencing.hasFailed(target)) {
        possible.add(synapse);
      }
    }
    retriesFencing = possible.size() < graph.synapses().size();
    return retriesFencing ? new TransitionGraph(graph.options(), possible) : graph;
  }

  private boolean fails(GraphAction action) {
    if (failing.isEmpty() || !action.isResourceOperation() || action.primitive() == null) {
      return false;
    }
    String operation = service(action) + "_" + action.task() + "_0@" + action.node() + "=";
    return failing.stream().anyMatch(each -> each.startsWith(operation));
  }

  private static String service(GraphAction action) {
    return InstanceIds.stripInstanceNumber(action.primitive().id());
  }

  private void record(GraphAction action, double begin, double end, Cluster cluster) {
    if (action.is(Task.STONITH)) {
      Node node = cluster.nodes.named(action.node());
      if ("on".equals(action.meta().get("stonith_action"))) {
        // Without this record, every later decision would unfence the node and restart its
        // resources.
        status.nodeState(action.node()).setAttribute(Unfencing.ATTRIBUTE, Long.toString(now));
      } else if (node != null) {
        // Fencing a guest is only a pseudo-action: the guest went down with its host.
        fenced.merge(node.name, action.isPseudo() ? 0 : begin, Math::min);
      }
    } else if (action.isResourceOperation() && action.primitive() != null) {
      String name = service(action);

      switch (action.type()) {
        case STOP -> stops(name, action.node(), begin);
        case DEMOTE -> stops(ServiceLocations.promoted(name), action.node(), begin);
        case START -> starts(name, end);
        case PROMOTE -> starts(ServiceLocations.promoted(name), end);
        default -> {} // Other tasks interrupt no service.
      }
    }
  }

  private void stops(String service, String node, double begin) {
    (recovered.containsKey(service) ? stoppedAgain : stopped).merge(service, begin, Math::min);
    stoppedOn.add(service + "@" + node);
  }

  private void starts(String service, double end) {
    Double again = stoppedAgain.remove(service);
    if (again != null) {
      additionalDowntime.merge(service, end - again, Double::sum);
    } else {
      recovered.merge(service, end, Math::min);
    }
  }

  /** Records that a node is fenced, and advances the simulated clock by the fencing duration. */
  void fence(String node) {
    fenced.merge(node, clock, Math::min);
    clock += durations.fencingSeconds();
  }

  /** Returns whether enough votes remain without the nodes that have been fenced. */
  boolean isQuorate() {
    return isQuorateWithout.test(fenced.keySet());
  }

  /** Returns the nodes whose fencing was requested, even if it cannot succeed. */
  Set<String> fenced() {
    return FailureCase.union(fenced.keySet(), unfenceable);
  }

  /** Returns whether the cluster lost quorum because it fenced a member that was still up. */
  boolean fencingEndedQuorum() {
    return fencingEndedQuorum;
  }

  /** Returns whether the failure has had an effect that can reach any resource. */
  boolean hasClusterWideEffect() {
    return fencingEndedQuorum || agentAttributes.mayAffectOtherResources();
  }

  /** Returns the nodes that had to be fenced but that no device can fence. */
  Set<String> unfenceable() {
    return unfenceable;
  }

  /** Returns whether a service was stopped on a node, or the node was fenced. */
  boolean wasStoppedOn(String service, String node) {
    return stoppedOn.contains(service + "@" + node) || fenced.containsKey(node);
  }

  /**
   * Returns the downtime of a service in seconds.
   *
   * @param before the nodes on which it was running
   * @param lost whether it was down from the moment of the failure
   */
  double downtimeSeconds(String service, Set<String> before, boolean lost) {
    double from = lost ? 0 : stopped.getOrDefault(service, clock);
    for (String node : before) {
      from = Math.min(from, fenced.getOrDefault(node, clock));
    }
    return Math.max(0, recovered.getOrDefault(service, clock) - from)
        + additionalDowntime.getOrDefault(service, 0.0);
  }
}
