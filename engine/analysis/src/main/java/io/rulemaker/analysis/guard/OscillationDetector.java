package io.rulemaker.analysis.guard;

import io.rulemaker.analysis.simulate.Simulation;
import io.rulemaker.analysis.simulate.SimulationRequest;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.WorkingCopy;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.event.ClusterEvent;
import io.rulemaker.rules.fact.LastPromotion;
import io.rulemaker.rules.fact.LastStart;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.SchedulerSession;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.place.UserFacts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Detects custom policies that move services back and forth without any external event. It
 * simulates successive decisions on a copy of the cluster, with the clock stopped, until no service
 * moves. If an earlier placement recurs, and the policies see the same history as they did then,
 * the services would move forever.
 *
 * <p>A detector keeps its copy and its scheduler session, so that the next check of the same CIB
 * reads only what has changed. Not thread-safe.
 */
public final class OscillationDetector {
  /**
   * The maximum number of scheduler runs to simulate. A service that moves in at least half of
   * these runs counts as oscillating.
   */
  private static final int MAX_SCHEDULER_RUNS = 8;

  private static final List<Class<? extends Record>> HISTORY =
      Stream.concat(Stream.of(LastStart.class, LastPromotion.class), ClusterEvent.TYPES.stream())
          .toList();

  private final PolicySet policies;
  private final SchedulerSession session;
  private final WorkingCopy cib = new WorkingCopy();

  /**
   * What the rules see before a decision.
   *
   * @param placement the nodes of each service
   * @param history the matched facts that actions change, even if they restore a placement
   */
  private record State(Map<String, Set<String>> placement, Set<Object> history) {}

  /** Creates a detector for the decisions that are made with the given policies. */
  public OscillationDetector(PolicySet policies) {
    this.policies = policies;
    this.session = new SchedulerSession(new Scheduler(policies));
  }

  /**
   * Checks a decision before it is executed. The check is expensive only if custom policies are
   * active and a running service is about to move.
   *
   * @param snapshot the input of the decision; it is not modified
   * @throws PolicyFailure if the cluster would never converge; names the rule that moves a service
   */
  public void check(ClusterSnapshot snapshot, Decision decision) {
    Cluster cluster = decision.cluster();
    StopLimit.check(snapshot, decision);
    if (policies.user().isEmpty() || !moves(cluster)) {
      return;
    }
    List<State> states = states(snapshot, decision);
    Set<String> oscillating = findOscillating(states);
    if (oscillating.isEmpty() || oscillates(snapshot, PolicySet.builtIn())) {
      return; // The cluster converges, or custom policies are not the cause.
    }
    String moved = oscillating.iterator().next();
    Map<String, Set<String>> last = states.get(states.size() - 1).placement;
    Map<String, Set<String>> before = states.get(states.size() - 2).placement;

    String problem =
        ": %s would move back and forth between %s and %s at every decision"
                .formatted(moved, places(before.get(moved)), places(last.get(moved)))
            + "; base the rule on configuration or measurements, not on current placement";
    throw Blame.failure(cluster, oscillating, fewer -> oscillates(snapshot, fewer), problem);
  }

  /** Returns whether the cluster would also oscillate with other policies. */
  private static boolean oscillates(ClusterSnapshot snapshot, PolicySet policies) {
    OscillationDetector other = new OscillationDetector(policies);
    Decision decision = new Scheduler(policies).schedule(snapshot);
    return !other.findOscillating(other.states(snapshot, decision)).isEmpty();
  }

  /** Returns whether a healthy service on an available node is about to be moved or demoted. */
  private static boolean moves(Cluster cluster) {
    for (Primitive each : cluster.primitives()) {
      boolean healthy = !each.config.fenceDevice() && !each.seen.removed() && !each.hasFailed();
      boolean demoted = each.role() == Role.PROMOTED && each.nextRole() != Role.PROMOTED;
      for (Node node : each.seen.activeOn) {
        if (healthy && node.available() && (demoted || node != each.placement.assigned())) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Returns the state before the given decision, after it, and after each simulated one. Returns an
   * empty list if the cluster reaches a state with no pending actions.
   */
  private List<State> states(ClusterSnapshot snapshot, Decision first) {
    List<State> all = new ArrayList<>(List.of(state(first.cluster())));
    SimulationRequest request = new SimulationRequest(SimulationRequest.Stage.STATUS, null);
    Simulation simulation = new Simulation(session, request, List.of(), snapshot.now());
    try {
      Optional<Cluster> cluster = simulation.beginWith(cib.resetTo(snapshot.cib()), first);
      while (cluster.isPresent()) {
        all.add(state(cluster.get()));
        if (isConclusive(all)) {
          return all;
        }
        cluster = simulation.advance(cluster.get());
      }
      return List.of(); // The cluster converges.
    } catch (CibException e) {
      throw new IllegalStateException("Cannot reload a CIB that was already scheduled", e);
    }
  }

  /** Returns whether the last run moved nothing, revealed an oscillation, or reached the limit. */
  private boolean isConclusive(List<State> states) {
    int last = states.size() - 1;
    return last == MAX_SCHEDULER_RUNS
        || states.get(last).placement.equals(states.get(last - 1).placement)
        || !findOscillating(states).isEmpty();
  }

  private State state(Cluster cluster) {
    List<Class<? extends Record>> matched =
        policies.user().stream().flatMap(user -> HISTORY.stream().filter(user::match)).toList();
    Set<Object> history = new HashSet<>(matched.isEmpty() ? List.of() : UserFacts.of(cluster));
    history.removeIf(fact -> !matched.contains(fact.getClass()));
    return new State(placement(cluster), history);
  }

  private static Map<String, Set<String>> placement(Cluster cluster) {
    Map<String, Set<String>> placement = new TreeMap<>();
    for (Primitive primitive : cluster.primitives()) {
      if (!primitive.config.fenceDevice()) {
        String service = InstanceIds.stripInstanceNumber(primitive.id);
        String role = primitive.role() == Role.PROMOTED ? " (promoted)" : "";
        Set<String> nodes = placement.computeIfAbsent(service, name -> new TreeSet<>());
        // A recovery restarts the service on the same node, which must not count as returning to an
        // earlier placement.
        String state = role + (primitive.hasFailed() ? " (failed)" : "");
        primitive.seen.activeOn.forEach(node -> nodes.add(node.name + state));
      }
    }
    return placement;
  }

  /**
   * Returns the oscillating services. A service oscillates if its move in the final simulated run
   * restored an earlier state. A service also oscillates if it moved in at least half of {@link
   * #MAX_SCHEDULER_RUNS} runs.
   */
  private Set<String> findOscillating(List<State> states) {
    int last = states.size() - 1;
    if (last < 1) {
      return Set.of();
    }
    boolean recurs = states.subList(0, last - 1).contains(states.get(last));
    Set<String> oscillating = new TreeSet<>();
    for (String resource : states.get(last).placement.keySet()) {
      boolean moved = moved(states, resource, last);
      long moves = IntStream.rangeClosed(1, last).filter(i -> moved(states, resource, i)).count();
      if (recurs && moved || last == MAX_SCHEDULER_RUNS && moves >= MAX_SCHEDULER_RUNS / 2) {
        oscillating.add(resource);
      }
    }
    return oscillating;
  }

  private static boolean moved(List<State> states, String resource, int decision) {
    return !Objects.equals(
        states.get(decision).placement.get(resource),
        states.get(decision - 1).placement.get(resource));
  }

  private static String places(Set<String> nodes) {
    return nodes.isEmpty() ? "nowhere" : String.join(", ", nodes);
  }
}
