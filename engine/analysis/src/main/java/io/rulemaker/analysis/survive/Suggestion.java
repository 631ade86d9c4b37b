package io.rulemaker.analysis.survive;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.fence.DeviceResources;
import io.rulemaker.scheduler.fence.FenceDeviceCoverage;
import io.rulemaker.scheduler.fence.FencingLevel;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds commands that let a resource run, or be promoted, where it otherwise would not. The
 * commands are simulated one after the other, and are suggested only if they reach that goal
 * safely.
 */
public final class Suggestion {
  /** Limits on the search. The number of simulated transitions grows quadratically with them. */
  private static final int MAX_STEPS = 12;

  private static final int MAX_MOVES = 4;

  private final Element cib;
  private final long now;
  private final PolicySet policies;
  private final Cluster cluster;
  private final Resource resource;
  private final Node node;
  private final Outcome unchanged;
  private final Set<String> goal = new TreeSet<>();

  /** The arguments of the {@code rulemaker} commands to run, in order. */
  public record Commands(List<String> lines, boolean clearFailures) {}

  /** The state in which a simulated cluster converges. */
  private record Outcome(Cluster cluster, Map<String, Set<String>> services, List<String> fenced) {
    Set<String> nodesOf(String service) {
      return services.getOrDefault(service, Set.of());
    }
  }

  private Suggestion(Cluster cluster, Resource resource, Node node) {
    this.cib = cluster.cib;
    this.now = cluster.now;
    this.policies = cluster.policies;
    this.cluster = cluster;
    this.resource = resource;
    this.node = node;
    this.unchanged = simulate(List.of()).orElseThrow();
    resource.primitives().stream()
        .filter(ServiceLocations::isService)
        .forEach(primitive -> goal.add(InstanceIds.stripInstanceNumber(primitive.id)));
    if (resource.top().config.promotable() && isReached(unchanged)) {
      List<String> promoted = goal.stream().map(ServiceLocations::promoted).toList();
      goal.clear();
      goal.addAll(promoted);
    }
  }

  /**
   * Returns no commands if the goal is reached anyway, or if no safe commands were found.
   *
   * @param cluster a cluster whose status has been read
   * @param node where the resource should run or, if it already runs there unpromoted, be promoted;
   *     null for any node
   */
  public static Commands find(Cluster cluster, Resource resource, Node node) {
    List<Step> steps = new Suggestion(cluster, resource, node).find();
    return new Commands(
        steps.stream().map(Step::command).toList(),
        steps.stream().anyMatch(step -> step.event() instanceof Event.HistoryCleared));
  }

  private List<Step> find() {
    if (isReached(unchanged)) {
      return List.of();
    }
    List<Node> nodes = node == null ? cluster.nodes.stream().toList() : List.of(node);
    CandidateSteps candidates = new CandidateSteps(cluster, resource, nodes);
    List<Step> constraints = candidates.constraintSteps();
    List<Step> states = candidates.stateSteps();
    List<List<Step>> moves = new ArrayList<>(List.of(List.of()));
    candidates.moves().stream().limit(MAX_MOVES).forEach(move -> moves.add(List.of(move)));
    for (List<Step> move : moves) {
      // Moving first avoids starting the resource on another node, but the move is rejected if the
      // resource is already on the target.
      Optional<List<Step>> found =
          Stream.of(List.of(constraints, move, states), List.of(constraints, states, move))
              .map(parts -> parts.stream().flatMap(List::stream).toList())
              .distinct()
              .filter(steps -> !steps.isEmpty() && steps.size() <= MAX_STEPS && works(steps))
              .findFirst();
      if (found.isPresent()) {
        return withoutNeedlessSteps(found.get());
      }
    }
    return List.of();
  }

  private List<Step> withoutNeedlessSteps(List<Step> steps) {
    List<Step> needed = steps;
    for (Step step : steps) {
      List<Step> fewer = needed.stream().filter(other -> !other.equals(step)).toList();
      if (!fewer.isEmpty() && works(fewer)) {
        needed = fewer;
      }
    }
    return needed;
  }

