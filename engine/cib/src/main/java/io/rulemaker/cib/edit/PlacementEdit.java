package io.rulemaker.cib.edit;

import io.rulemaker.cib.Element;
import java.util.List;
import java.util.function.Predicate;

/**
 * Writes moves and bans as location constraints, using the conventional IDs that all tools share
 * (L-39).
 */
public record PlacementEdit(Element configuration) {

  /** Moves a resource to a node. Replaces any earlier move, and lifts a ban from that node. */
  void move(String resource, MoveTarget target) {
    String ban = banId(resource, target.node());
    deleteWhere(
        constraint ->
            preferenceId(resource).equals(constraint.id()) || ban.equals(constraint.id()));
    writePreference(resource, target);
  }

  /** Creates or updates the constraint of a move, and leaves the others unchanged. */
  public void writePreference(String resource, MoveTarget target) {
    Ids ids =
        new Ids(
            preferenceId(resource),
            "cli-prefer-rule-" + resource,
            "cli-prefer-expr-" + resource,
            "cli-prefer-lifetime-end-" + resource);
    write(resource, target, "INFINITY", ids);
  }

  /** Bans a resource from a node, and removes a move to that node, which would contradict it. */
  void ban(String resource, MoveTarget target) {
    String id = banId(resource, target.node());
    String prefer = preferenceId(resource);
    deleteWhere(
        constraint ->
            id.equals(constraint.id())
                || prefer.equals(constraint.id()) && target.node().equals(nodeOf(constraint)));
    writeBan(resource, target);
  }

  /** Creates or updates the constraint of a ban, and leaves the others unchanged. */
  public void writeBan(String resource, MoveTarget target) {
    String id = banId(resource, target.node());
    write(resource, target, "-INFINITY", new Ids(id, id + "-rule", id + "-expr", id + "-lifetime"));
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
    return id.equals(preferenceId(resource))
        || id.startsWith(banId(resource, "")) && resource.equals(constraint.get("rsc"));
  }

  /** Returns the ID of the constraint that a move creates. */
  public static String preferenceId(String resource) {
    return "cli-prefer-" + resource;
  }

  /** Returns the ID of the constraint that a ban creates. */
  public static String banId(String resource, String node) {
    return "cli-ban-" + resource + "-on-" + node;
  }

  /** The IDs of a move or ban constraint and of the rule elements that make it expire. */
  private record Ids(String constraint, String rule, String expression, String lifetime) {}

  private void write(String resource, MoveTarget target, String score, Ids ids) {
    Element constraint =
        configuration
            .getOrCreateChild("constraints")
            .getOrCreateChild("rsc_location", ids.constraint());
    constraint.set("rsc", resource).set("role", target.role());
    if (target.until() == null) {
      constraint.set("node", target.node()).set("score", score);
      return;
    }
    Element rule =
        constraint
            .getOrCreateChild("rule", ids.rule())
            .set("score", score)
            .set("boolean-op", "and");
    rule.getOrCreateChild("expression", ids.expression())
        .set("attribute", "#uname")
        .set("operation", "eq")
        .set("value", target.node())
        .set("type", "string");
    rule.getOrCreateChild("date_expression", ids.lifetime())
        .set("operation", "lt")
        .set("end", target.until());
  }

  /** Returns the node of a constraint. A constraint with a lifetime specifies it in its rule. */
  public static String nodeOf(Element constraint) {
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
  public List<String> deleteWhere(Predicate<Element> condition) {
    List<Element> matching =
        configuration.childrenOf("constraints", "rsc_location").stream().filter(condition).toList();
    matching.forEach(Element::detach);
    return matching.stream().map(Element::id).toList();
  }
}
