package io.rulemaker.controller;

import static java.util.Objects.requireNonNullElse;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Options;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Makes a resource that uses capacity wait for what may still use that of its next node. */
record CapacityOrderings(GraphEditor graph, Cluster cluster, Deadlock deadlock) {
  void add() {
    if (cluster.options().placementStrategy == Options.Placement.DEFAULT) {
      return;
    }
    List<GraphAction> arrivals =
        graph.operations(
            each -> consumes(each) && (each.is(Task.START) || each.is(Task.MIGRATE_TO)));
    if (arrivals.isEmpty()) {
      return;
    }
    Set<Integer> later = graph.successorsOf(arrivals);
    Map<String, List<GraphAction>> probes =
        byNode(
            graph.operations(
                each -> each.isProbe() && consumes(each) && !later.contains(each.id())));
    Map<String, List<GraphAction>> stops = byNode(graph.operations(this::freesCapacityUnordered));
    byNode(arrivals)
        .forEach(
            (node, arriving) -> {
              awaitProbes(node, probes.getOrDefault(node, List.of()), arriving);
              awaitStops(node, stops.getOrDefault(node, List.of()), arriving);
            });
  }

  /** A probe may find a resource that the scheduler has not counted. */
  private void awaitProbes(String node, List<GraphAction> probes, List<GraphAction> arrivals) {
    if (!probes.isEmpty()) {
      GraphAction probed = graph.addBarrier("probed_" + node, probes);
      arrivals.forEach(arrival -> graph.require(probed, arrival));
    }
  }

  /** Only guests that swap their nodes overcommit them, because the alternative is a restart. */
  private void awaitStops(String node, List<GraphAction> stops, List<GraphAction> arrivals) {
    if (stops.isEmpty()
        || (stops.stream().noneMatch(stop -> resourceOf(stop).seen.removed())
            && hasRoomForAll(cluster.nodes.named(node), stops))) {
      return;
    }
    for (GraphAction arrival : arrivals) {
      graph.withoutSuccessorsOf(arrival, stops).forEach(stop -> graph.require(stop, arrival));
    }
  }

  /** Returns whether the capacity that the placement leaves over suffices for some more users. */
  private boolean hasRoomForAll(Node node, List<GraphAction> stops) {
    Map<String, Integer> needed = new HashMap<>();
    stops.forEach(
        stop ->
            resourceOf(stop)
                .config
                .utilization()
                .forEach((name, amount) -> needed.merge(name, amount, Integer::sum)));
    return needed.entrySet().stream()
        .allMatch(each -> each.getValue() <= node.remaining.getOrDefault(each.getKey(), 0));
  }

  /** The scheduler orders other stops first, but not those of deleted or migrating resources. */
  private boolean freesCapacityUnordered(GraphAction action) {
    return action.is(Task.STOP)
        && deadlock.executable().contains(action.id())
        && (resourceOf(action).seen.removed() || (consumes(action) && endsMigration(action)));
  }

  private boolean endsMigration(GraphAction stop) {
    return cluster.actions.get(stop.id() - 1).migratable()
        || resourceOf(stop).seen.danglingSources.contains(cluster.nodes.named(stop.node()));
  }

  private boolean consumes(GraphAction action) {
    return !resourceOf(action).config.utilization().isEmpty();
  }

  private Resource resourceOf(GraphAction action) {
    return cluster.actions.get(action.id() - 1).resource;
  }

  /** Groups actions by the node whose capacity they concern. */
  private static Map<String, List<GraphAction>> byNode(List<GraphAction> actions) {
    return actions.stream()
        .collect(
            Collectors.groupingBy(
                each -> requireNonNullElse(RunningAction.of(each).peer(), each.node()),
                TreeMap::new,
                Collectors.toList()));
  }
}
