package io.rulemaker.analysis.explain;

import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.WaitReasons;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.fence.FenceDeviceCoverage;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.ResourceNames;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.transition.GraphAction;
import io.rulemaker.scheduler.transition.TransitionGraph;
import io.rulemaker.scheduler.transition.TransitionRun;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Calculates where resources run after a decision's transition. This may differ from their
 * placement: if no device can fence a node, the actions that wait for its fencing do not run.
 */
final class TransitionOutcome {
  private final Cluster cluster;
  private final WaitReasons waits;
  private final FenceDeviceCoverage coverage;
  private final Map<Primitive, Map<Node, Role>> places = new HashMap<>();
  private final Set<Action> executed = new HashSet<>();

  TransitionOutcome(Decision decision, Collection<String> fencingTargets) {
    this.waits = WaitReasons.of(decision, fencingTargets);
    this.cluster = decision.cluster();
    this.coverage = new FenceDeviceCoverage(cluster);
    cluster.primitives().forEach(primitive -> places.put(primitive, PlacementText.now(primitive)));
    TransitionRun.walk(
        withoutUnreachableFencing(decision.graph()),
        step -> {
          if (isScheduled(step)) {
            applyAction(action(step));
          }
          return true;
        });
  }

  /**
   * Returns the nodes where a resource runs after the transition, with its highest role on each.
   */
  Map<Node, Role> of(Resource resource) {
    return PlacementText.merged(resource, primitive -> places.getOrDefault(primitive, Map.of()));
  }

  WaitReasons waits() {
    return waits;
  }

  /** Counts the named primitives that end on their assigned node with at least a role. */
  long count(String name, Role role) {
    return ResourceNames.resolve(cluster, name).stream()
        .flatMap(each -> each.primitives().stream())
        .filter(each -> each.placement.assigned() != null)
        .filter(each -> !role.above(of(each).getOrDefault(each.placement.assigned(), Role.STOPPED)))
        .count();
  }

  /** Returns whether the transition executes an action. */
  boolean has(Action action) {
    return executed.contains(action);
  }

  /** Returns the executed actions of the given task for all primitives of a resource. */
  Stream<Action> executed(Resource resource, Task task) {
    return resource.primitives().stream()
        .flatMap(primitive -> primitive.plan.actionsCreatedFor(task).stream())
        .filter(this::has);
  }

  /** Returns the configuration change that would let a device fence a node. */
  String remedy(Node node) {
    return coverage.remedy(node);
  }

  /** Returns whether the transition fences a node. */
  boolean fences(Node node) {
    return executed.stream().anyMatch(action -> isFencing(action) && action.node() == node);
  }

  /** Returns whether an action is the fencing of a node that no device can fence. */
  boolean isUnreachableFencing(Action action) {
    return isFencing(action) && coverage.isUnfenceable(action.node());
  }

  static boolean isFencing(Action action) {
    return action.is(Task.STONITH)
        && action.node() != null
        && !"on".equals(action.meta.get("stonith_action"));
  }

  private TransitionGraph withoutUnreachableFencing(TransitionGraph graph) {
    if (cluster.actions.stream().noneMatch(this::isUnreachableFencing)) {
      return graph;
    }
    return new TransitionGraph(
        graph.options(),
        graph.synapses().stream()
            .filter(
                each -> !isScheduled(each.action()) || !isUnreachableFencing(action(each.action())))
            .toList());
  }

  /** Returns false for a pseudo-action that only orders others, and that the scheduler lacks. */
  private boolean isScheduled(GraphAction step) {
    return step.id() <= cluster.actions.size();
  }

  /** Looks up the action for a graph step. Action ids start at 1 and follow creation order. */
  private Action action(GraphAction step) {
    return cluster.actions.get(step.id() - 1);
  }

  private void applyAction(Action action) {
    executed.add(action);
    if (isFencing(action)) {
      places.values().forEach(nodes -> nodes.remove(action.node()));
    } else if (action.resource instanceof Primitive primitive && action.node() != null) {
      Map<Node, Role> nodes = places.get(primitive);
      switch (action.task()) {
        case START, MIGRATE_FROM ->
            nodes.put(action.node(), PlacementText.roleAfterStart(primitive));
        case STOP -> nodes.remove(action.node());
        case PROMOTE -> nodes.put(action.node(), Role.PROMOTED);
        case DEMOTE -> nodes.put(action.node(), Role.UNPROMOTED);
        default -> {} // Other tasks change neither node nor role.
      }
    }
  }
}
