package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Resource;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds cycles of mandatory ordering constraints, in which no resource could ever start. Only start
 * and promote orderings are considered; symmetrical stop and demote orderings are converted to
 * their inverse.
 */
final class OrderCycles {
  /** The beginning or end of a resource's start or promotion. */
  private record Event(String resource, String action, boolean end) {}

  private record Edge(Event first, Event then) {}

  private final Cluster cluster;
  private final ResourceNames names;
  private final Cycles<Event> cycles = new Cycles<>();
  private final Map<Edge, Element> constraints = new LinkedHashMap<>();
  private final Set<Resource> drawn = new HashSet<>();

  OrderCycles(Cluster cluster, ResourceNames names) {
    this.cluster = cluster;
    this.names = names;
  }

  void check(Element section) {
    for (Element order : section.children("rsc_order")) {
      boolean symmetrical = !order.has("symmetrical") || Booleans.isTrue(order.get("symmetrical"));
      if (!mandatory(order) || !symmetrical) {
        continue;
      }
      if (order.child("resource_set") == null) {
        simple(order);
      } else {
        sets(order);
      }
    }
    for (List<Event> circle : cycles.find()) {
      report(new HashSet<>(circle));
    }
  }

  private boolean mandatory(Element order) {
    String kind = order.get("kind");
    if (kind != null) {
      return kind.equalsIgnoreCase("Mandatory");
    }
    String score = order.get("score");
    return score == null || cluster.options().score(score).orElse(0) != 0;
  }

  private void simple(Element order) {
    String firstAction = order.get("first-action", "start");
    String thenAction = order.get("then-action", firstAction);
    for (Resource first : names.resources(order.get("first"))) {
      for (Resource then : names.resources(order.get("then"))) {
        ordering(order, first, firstAction, then, thenAction);
      }
    }
  }

  private void sets(Element order) {
    Element previous = null;
    for (Element written : order.children("resource_set")) {
      Element set = cluster.document.resolve(written);
      if (set == null) {
        continue;
      }
      List<Resource> members = names.members(set);
      boolean sequential = !set.has("sequential") || Booleans.isTrue(set.get("sequential"));
      for (int i = 1; sequential && i < members.size(); i++) {
        String action = set.get("action", "start");
        ordering(order, members.get(i - 1), action, members.get(i), action);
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
    // An intermediate event keeps the number of edges linear in the sizes of the sets.
    Event between = new Event(order.id() + "/" + previous.id(), "", false);
    for (Resource first : firsts) {
      Event done = up(first, previous.get("action", "start"), true);
      if (done != null) {
        edge(order, done, between);
      }
    }
    for (Resource then : thens) {
      Event begins = up(then, set.get("action", "start"), false);
      if (begins != null) {
        edge(order, between, begins);
      }
    }
  }

  private void ordering(
      Element order, Resource first, String firstAction, Resource then, String thenAction) {
    if (isDown(firstAction) && isDown(thenAction)) {
      ordering(order, then, inverse(thenAction), first, inverse(firstAction));
      return;
    }
    Event done = up(first, firstAction, true);
    Event begins = up(then, thenAction, false);
    if (done != null && begins != null) {
      edge(order, done, begins);
    }
  }

  private void edge(Element order, Event first, Event then) {
    cycles.add(first, then);
    constraints.putIfAbsent(new Edge(first, then), order);
  }

  private static boolean isDown(String action) {
    return action.equals("stop") || action.equals("demote");
  }

  private static String inverse(String action) {
    return action.equals("stop") ? "start" : "promote";
  }

  /**
   * Returns the event for an action and adds the edges implied by the resource's structure. Returns
   * null for a stop or demote.
   */
  private Event up(Resource resource, String action, boolean end) {
    if (isDown(action)) {
      return null;
    }
    Resource top = resource;
    while (top.parent != null) {
      top = top.parent;
    }
    draw(top);
    return event(resource, action, end);
  }

  private static Event event(Resource resource, String action, boolean end) {
    return new Event(resource.id, action, end);
  }

  /**
   * Adds the structural edges: a group, clone or bundle is up once all its children are, and a
   * start precedes a promotion.
   */
  private void draw(Resource resource) {
    if (!drawn.add(resource)) {
      return;
    }
    cycles.add(event(resource, "start", true), event(resource, "promote", false));
    List<? extends Resource> parts =
        resource instanceof Clone clone ? clone.instances.subList(0, 1) : resource.children();
    boolean ordered = resource instanceof Group group && group.ordered;
    for (String action : List.of("start", "promote")) {
      cycles.add(event(resource, action, false), event(resource, action, true));
      Resource previous = null;
      for (Resource part : parts) {
        cycles.add(event(resource, action, false), event(part, action, false));
        cycles.add(event(part, action, true), event(resource, action, true));
        if (ordered && previous != null) {
          cycles.add(event(previous, action, true), event(part, action, false));
        }
        previous = part;
      }
    }
    parts.forEach(this::draw);
  }

  private void report(Set<Event> circle) {
    Set<String> ids = new LinkedHashSet<>();
    Set<String> resources = new LinkedHashSet<>();
    Element where = null;
    for (Map.Entry<Edge, Element> entry : constraints.entrySet()) {
      Edge edge = entry.getKey();
      if (circle.contains(edge.first()) && circle.contains(edge.then())) {
        where = where == null ? entry.getValue() : where;
        ids.add(entry.getValue().id());
        named(edge.first(), resources);
        named(edge.then(), resources);
      }
    }
    cluster.error(
        where,
        "mandatory orderings " + ids + " form a cycle: none of " + resources + " can start",
        "remove one of them or make it kind=Optional");
  }

  private static void named(Event event, Set<String> resources) {
    if (!event.action().isEmpty()) {
      resources.add(event.resource());
    }
  }
}
