package io.rulemaker.cib.edit;

import io.rulemaker.cib.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Writes moves and bans as location constraints, using the conventional IDs that all tools share
 * (L-39).
 */
final class PlacementEdit {
  private final Element configuration;

  PlacementEdit(Element configuration) {
    this.configuration = configuration;
  }

  /** Prefers a node with infinite score; removes an earlier move, and a ban from that node. */
  void move(String resource, MoveTarget where) {
    String prefer = "cli-prefer-" + resource;
    String ban = banId(resource, where.node());
    deleteWhere(constraint -> prefer.equals(constraint.id()) || ban.equals(constraint.id()));
    add(
        resource,
        where,
        "INFINITY",
        prefer,
        "cli-prefer-rule-" + resource,
        "cli-prefer-expr-" + resource,
        "cli-prefer-lifetime-end-" + resource);
  }

  /** Bans from a node, and removes a move to that node, which would contradict it. */
  void ban(String resource, MoveTarget where) {
    String id = banId(resource, where.node());
    String prefer = "cli-prefer-" + resource;
    deleteWhere(
        constraint ->
            id.equals(constraint.id())
                || prefer.equals(constraint.id()) && where.node().equals(nodeOf(constraint)));
    add(resource, where, "-INFINITY", id, id + "-rule", id + "-expr", id + "-lifetime");
  }

  /**
   * Removes moves and bans.
   *
   * @param node null for all nodes
   * @param expiredAt removes only those that expired before this time, in the format of {@link
   *     MoveTarget#until()}; null for all
   * @return the IDs of the removed constraints
   */
  List<String> clear(String resource, String node, String expiredAt) {
    List<String> cleared = new ArrayList<>();
    String bans = "cli-ban-" + resource + "-on-";
    deleteWhere(
        constraint -> {
          String id = constraint.id() == null ? "" : constraint.id();
          // The ban IDs of [web] and [web-on-tuesdays] share a prefix, so check the resource too.
          boolean ours =
              id.equals("cli-prefer-" + resource)
                  || id.startsWith(bans) && resource.equals(constraint.get("rsc"));
          boolean wanted =
              ours
                  && (node == null || node.equals(nodeOf(constraint)))
                  && (expiredAt == null || expired(constraint, expiredAt));
          if (wanted) {
            cleared.add(id);
          }
          return wanted;
        });
    return cleared;
  }

  private static String banId(String resource, String node) {
    return "cli-ban-" + resource + "-on-" + node;
  }

  private void add(
      String resource,
      MoveTarget where,
      String score,
      String id,
      String ruleId,
      String expressionId,
      String lifetimeId) {
    Element constraint =
        configuration
            .getOrCreateChild("constraints")
            .add(new Element("rsc_location"))
            .set("id", id)
            .set("rsc", resource)
            .set("role", where.role());
    if (where.until() == null) {
      constraint.set("node", where.node()).set("score", score);
      return;
    }
    Element rule =
        constraint.add(
            new Element("rule").set("id", ruleId).set("score", score).set("boolean-op", "and"));
    rule.add(
        new Element("expression")
            .set("id", expressionId)
            .set("attribute", "#uname")
            .set("operation", "eq")
            .set("value", where.node())
            .set("type", "string"));
    rule.add(
        new Element("date_expression")
            .set("id", lifetimeId)
            .set("operation", "lt")
            .set("end", where.until()));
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

  private void deleteWhere(Predicate<Element> condition) {
    Element constraints = configuration.child("constraints");
    if (constraints != null) {
      constraints.removeChildren(
          constraint -> constraint.is("rsc_location") && condition.test(constraint));
    }
  }
}
