package io.rulemaker.controller;

import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Tasks;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Adds the orderings that the scheduler's graph lacks, except those that would form a cycle. */
final class ExtraOrderings {
  private final GraphEditor graph;
  private final Cluster cluster;
  private final Deadlock deadlock;
  private final Map<String, List<GraphAction>> byPrimitive;

  ExtraOrderings(GraphEditor graph, Cluster cluster, Deadlock deadlock) {
    this.graph = graph;
    this.cluster = cluster;
    this.deadlock = deadlock;
    this.byPrimitive =
        graph.operations(any -> true).stream()
            .collect(Collectors.groupingBy(ExtraOrderings::primitiveOf));
  }

  void add() {
    List<GraphAction> promotions = graph.operations(action -> action.is(Task.PROMOTE));
    promotions.stream()
        .collect(Collectors.groupingBy(ExtraOrderings::primitiveOf))
        .forEach(this::releaseMonitors);
    promotions.forEach(this::orderPromotion);
    graph.operations(action -> action.is(Task.DELETE)).forEach(this::orderDeletion);
    orderDeletedResources();
    orderRestarts();
  }

  /** The monitors of the other instances need not wait for the notifications of a promotion. */
  private void releaseMonitors(String primitive, List<GraphAction> promotions) {
    Set<String> promoted = promotions.stream().map(GraphAction::node).collect(Collectors.toSet());
    List<GraphAction> monitors =
        firstMonitors(primitive).stream().filter(each -> !promoted.contains(each.node())).toList();
    Set<Integer> later = monitors.isEmpty() ? Set.of() : graph.successorsOf(promotions);
    for (GraphAction monitor : monitors) {
      graph.removeInputs(
          monitor, input -> Task.of(input.task()) == Task.NOTIFIED && later.contains(input.id()));
    }
  }

  /** Returns the first monitors of a primitive's instances. A demoted one has its score already. */
  private List<GraphAction> firstMonitors(String primitive) {
    Set<String> demoted =
        actionsOf(primitive).stream()
            .filter(each -> each.is(Task.DEMOTE))
            .map(GraphAction::node)
            .collect(Collectors.toSet());
    return actionsOf(primitive).stream()
        .filter(each -> each.is(Task.MONITOR) && !each.isProbe() && !demoted.contains(each.node()))
        .filter(each -> deadlock.executable().contains(each.id()))
        .toList();
  }

  /**
   * A promotion waits for the probes of its resource, which may find a promoted instance. It also
   * waits for the first monitors of the other instances, in which many agents set their promotion
   * score. A better score then aborts the transition.
   */
  private void orderPromotion(GraphAction promotion) {
    List<GraphAction> probes =
        actionsOf(primitiveOf(promotion)).stream().filter(GraphAction::isProbe).toList();
    List<GraphAction> monitors = firstMonitors(primitiveOf(promotion));
    graph.withoutSuccessorsOf(promotion, probes).forEach(probe -> graph.require(probe, promotion));
    graph
        .withoutSuccessorsOf(promotion, monitors)
        .forEach(monitor -> graph.advise(monitor, promotion));
  }

  /**
   * The deletion of a clone instance's history waits for its stop. Otherwise, if the stop does not
   * run, the instance is probed and deleted again in an endless loop.
   */
  private void orderDeletion(GraphAction deletion) {
    List<GraphAction> stops =
        actionsOf(primitiveOf(deletion)).stream()
            .filter(each -> each.is(Task.STOP) && each.node().equals(deletion.node()))
            .toList();
    graph.withoutSuccessorsOf(deletion, stops).forEach(stop -> graph.require(stop, deletion));
  }

  /** A dependent is not stopped for the start of a prerequisite that a probe may find running. */
  private void orderRestarts() {
    Set<Integer> stops =
        graph.operations(GraphAction::isProbe).isEmpty()
            ? Set.of()
            : ImpliedRestart.byPrerequisite(cluster).values().stream()
                .flatMap(List::stream)
                .map(ImpliedRestart::stop)
                .collect(Collectors.toSet());
    if (stops.isEmpty()) {
      return;
    }
    Dependencies dependencies = Dependencies.of(cluster);
    for (GraphAction stop :
        graph.operations(each -> stops.contains(each.id()) && !resourceOf(each).hasFailed())) {
      List<GraphAction> probes =
          Dependencies.closure(dependencies.prerequisites(), primitiveOf(stop)).stream()
              .sorted()
              .flatMap(id -> actionsOf(id).stream())
              .filter(each -> each.isProbe() && !resourceOf(each).seen.active())
              .toList();
      graph.withoutSuccessorsOf(stop, probes).forEach(probe -> graph.advise(probe, stop));
    }
  }

  /** A deleted resource stops before those on which it depended, although it has no constraints. */
  private void orderDeletedResources() {
    List<GraphAction> stops =
        cluster.actions.stream()
            .filter(
                each ->
                    each.is(Task.STOP)
                        && each.resource instanceof Primitive
                        && each.resource.seen.removed())
            .flatMap(each -> graph.find(each.id).stream()) // A fencing makes it a pseudo-action.
            .toList();
    if (stops.isEmpty()) {
      return;
    }
    Dependencies dependencies = Dependencies.of(cluster);
    Map<GraphAction, List<GraphAction>> awaited = new LinkedHashMap<>();
    for (GraphAction stop : stops) {
      Dependencies.closure(
              dependencies.prerequisites(), InstanceIds.stripInstanceNumber(resourceOf(stop).id))
          .stream()
          .sorted()
          .flatMap(id -> actionsOf(id).stream())
          .filter(each -> Tasks.deactivates(each.type()) || each.is(Task.MIGRATE_TO))
          .forEach(each -> awaited.computeIfAbsent(each, any -> new ArrayList<>()).add(stop));
    }
    awaited.forEach(
        (then, first) ->
            graph.withoutSuccessorsOf(then, first).forEach(stop -> graph.require(stop, then)));
  }

  private List<GraphAction> actionsOf(String primitive) {
    return byPrimitive.getOrDefault(primitive, List.of());
  }

  private Resource resourceOf(GraphAction action) {
    return cluster.actions.get(action.id() - 1).resource;
  }

  /** Returns the ID of an action's primitive, without the number of a unique clone instance. */
  private static String primitiveOf(GraphAction action) {
    return InstanceIds.stripInstanceNumber(action.primitive().id());
  }
}
