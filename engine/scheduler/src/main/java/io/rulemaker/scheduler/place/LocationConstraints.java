package io.rulemaker.scheduler.place;

import io.rulemaker.cib.Element;
import io.rulemaker.rules.place.LocationConstraint;
import io.rulemaker.rules.place.ProbeMode;
import io.rulemaker.rules.place.RoleFilter;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Resource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/** Parses {@code <rsc_location>} (PL-7, PL-8) into one fact per resource and rule. */
final class LocationConstraints {
  private final Cluster cluster;
  private final ConstraintIdResolver names;
  private final PlaceFacts facts;
  private final Consumer<LocationRule> rules;

  LocationConstraints(Cluster cluster, ConstraintIdResolver names, PlaceFacts facts) {
    this.cluster = cluster;
    this.names = names;
    this.facts = facts;
    this.rules = this::addRule;
  }

  /** Creates a reader that only passes each rule to a consumer. */
  LocationConstraints(Cluster cluster, Consumer<LocationRule> rules) {
    this.cluster = cluster;
    this.names = new ConstraintIdResolver(cluster);
    this.facts = new PlaceFacts(cluster);
    this.rules = rules;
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
          Code.INVALID_VALUE,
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
    for (Element written : constraint.children("rule")) {
      Element rule = cluster.document.resolve(written);
      if (rule != null) {
        rules.accept(new LocationRule(cluster, constraint, resource, rule, matches));
      }
    }
  }

  private void addNode(
      Element constraint, Resource resource, String role, String score, String nodeName) {
    Node node = cluster.nodes.named(nodeName);
    if (node == null
        && cluster.options().isRulemakerCluster()
        && probes(constraint) == ProbeMode.EXCLUSIVE) {
      // An executor has no node entry until it first joins.
      cluster.warn(
          Code.UNKNOWN_REFERENCE,
          constraint,
          "unknown node '%s'; '%s' is restricted to it, and to the nodes of its other exclusive constraints"
              .formatted(nodeName, resource.id),
          "let the node join, or correct or remove the constraint");
      add(constraint, resource, Map.of(), role);
      return;
    }
    if (node == null) {
      cluster.warn(
          Code.UNKNOWN_REFERENCE,
          constraint,
          "unknown node '" + nodeName + "'; the constraint is ignored",
          "correct or remove the constraint");
      return;
    }
    add(constraint, resource, Map.of(node.name, cluster.score(constraint, score)), role);
  }

  private void addRule(LocationRule rule) {
    Map<String, Integer> scores = new LinkedHashMap<>();
    for (Node node : cluster.nodes) {
      rule.score(node).ifPresent(value -> scores.put(node.name, value));
    }
    // Keep a constraint with resource-discovery=exclusive even if its rule matches no node, because
    // it then bans the resource from all nodes (PL-7).
    if (!scores.isEmpty() || probes(rule.constraint()) == ProbeMode.EXCLUSIVE) {
      add(rule.constraint(), rule.resource(), scores, rule.rule().get("role"));
    }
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
            Code.INVALID_VALUE,
            constraint,
            "invalid resource-discovery '" + text + "'; using always",
            "use always, never or exclusive");
        yield ProbeMode.ALWAYS;
      }
    };
  }
}
