package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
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
  private final ResourceNames names;
  private final Cycles<Event> cycles = new Cycles<>();

  private final Set<Resource> expanded = new HashSet<>();

  OrderCycles(Cluster cluster, ResourceNames names) {
    this.cluster = cluster;
    this.names = names;
  }

  void check(Element section) {
    for (Element order : section.children("rsc_order")) {
      boolean symmetrical = !order.has("symmetrical") || Booleans.isTrue(order.get("symmetrical"));
      if (!isMandatory(cluster, order) || !symmetrical) {
        continue;
      }
      if (order.child("resource_set") == null) {
        addSimple(order);
      } else {
        addSets(order);
      }
    }
    cycles.find().forEach(this::report);
  }

  /** Returns whether an ordering is mandatory, based on its kind or, if it has none, its score. */
  static boolean isMandatory(Cluster cluster, Element order) {
    String kind = order.get("kind");
    if (kind != null) {
      return kind.equalsIgnoreCase("Mandatory");
    }
    String score = order.get("score");
    return score == null || cluster.options().score(score).orElse(0) != 0;
  }

  private void addSimple(Element order) {
    String firstAction = order.get("first-action", "start");
    String thenAction = order.get("then-action", firstAction);
    for (Resource first : names.resources(order.get("first"))) {
      for (Resource then : names.resources(order.get("then"))) {
        addOrdering(order, first, firstAction, then, thenAction);
      }
    }
  }

  private void addSets(Element order) {
    Element previous = null;
    for (Element set : names.sets(order)) {
      List<Resource> members = names.members(set);
      boolean sequential = !set.has("sequential") || Booleans.isTrue(set.get("sequential"));
      for (int i = 1; sequential && i < members.size(); i++) {
        String action = set.get("action", "start");
        addOrdering(order, members.get(i - 1), action, members.get(i), action);
      }
      if (previous != null && !Booleans.isFalse(previous.get("require-all"))) {
        addAdjacentSetEdges(order, previous, set);
      }
      previous = set;
    }
  }

  private void addAdjacentSetEdges(Element order, Element previous, Element set) {
    List<Resource> firsts = names.members(previous);
    if (Booleans.isTrue(previous.get("sequential")) && !firsts.isEmpty()) {
      firsts = firsts.subList(firsts.size() - 1, firsts.size());
    }
    List<Resource> thens = names.members(set);
    if (Booleans.isTrue(set.get("sequential")) && !thens.isEmpty()) {
      thens = thens.subList(0, 1);
    }
    // Connect the sets through one extra event, so that sets of m and n members need m + n edges
    // rather than m * n.
    Event between = new Event(order.id() + "/" + previous.id(), "", false);
    for (Resource first : firsts) {
      addEdge(order, event(first, previous.get("action", "start"), true), between);
    }
    for (Resource then : thens) {
      addEdge(order, between, event(then, set.get("action", "start"), false));
    }
  }

  private void addOrdering(
      Element order, Resource first, String firstAction, Resource then, String thenAction) {
    if (isDown(firstAction) && isDown(thenAction)) {
      addOrdering(order, then, inverse(thenAction), first, inverse(firstAction));
      return;
    }
    addEdge(order, event(first, firstAction, true), event(then, thenAction, false));
  }

  private void addEdge(Element order, Event first, Event then) {
    if (first != null && then != null) {
      cycles.add(first, then, order);
    }
  }

  private static boolean isDown(String action) {
    return action.equals("stop") || action.equals("demote");
  }

  private static String inverse(String action) {
    return action.equals("stop") ? "start" : "promote";
  }

  /**
   * Creates the graph vertex for the beginning or end of an action, and adds the edges implied by
   * the resource's structure. Returns null for a stop or demote.
   */
  private Event event(Resource resource, String action, boolean end) {
    if (isDown(action)) {
      return null;
    }
    addStructuralEdges(resource.rootIncludingBundle());
    return new Event(resource.id, action, end);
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
            .filter(event -> !event.action().isEmpty())
            .map(Event::resource)
            .distinct()
            .toList();
    cluster.error(
        constraints.values().stream().findFirst().orElse(null),
        "mandatory orderings " + ids + " form a cycle: none of " + resources + " can start",
        "remove one of them or make it kind=Optional");
  }
}