  private boolean works(List<Step> steps) {
    return simulate(steps)
        .filter(this::isReached)
        .filter(this::startsMissingInstances)
        .filter(this::isSafe)
        .isPresent();
  }

  /** Returns the outcome of the steps; empty if one of them would be rejected. */
  private Optional<Outcome> simulate(List<Step> steps) {
    ChangeSimulation simulation = new ChangeSimulation(cib, now, policies, RuntimeFacts.UNKNOWN);
    simulation.submit(new Event.PoliciesChanged(), policies); // Complete the pending actions.
    try {
      for (Step step : steps) {
        if (step.isRejected().test(observe(simulation))) {
          return Optional.empty();
        }
        step.apply(simulation, policies);
      }
    } catch (EditException e) {
      return Optional.empty();
    }
    Cluster after = observe(simulation);
    return Optional.of(new Outcome(after, ServiceLocations.of(after), simulation.fenced()));
  }

  private Cluster observe(ChangeSimulation simulation) {
    return new Scheduler(policies).observe(new ClusterSnapshot(simulation.cib(), now));
  }

  private boolean isReached(Outcome outcome) {
    return goal.stream()
        .map(outcome::nodesOf)
        .allMatch(nodes -> node == null ? !nodes.isEmpty() : nodes.contains(node.name));
  }

  /**
   * Returns whether each goal service that had a stopped instance runs on more nodes. Moving an
   * active instance would leave the cause in place.
   */
  private boolean startsMissingInstances(Outcome outcome) {
    return unchanged.cluster().primitives().stream()
        .filter(instance -> !instance.seen.active() && !instance.seen.removed())
        .map(instance -> InstanceIds.stripInstanceNumber(instance.id))
        .filter(goal::contains)
        .allMatch(name -> outcome.nodesOf(name).size() > unchanged.nodesOf(name).size());
  }

  /**
   * Returns whether an outcome is safe: no additional node is fenced, fencing works as before, no
   * service is lost, no disk is newly mounted twice, and no instance is promoted against its
   * agent's promotion score.
   */
  private boolean isSafe(Outcome outcome) {
    return unchanged.fenced().containsAll(outcome.fenced())
        && fencing(outcome.cluster()).equals(fencing(unchanged.cluster()))
        && outcome.services().keySet().containsAll(unchanged.services().keySet())
        && SharedDisks.of(cluster).stream()
            .allMatch(disk -> mounts(outcome, disk) <= Math.max(1, mounts(unchanged, disk)))
        && outcome.cluster().primitives().stream()
            .filter(instance -> instance.role() == Role.PROMOTED)
            .allMatch(this::isFitForPromotion);
  }

  /** Describes how each node is fenced, which can depend on node attributes. */
  private static List<List<Object>> fencing(Cluster cluster) {
    FenceDeviceCoverage coverage = new FenceDeviceCoverage(cluster);
    return cluster.nodes.stream()
        .filter(each -> !each.isGuest())
        .map(
            each ->
                List.<Object>of(
                    coverage.levels(each).stream().map(FencingLevel::devices).toList(),
                    coverage.firstUsableDevices(each).stream().map(DeviceResources::id).toList()))
        .toList();
  }

  private static long mounts(Outcome outcome, List<String> disk) {
    return disk.stream().flatMap(name -> outcome.nodesOf(name).stream()).distinct().count();
  }

  /** A location constraint can outweigh a missing or negative promotion score. */
  private boolean isFitForPromotion(Primitive instance) {
    String name = InstanceIds.stripInstanceNumber(instance.id);
    Node place = instance.seen.activeOn.get(0);
    String score = place.attribute("master-" + instance.historyId());
    return unchanged.nodesOf(ServiceLocations.promoted(name)).contains(place.name)
        || cluster.options().score(score).orElse(-1) >= 0;
  }
}
