package io.rulemaker.controller;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeScores;
import io.rulemaker.scheduler.model.Options;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.request.Actions;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the resources that would take the capacity of a running resource, and then not start. If
 * one depends on the resource that it displaces, both would stop and start without end.
 */
final class WastedCapacity {
  private static final String SOURCE = "wasted capacity";

  private WastedCapacity() {}

  /** The assignment of a primitive to a node. */
  record Assignment(String resource, String node) {}

  /** Returns the assignments that displace a resource in vain. */
  static List<Assignment> in(Cluster cluster) {
    if (cluster.options().placementStrategy == Options.Placement.DEFAULT) {
      return List.of();
    }
    Set<Node> contested =
        cluster.primitives().stream()
            .filter(each -> each.isManaged() && !each.config.disabled() && !each.seen.removed())
            .filter(each -> each.placement.initiallyAssigned() == null)
            .flatMap(each -> each.seen.activeOn.stream().filter(node -> exceeds(each, node)))
            .collect(Collectors.toSet());
    return cluster.primitives().stream()
        .filter(each -> contested.contains(each.placement.initiallyAssigned()))
        .filter(each -> !each.config.utilization().isEmpty() && cannotArrive(each))
        .map(each -> new Assignment(each.id, each.placement.initiallyAssigned().name))
        .toList();
  }

  /** Rules out some assignments. Call between observing a cluster and deciding. */
  static void ban(Cluster cluster, Set<Assignment> assignments) {
    for (Assignment each : assignments) {
      NodeScores.ban(
          cluster, cluster.resource(each.resource), cluster.nodes.named(each.node), SOURCE);
    }
  }

  private static boolean exceeds(Primitive resource, Node node) {
    return resource.config.utilization().entrySet().stream()
        .anyMatch(need -> need.getValue() > node.remaining.getOrDefault(need.getKey(), 0));
  }

  private static boolean cannotArrive(Primitive resource) {
    return !resource.seen.activeOn.contains(resource.placement.initiallyAssigned())
        && Actions.withTask(resource, Task.START, null).stream().noneMatch(Action::runnable);
  }
}
