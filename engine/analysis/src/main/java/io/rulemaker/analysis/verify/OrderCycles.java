package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Resource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds cycles of mandatory ordering constraints, in which no resource could ever start. Only
 * orderings of starts and promotions are considered. These include the reverse orderings implied by
 * symmetrical orderings of stops and demotions.
 */
final class OrderCycles {
  /** The beginning or end of a resource's start or promotion. */
  private record Event(String resource, String action, boolean end) {}

  private final Cluster cluster;
  private final Cycles<Event> cycles = new Cycles<>();

  private final Set<Resource> expanded = new HashSet<>();

  OrderCycles(Cluster cluster) {
    this.cluster = cluster;
  }

  void check() {
    for (Pair order : Pair.ordered(cluster)) {
      if (order.score() > 0 && !Booleans.isFalse(order.constraint().get("symmetrical"))) {
        add(order.constraint(), order.left(), order.leftRole(), order.right(), order.rightRole());
      }
    }
    cycles.find().forEach(this::report);
  }

  private void add(
      Element order, Resource first, String firstAction, Resource then, String thenAction) {
    if (isDown(firstAction) && isDown(thenAction)) {
      add(order, then, inverse(thenAction), first, inverse(firstAction));
    } else if (!isDown(firstAction) && !isDown(thenAction)) {
      addStructuralEdges(first.rootIncludingBundle());
      addStructuralEdges(then.rootIncludingBundle());
      cycles.add(
          new Event(first.id, firstAction, true), new Event(then.id, thenAction, false), order);
    }
  }

  private static boolean isDown(String action) {
    return action.equals("stop") || action.equals("demote");
  }

  private static String inverse(String action) {
    return action.equals("stop") ? "start" : "promote";
  }

  /**
   * Adds the edges implied by a resource's structure: a group, clone or bundle finishes starting
   * only after all its children have started, and a start precedes a promotion.
   */
  private void addStructuralEdges(Resource resource) {
    if (!expanded.add(resource)) {
      return;
    }
    cycles.add(new Event(resource.id, "start", true), new Event(resource.id, "promote", false));
    List<? extends Resource> parts =
        resource instanceof Clone clone ? clone.instances.subList(0, 1) : resource.children();
    for (String action : List.of("start", "promote")) {
      Event begin = new Event(resource.id, action, false);
      Event end = new Event(resource.id, action, true);
      cycles.add(begin, end);
      for (int i = 0; i < parts.size(); i++) {
        Event partBegin = new Event(parts.get(i).id, action, false);
        cycles.add(begin, partBegin);
        cycles.add(new Event(parts.get(i).id, action, true), end);
        if (i > 0 && resource instanceof Group group && startsAfterPrevious(group, i)) {
          cycles.add(new Event(parts.get(i - 1).id, action, true), partBegin);
        }
      }
    }
    parts.forEach(this::addStructuralEdges);
  }

  private static boolean startsAfterPrevious(Group group, int index) {
    return group.orders(index).stream()
        .anyMatch(order -> !order.reversed() && order.then() == Task.START);
  }

  private void report(Set<Event> cycle) {
    Map<Cycles.Edge<Event>, Element> constraints = cycles.constraintsWithin(cycle);
    List<String> ids = constraints.values().stream().map(Element::id).distinct().toList();
    List<String> resources =
        constraints.keySet().stream()
            .flatMap(edge -> Stream.of(edge.from(), edge.to()))
            .map(Event::resource)
            .distinct()
            .toList();
    cluster.error(
        Code.CYCLE,
        constraints.values().stream().findFirst().orElse(null),
        "mandatory orderings " + ids + " form a cycle: none of " + resources + " can start",
        "remove one of them or make it kind=Optional");
  }
}
