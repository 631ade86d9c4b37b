package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.ResourceNames;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.place.ResourcePattern;
import java.util.List;
import java.util.Objects;

/**
 * Checks each constraint for references to missing elements and for missing or conflicting
 * attributes.
 */
record ConstraintCheck(Cluster cluster) {

  void check(Element constraints) {
    for (Element constraint : constraints.children()) {
      switch (constraint.name()) {
        case "rsc_location" -> checkLocation(constraint);
        case "rsc_colocation" -> checkColocation(constraint);
        case "rsc_order" -> checkOrder(constraint);
        case "rsc_ticket" -> checkTicket(constraint);
        default ->
            cluster.error(
                Code.UNKNOWN_SETTING,
                constraint,
                "<" + constraint.name() + "> is ignored because it is not a constraint type",
                "use rsc_location, rsc_colocation, rsc_order or rsc_ticket");
      }
    }
  }

  private void checkLocation(Element location) {
    String pattern = location.get("rsc-pattern");
    if (pattern != null) {
      checkPattern(location, pattern);
    } else if (!checkSets(location)) {
      checkResource(location, "rsc");
    }
    List<Element> rules = location.children("rule");
    if (rules.isEmpty()) {
      checkNode(location);
      if (!location.has("score") && location.child("resource_set") == null) {
        cluster.error(Code.MISSING_SETTING, location, "the score is missing", "add a score");
      }
      checkScore(location);
    }
    for (Element rule :
        rules.stream().map(cluster.document::resolve).filter(Objects::nonNull).toList()) {
      if (!rule.has("score") && !rule.has("score-attribute")) {
        cluster.error(
            Code.MISSING_SETTING,
            rule,
            "the rule has no score; using 0",
            "add a score or a score-attribute");
      }
      checkScore(rule);
    }
  }

  private void checkPattern(Element location, String pattern) {
    ResourcePattern compiled = ResourcePattern.compile(pattern);
    if (compiled == null) {
      cluster.error(
          Code.INVALID_VALUE,
          location,
          "rsc-pattern '" + pattern + "' is not a valid regular expression",
          "correct the pattern",
          "rsc-pattern",
          pattern,
          location.id());
    } else if (cluster.resources.stream().noneMatch(each -> compiled.match(each.id) != null)) {
      cluster.warn(
          Code.NO_EFFECT,
          location,
          "rsc-pattern '" + pattern + "' matches no resource",
          "correct the pattern");
    }
  }

  private void checkNode(Element location) {
    String node = location.get("node");
    if (node == null) {
      cluster.error(
          Code.MISSING_SETTING,
          location,
          "the constraint has neither a node nor a rule",
          "add node and score, or a rule");
    } else if (cluster.nodes.named(node) == null && isExclusive(location)) {
      cluster.warn(
          Code.UNKNOWN_REFERENCE,
          location,
          "node '" + node + "' does not exist: resources that are restricted to it stay stopped",
          "let the node join, or specify a configured node");
    } else if (cluster.nodes.named(node) == null) {
      cluster.warn(
          Code.UNKNOWN_REFERENCE,
          location,
          "node '" + node + "' does not exist: the constraint has no effect",
          "specify a configured node, or remove the constraint");
    }
  }

  private boolean isExclusive(Element location) {
    return cluster.options().isRulemakerCluster()
        && "exclusive".equalsIgnoreCase(location.get("resource-discovery"));
  }

  private void checkColocation(Element colocation) {
    if (!checkSets(colocation)) {
      checkResource(colocation, "rsc");
      checkResource(colocation, "with-rsc");
      String rsc = colocation.get("rsc");
      if (rsc != null && rsc.equals(colocation.get("with-rsc"))) {
        cluster.error(
            Code.SELF_REFERENCE,
            colocation,
            "resource '" + rsc + "' is colocated with itself",
            "remove the constraint");
      }
      if (cluster.isTemplateOrTag(rsc) && cluster.isTemplateOrTag(colocation.get("with-rsc"))) {
        cluster.error(
            Code.TWO_TEMPLATES,
            colocation,
            "both sides are templates or tags; the constraint is ignored",
            "use a constraint for each, or resource sets",
            colocation.id());
      }
    }
    if (!colocation.has("score") && colocation.child("resource_set") == null) {
      cluster.error(
          Code.MISSING_SETTING,
          colocation,
          "the constraint has no effect because it has no score",
          "add a score");
    }
    checkScore(colocation);
    checkPromotedRole(colocation, "rsc", "rsc-role");
    checkPromotedRole(colocation, "with-rsc", "with-rsc-role");
  }

  private void checkOrder(Element order) {
    if (!checkSets(order)) {
      checkResource(order, "first");
      checkResource(order, "then");
      String first = order.get("first");
      if (first != null
          && first.equals(order.get("then"))
          && order.get("first-action", "start").equals(order.get("then-action", "start"))) {
        cluster.error(
            Code.SELF_REFERENCE,
            order,
            "resource '" + first + "' is ordered after itself",
            "remove the constraint");
      }
      checkPromoteAction(order, "first", "first-action");
      checkPromoteAction(order, "then", "then-action");
    }
    checkScore(order);
    if ("serialize".equalsIgnoreCase(order.get("kind"))
        && Booleans.isTrue(order.get("symmetrical"))) {
      cluster.error(
          Code.CONFLICTING_SETTINGS,
          order,
          "kind 'Serialize' cannot be symmetrical",
          "set symmetrical=false",
          "symmetrical",
          order.id());
    }
  }

