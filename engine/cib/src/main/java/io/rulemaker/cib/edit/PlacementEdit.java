package io.rulemaker.cib.edit;

import io.rulemaker.cib.Element;
import java.util.List;
import java.util.function.Predicate;

/**
 * Writes moves and bans as location constraints, using the conventional IDs that all tools share
 * (L-39).
 */
record PlacementEdit(Element configuration) {

  /** Moves a resource to a node. Replaces any earlier move, and lifts a ban from that node. */
  void move(String resource, MoveTarget target) {
    String prefer = "cli-prefer-" + resource;
    String ban = banId(resource, target.node());
    deleteWhere(constraint -> prefer.equals(constraint.id()) || ban.equals(constraint.id()));
    Ids ids =
        new Ids(
            prefer,
            "cli-prefer-rule-" + resource,
            "cli-prefer-expr-" + resource,
            "cli-prefer-lifetime-end-" + resource);
    add(resource, target, "INFINITY", ids);
  }

  /** Bans a resource from a node, and removes a move to that node, which would contradict it. */
  void ban(String resource, MoveTarget target) {
    String id = banId(resource, target.node());
    String prefer = "cli-prefer-" + resource;
    deleteWhere(
        constraint ->
            id.equals(constraint.id())
                || prefer.equals(constraint.id()) && target.node().equals(nodeOf(constraint)));
    add(resource, target, "-INFINITY", new Ids(id, id + "-rule", id + "-expr", id + "-lifetime"));
  }

  /** Implements {@link ConfigurationEdit#clear(String, String, String)}. */
  List<String> clear(String resource, String node, String expiredAt) {
    return deleteWhere(
        constraint ->
            isMoveOrBan(constraint, resource)
                && (node == null || node.equals(nodeOf(constraint)))
                && (expiredAt == null || expired(constraint, expiredAt)));
  }

  private static boolean isMoveOrBan(Element constraint, String resource) {
    String id = constraint.get("id", "");
    // The ban IDs of 'web' and 'web-on-tuesdays' share a prefix, so check the resource too.
    return id.equals("cli-prefer-" + resource)
        || id.startsWith(banId(resource, "")) && resource.equals(constraint.get("rsc"));
  }

  private static String banId(String resource, String node) {
    return "cli-ban-" + resource + "-on-" + node;
  }

  /** The IDs of a move or ban constraint and of the rule elements that make it expire. */
  private record Ids(String constraint, String rule, String expression, String lifetime) {}

  private void add(String resource, MoveTarget target, String score, Ids ids) {
    Element constraint =
        configuration.getOrCreateChild("constraints").add("rsc_location", ids.constraint());
    constraint.set("rsc", resource).set("role", target.role());
    if (target.until() == null) {
      constraint.set("node", target.node()).set("score", score);
      return;
    }
    Element rule = constraint.add("rule", ids.rule()).set("score", score).set("boolean-op", "and");
    rule.add("expression", ids.expression())
        .set("attribute", "#uname")
        .set("operation", "eq")
        .set("value", target.node())
        .set("type", "string");
    rule.add("date_expression", ids.lifetime()).set("operation", "lt").set("end", target.until());
  }

  /** Returns the node of a constraint. A constraint with a lifetime specifies it in its rule. */
  private static String nodeOf(Element constraint) {
    Element rule = constraint.child("rule");
    Element expression = rule == null ? null : rule.child("expression");
    return expression == null ? constraint.get("node") : expression.get("value");
  }

  private static boolean expired(Element constraint, String now) {
    Element rule = constraint.child("rule");
    Element date = rule == null ? null : rule.child("date_expression");
    // Both timestamps have the same format, so they can be compared as strings.
    return date != null && date.has("end") && date.get("end").compareTo(now) < 0;
  }

  /** Deletes the location constraints that match, and returns their IDs. */
  private List<String> deleteWhere(Predicate<Element> condition) {
    List<Element> matching =
        configuration.childrenOf("constraints", "rsc_location").stream().filter(condition).toList();
    matching.forEach(Element::detach);
    return matching.stream().map(Element::id).toList();
  }
}
