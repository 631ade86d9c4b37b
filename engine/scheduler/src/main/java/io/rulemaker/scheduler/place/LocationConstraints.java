package io.rulemaker.scheduler.place;

import io.rulemaker.cib.Element;
import io.rulemaker.rules.place.LocationConstraint;
import io.rulemaker.rules.place.ProbeMode;
import io.rulemaker.rules.place.RoleFilter;
import io.rulemaker.scheduler.config.CibRuleEvaluator;
import io.rulemaker.scheduler.config.Parameters;
import io.rulemaker.scheduler.config.RuleInput;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;

/** Parses {@code <rsc_location>} (PL-7, PL-8) into one fact per referenced resource. */
final class LocationConstraints {
  private final Cluster cluster;
  private final ConstraintIdResolver names;
  private final PlaceFacts facts;

  LocationConstraints(Cluster cluster, ConstraintIdResolver names, PlaceFacts facts) {
    this.cluster = cluster;
    this.names = names;
    this.facts = facts;
  }

  void read(Element constraint) {
    String pattern = constraint.get("rsc-pattern");
    List<Element> sets = constraint.children("resource_set");
    if (constraint.has("rsc")) {
      readNamed(constraint, constraint.get("rsc"));
    } else if (pattern != null) {
      readPattern(constraint, pattern);
    } else {
      for (Element set : sets) {
        if (!readSet(constraint, set)) {
          break;
        }
      }
    }
  }

  private void readNamed(Element constraint, String id) {
    for (Resource resource : names.leading(constraint, id)) {
      add(constraint, resource, constraint.get("role"), constraint.get("score"), null);
    }
  }

  /**
   * Reads a constraint with {@code rsc-pattern}. Only the ids of top-level resources are matched;
   * the rule can refer to the submatches.
   */
  private void readPattern(Element constraint, String text) {
    ResourcePattern pattern = ResourcePattern.compile(text);
    if (pattern == null) {
      cluster.error(
          constraint,
          "rsc-pattern '%s' is not a valid regular expression; the constraint is ignored"
              .formatted(text),
          "correct the expression");
      return;
    }
    for (Resource resource : cluster.resources) {
      List<String> matches = pattern.match(resource.id);
      if (matches != null) {
        add(constraint, resource, constraint.get("role"), constraint.get("score"), matches);
      }
    }
  }

  /**
   * Reads a set. Returns false if a reference is unresolved, in which case the caller skips the
   * remaining sets.
   */
  private boolean readSet(Element constraint, Element written) {
    Element set = cluster.document.resolve(written);
    if (set == null) {
      return false;
    }
    String role = set.get("role", constraint.get("role"));
    String score = set.get("score", constraint.get("score"));
    for (Resource resource : names.ofSet(constraint, set)) {
      add(constraint, resource, role, score, null);
    }
    return names.isComplete(set);
  }

  private void add(
      Element constraint, Resource resource, String role, String score, List<String> matches) {
    String node = constraint.get("node");
    if (node != null && score != null) {
      addNode(constraint, resource, role, score, node);
      return;
    }
    Element rule = constraint.child("rule");
    rule = rule == null ? null : cluster.document.resolve(rule);
    if (rule != null) {
      addRule(constraint, resource, rule, matches);
    }
  }

  private void addNode(
      Element constraint, Resource resource, String role, String score, String nodeName) {
    Node node = cluster.nodes.named(nodeName);
    if (node == null) {
      cluster.warn(
          constraint,
          "unknown node '" + nodeName + "'; the constraint is ignored",
          "correct or remove the constraint");
      return;
    }
    add(constraint, resource, Map.of(node.name, cluster.score(constraint, score)), role);
  }

  private void addRule(Element constraint, Resource resource, Element rule, List<String> matches) {
    String attribute = CibRuleEvaluator.substitute(rule.get("score-attribute"), matches);
    OptionalInt fixed = OptionalInt.of(cluster.options().score(rule.get("score")).orElse(0));
    Map<String, Integer> scores = new LinkedHashMap<>();
    for (Node node : cluster.nodes) {
      if (CibRuleEvaluator.passes(cluster, rule, input(resource, node, matches))) {
        OptionalInt score = attribute == null ? fixed : attributeScore(resource, node, attribute);
        score.ifPresent(value -> scores.put(node.name, value));
      }
    }
    // Keep a constraint with resource-discovery=exclusive even if its rule matches no node, because
    // it then bans the resource from all nodes (PL-7).
    if (!scores.isEmpty() || probes(constraint) == ProbeMode.EXCLUSIVE) {
      add(constraint, resource, scores, rule.get("role"));
    }
  }

  /**
   * Returns the score stored in a node attribute, or empty if the attribute is unset or invalid
   * (PL-8).
   */
  private OptionalInt attributeScore(Resource resource, Node node, String attribute) {
    boolean onHost = node.isGuest() && NodeAttributeResolver.hasHostTarget(resource);
    Node where = onHost ? node.connection().launcher().currentNode() : node;
    return cluster.options().score(where == null ? null : where.attribute(attribute));
  }

  private RuleInput input(Resource resource, Node node, List<String> matches) {
    return new RuleInput(
        node.attributes::get,
        name -> Parameters.of(cluster, resource, node).get(name),
        resource.config.meta()::get,
        resource.config.agent(),
        null,
        null,
        matches);
  }

  private void add(
      Element constraint, Resource resource, Map<String, Integer> scores, String roleText) {
    RoleFilter role = names.role(constraint, roleText);
    facts.add(
        new LocationConstraint(
            facts.nextPosition(),
            constraint.get("id", "rsc_location"),
            resource.id,
            scores,
            role,
            probes(constraint)));
  }

  private ProbeMode probes(Element constraint) {
    String text = constraint.get("resource-discovery", "always");
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "always" -> ProbeMode.ALWAYS;
      case "never" -> ProbeMode.NEVER;
      case "exclusive" -> ProbeMode.EXCLUSIVE;
      default -> {
        cluster.error(
            constraint,
            "invalid resource-discovery '" + text + "'; using always",
            "use always, never or exclusive");
        yield ProbeMode.ALWAYS;
      }
    };
  }
}