  private void checkPromoteAction(Element order, String side, String actionName) {
    String action = order.get(actionName, "");
    Resource resource = cluster.resource(order.get(side));
    boolean promotes = action.equals("promote") || action.equals("demote");
    if (promotes && resource != null && !promotable(resource)) {
      String what =
          actionName + " '" + action + "' of '" + resource.id + "', which is not promotable";
      if (side.equals("first") && action.equals("promote")) {
        cluster.error(
            Code.NOT_PROMOTABLE,
            order,
            what + ": the dependent resource will never start",
            "use start, or set promotable=true for its clone");
      } else {
        cluster.warn(
            Code.NOT_PROMOTABLE,
            order,
            what + ": the constraint has no effect",
            "use start or stop, or make its clone promotable");
      }
    }
  }

  private void checkPromotedRole(Element colocation, String side, String attribute) {
    Resource resource = cluster.resource(colocation.get(side));
    if (resource != null
        && !promotable(resource)
        && Role.parse(colocation.get(attribute)).orElse(Role.UNKNOWN) == Role.PROMOTED) {
      cluster.error(
          Code.NOT_PROMOTABLE,
          colocation,
          "%s '%s' of '%s', which is not promotable: the resources are not kept together"
              .formatted(attribute, colocation.get(attribute), resource.id),
          "remove the role, or set promotable=true for its clone");
    }
  }

  private static boolean promotable(Resource resource) {
    if (resource instanceof Bundle bundle) {
      return bundle.inner() != null && bundle.inner().config.promotable();
    }
    return resource.config.promotable();
  }

  private void checkTicket(Element constraint) {
    String ticket = constraint.get("ticket");
    if (ticket == null) {
      cluster.error(Code.MISSING_SETTING, constraint, "the ticket is missing", "specify a ticket");
    } else {
      checkTicketState(constraint, ticket);
    }
    if (!checkSets(constraint)) {
      checkResource(constraint, "rsc");
    }
    if ("fence".equalsIgnoreCase(constraint.get("loss-policy"))
        && !cluster.options().fencingEnabled) {
      cluster.error(
          Code.REQUIRES_FENCING,
          constraint,
          "loss-policy 'fence' requires fencing; using stop for ticket '%s'"
              .formatted(constraint.get("ticket")),
          "enable fencing",
          "loss-policy",
          constraint.get("ticket"));
    }
  }

  /**
   * Warns about a ticket that was never granted. Skipped if the cluster has never run, because it
   * then has no ticket states.
   */
  private void checkTicketState(Element constraint, String ticket) {
    Element status = cluster.document.section("status");
    if (status == null || status.children().isEmpty()) {
      return;
    }
    if (status.childrenOf("tickets", "ticket_state").stream()
        .map(Element::id)
        .anyMatch(ticket::equals)) {
      return;
    }
    cluster.warn(
        Code.CANNOT_RUN,
        constraint,
        "ticket '" + ticket + "' has never been granted: resources that depend on it will not run",
        "grant the ticket, or correct its name");
  }

  /** Checks the resource sets of a constraint. Returns true if the constraint has any sets. */
  private boolean checkSets(Element constraint) {
    for (Element set : new ConstraintReferences(cluster).sets(constraint)) {
      if (set.child("resource_ref") == null) {
        cluster.error(
            Code.MISSING_SETTING,
            set,
            "the set contains no resources",
            "add a resource_ref, or remove the set");
      }
      set.children("resource_ref").forEach(reference -> checkExists(set, reference.id()));
      checkScore(set);
    }
    return constraint.child("resource_set") != null;
  }

  private void checkResource(Element constraint, String attribute) {
    String name = constraint.get(attribute);
    if (name == null) {
      cluster.error(
          Code.MISSING_SETTING,
          constraint,
          "the attribute " + attribute + " is missing",
          "specify a resource");
    } else {
      checkExists(constraint, name);
    }
  }

  private void checkExists(Element where, String name) {
    if (name == null
        || cluster.resource(name) != null
        || cluster.isTemplateOrTag(name)
        || cluster.executorConnections.containsKey(name)) {
      return;
    }
    Resource collective = ResourceNames.target(cluster, name);
    if (collective != null) {
      cluster.warn(
          Code.NO_EFFECT,
          where,
          "resource '%s' is inside '%s': the constraint may have no effect"
              .formatted(name, collective.id),
          "refer to " + collective.id + " instead");
    } else {
      cluster.error(
          Code.UNKNOWN_REFERENCE,
          where,
          "resource '" + name + "' does not exist; the constraint is ignored",
          "specify an existing resource, template or tag, or remove the constraint",
          where.name(),
          name,
          where.id());
    }
  }

  private void checkScore(Element element) {
    String score = element.get("score");
    String remedy = "use an integer, INFINITY or -INFINITY";
    if (score != null && cluster.options().score(score).isEmpty()) {
      cluster.error(Code.INVALID_VALUE, element, "invalid score '" + score + "'", remedy);
    } else if (score != null && score.matches("\\s*[+-]?\\d+[^\\d].*")) {
      cluster.warn(
          Code.INVALID_VALUE,
          element,
          "only the leading digits of score '" + score + "' are used",
          remedy);
    }
  }
}
