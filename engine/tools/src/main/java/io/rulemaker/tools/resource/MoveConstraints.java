package io.rulemaker.tools.resource;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Dates;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The edits of a {@code configuration} that add and remove the constraints of moves and bans. */
record MoveConstraints(String resource) {
  private static final String LOCATION = "rsc_location";

  String banId(String node) {
    return "cli-ban-%s-on-%s".formatted(resource, node);
  }

  private String preferenceId() {
    return "cli-prefer-" + resource;
  }

  /** Returns an edit that bans a node until the given date, or permanently if it is null. */
  Consumer<Element> ban(String node, String role, String end) {
    String id = banId(node);
    return add(
        new Ids(id, id + "-rule", id + "-expr", id + "-lifetime"), "-INFINITY", node, role, end);
  }

  /** Returns an edit that prefers a node until the given date, or permanently if it is null. */
  Consumer<Element> prefer(String node, String role, String end) {
    Ids ids =
        new Ids(
            preferenceId(),
            "cli-prefer-rule-" + resource,
            "cli-prefer-expr-" + resource,
            "cli-prefer-lifetime-end-" + resource);
    return add(ids, "INFINITY", node, role, end);
  }

  private record Ids(String constraint, String rule, String node, String date) {}

  private Consumer<Element> add(Ids ids, String score, String node, String role, String end) {
    return configuration -> {
      Element location =
          Request.childWithId(
              configuration.getOrCreateChild("constraints"), LOCATION, ids.constraint);
      location.set("rsc", resource).set("role", role);
      if (end == null) {
        location.set("node", node).set("score", score);
        return;
      }
      Element rule =
          Request.childWithId(location, "rule", ids.rule)
              .set("score", score)
              .set("boolean-op", "and");
      Request.childWithId(rule, "expression", ids.node)
          .set("attribute", "#uname")
          .set("operation", "eq")
          .set("value", node)
          .set("type", "string");
      Request.childWithId(rule, "date_expression", ids.date).set("operation", "lt").set("end", end);
    };
  }

  Consumer<Element> removePreference() {
    return remove(location -> preferenceId().equals(location.id()));
  }

  /**
   * Returns the edits that remove the ban from a node and the preference for it or for any node.
   */
  List<Consumer<Element>> clear(String node, boolean anyPreference) {
    return List.of(
        remove(
            location ->
                banId(node).equals(location.id())
                    || (preferenceId().equals(location.id())
                        && (anyPreference || node.equals(location.get("node"))))),
        remove(location -> preferenceId().equals(location.id()) && namesNode(location, node)));
  }

  static Consumer<Element> remove(Predicate<Element> condition) {
    return configuration ->
        locations(configuration).stream().filter(condition).toList().forEach(Element::detach);
  }

  static List<Element> locations(Element configuration) {
    return configuration.childrenOf("constraints", LOCATION);
  }

  /** Returns whether a constraint names a node, directly or in a rule. */
  static boolean namesNode(Element location, String node) {
    return node.equals(location.get("node"))
        || location.descendants("expression").stream()
            .anyMatch(
                test -> "#uname".equals(test.get("attribute")) && node.equals(test.get("value")));
  }

  /** Returns whether a constraint belongs to a move or ban whose lifetime has ended. */
  static boolean isExpired(Element location, long now) {
    return location.id().startsWith("cli-")
        && location.descendants("date_expression").stream()
            .filter(date -> date.id().startsWith("cli-") && date.has("end"))
            .anyMatch(
                date ->
                    Dates.parse(date.get("end"), now, ZoneId.systemDefault()).orElse(now) < now);
  }
}
