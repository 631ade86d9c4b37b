package io.rulemaker.analysis.guard;

import io.rulemaker.analysis.simulate.Simulation;
import io.rulemaker.analysis.simulate.SimulationRequest;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.WorkingCopy;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.TimeDependence;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.SchedulerSession;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Detects custom policies that move services back and forth without any external event. It
 * simulates successive decisions on a copy of the cluster, with the clock stopped, until no service
 * moves. If an earlier placement recurs, the services would move forever.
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

  private final PolicySet policies;
  private final SchedulerSession session;
  private final WorkingCopy cib = new WorkingCopy();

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
    List<Map<String, Set<String>>> placements = placements(snapshot, decision);
    Set<String> oscillating = findOscillating(placements);
    if (oscillating.isEmpty() || oscillates(snapshot, PolicySet.builtIn())) {
      return; // The cluster converges, or custom policies are not the cause.
    }
    String moved = oscillating.iterator().next();
    Map<String, Set<String>> last = placements.get(placements.size() - 1);
    Map<String, Set<String>> before = placements.get(placements.size() - 2);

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
    return !other.findOscillating(other.placements(snapshot, decision)).isEmpty();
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
   * Returns the placement of all services before the given decision, after it, and after each
   * simulated one. Returns an empty list if the cluster reaches a state with no pending actions.
   */
  private List<Map<String, Set<String>>> placements(ClusterSnapshot snapshot, Decision first) {
    List<Map<String, Set<String>>> all = new ArrayList<>(List.of(placement(first.cluster())));
    SimulationRequest request = new SimulationRequest(SimulationRequest.Stage.STATUS, null);
    Simulation simulation = new Simulation(session, request, List.of(), snapshot.now());
    try {
      Optional<Cluster> cluster = simulation.beginWith(cib.resetTo(snapshot.cib()), first);
      while (cluster.isPresent()) {
        all.add(placement(cluster.get()));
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
  private boolean isConclusive(List<Map<String, Set<String>>> placements) {
    int last = placements.size() - 1;
    return last == MAX_SCHEDULER_RUNS
        || placements.get(last).equals(placements.get(last - 1))
        || !findOscillating(placements).isEmpty();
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
   * restored an earlier placement. This test is skipped if policies match past events, because such
   * policies may decide differently the second time. A service also oscillates if it moved in at
   * least half of {@link #MAX_SCHEDULER_RUNS} runs.
   */
  private Set<String> findOscillating(List<Map<String, Set<String>>> placements) {
    int last = placements.size() - 1;
    if (last < 1) {
      return Set.of();
    }
    boolean recurs =
        TimeDependence.of(policies).eventTypes().isEmpty()
            && placements.subList(0, last - 1).contains(placements.get(last));
    Set<String> oscillating = new TreeSet<>();
    for (String resource : placements.get(last).keySet()) {
      boolean moved = moved(placements, resource, last);
      long moves =
          IntStream.rangeClosed(1, last).filter(i -> moved(placements, resource, i)).count();
      if (recurs && moved || last == MAX_SCHEDULER_RUNS && moves >= MAX_SCHEDULER_RUNS / 2) {
        oscillating.add(resource);
      }
    }
    return oscillating;
  }

  private static boolean moved(
      List<Map<String, Set<String>>> placements, String resource, int decision) {
    return !Objects.equals(
        placements.get(decision).get(resource), placements.get(decision - 1).get(resource));
  }

  private static String places(Set<String> nodes) {
    return nodes.isEmpty() ? "nowhere" : String.join(", ", nodes);
  }
}
