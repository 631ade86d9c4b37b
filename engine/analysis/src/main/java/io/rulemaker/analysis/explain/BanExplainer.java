package io.rulemaker.analysis.explain;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.cib.value.ExitText;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Score;
import io.rulemaker.controller.report.Factor;
import io.rulemaker.rules.Justification;
import io.rulemaker.rules.place.NodeBan;
import io.rulemaker.scheduler.config.Lifetime;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.FailedOperationEntry;
import io.rulemaker.scheduler.model.FailureAttributes.Failures;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.status.FailCounts;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Explains why a resource has a score of -INFINITY on a node. */
record BanExplainer(Cluster cluster) {
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

  /**
   * Explains one ban.
   *
   * @param source the origin of the ban: a constraint, a policy, or a name such as {@code
   *     __fail_limit__}
   */
  Factor factor(Resource resource, Node node, String source) {
    return new FiredRules(cluster)
        .factor(resource, node, source, -Score.INFINITY, sentence(resource, node, source));
  }

  private String sentence(Resource resource, Node node, String source) {
    String hint = hint(resource, source);
    if (source.endsWith(NodeBan.FAIL_LIMIT)) {
      return failures(resource, node)
          + (ScoreSources.isRule(source) ? ", by " + ScoreSources.name(source) : "");
    }
    if (ScoreSources.isRule(source)) {
      return "it is banned by " + source;
    }
    if (source.equals(ScoreSources.NO_CAPACITY)) {
      return describeMissingCapacity(resource, node);
    }
    String meaning = ScoreSources.meaning(source);
    if (ScoreSources.isInternal(source)) {
      return (meaning.matches("(its|the|no|another) .*") ? "" : resource.id + " ")
          + meaning
          + lastFailure(resource, node)
          + hint;
    }
    FiredRules rules = new FiredRules(cluster);
    if (!rules.isConstraint(source)) {
      String rule =
          rules.findScoreRule(resource, node, source).map(Justification::rule).orElse(source);
      return rule + hint;
    }
    return "it is banned by '"
        + source
        + "'"
        + describeLifetime(source)
        + new LocationRuleExplainer(cluster, resource, node).because(source)
        + hint;
  }

  /**
   * Explains a ban caused by reaching {@code migration-threshold}. The failures may belong to
   * another primitive in the same group or clone.
   */
  private String failures(Resource resource, Node node) {
    Resource failed = resource;
    Failures failures = FailCounts.recorded(resource, node);
    for (Primitive other : resource.top().primitives()) {
      if (failures.count() == 0) {
        failed = other;
        failures = FailCounts.recorded(other, node);
      }
    }
    if (failures.count() == 0) {
      return resource.id + " reached its migration-threshold on this node";
    }
    String count =
        failures.count()
            + ", threshold "
            + cluster.policyThresholds.getOrDefault(failed, failed.config.migrationThreshold());
    if (failures.count() >= Score.INFINITY) {
      boolean fatal =
          cluster.options().startFailureIsFatal
              && !lastFailure(failed, node).startsWith("; its stop");
      count = "INFINITY" + (fatal ? ", because start-failure-is-fatal=true" : "");
    }
    return "%s reached its migration-threshold on this node (fail count %s): it failed too often%s%s"
        .formatted(failed.id, count, lastFailure(failed, node), expiry(failed, failures));
  }

  /** Describes a failed operation of a resource on a node, prefixed with "; "; empty if none. */
  String lastFailure(Resource resource, Node node) {
    String id = InstanceIds.stripInstanceNumber(resource.id);
    return cluster.failedOperations.stream()
        .filter(failed -> failed.node().equals(node.name))
        .map(FailedOperationEntry::xml)
        .filter(entry -> id.equals(InstanceIds.stripInstanceNumber(entry.parent().id())))
        .reduce((first, last) -> last)
        .map(BanExplainer::describeFailure)
        .orElse("");
  }

  private static String describeFailure(Element entry) {
    String reason = entry.get("exit-reason", "");
    int status = Integers.parse(entry.get("op-status"), 0);
    String result =
        status == 0
            ? ExitText.of(Integers.parse(entry.get("rc-code"), 1))
            : ExitText.ofState(status);
    return "; its %s failed with '%s'%s"
        .formatted(entry.get("operation"), result, reason.isEmpty() ? "" : " (" + reason + ")");
  }

  private String expiry(Resource failed, Failures failures) {
    long timeout = Durations.toSeconds(failed.seen.failureTimeoutMs());
    if (timeout <= 0 || failures.lastFailure() <= 0) {
      return "";
    }
    Instant expiry = Instant.ofEpochSecond(failures.lastFailure() + timeout);
    return "; the failures expire at "
        + TIME.format(expiry.atZone(cluster.zone))
        + " (failure-timeout)";
  }

  /** Describes the utilization that the resource requires and the node lacks. */
  private static String describeMissingCapacity(Resource resource, Node node) {
    for (Map.Entry<String, Integer> need :
        new TreeMap<>(resource.config.utilization()).entrySet()) {
      int free = node.remaining.getOrDefault(need.getKey(), 0);
      if (need.getValue() > free) {
        return "%s requires %s=%s, but %s has only %s available (utilization)"
            .formatted(resource.id, need.getKey(), need.getValue(), node.name, Math.max(0, free));
      }
    }
    return "%s has insufficient capacity for %s and its colocated resources"
        .formatted(node.name, resource.id);
  }

  /** Returns the hint for a ban source, with the ticket names if a ticket caused the ban. */
  String hint(Resource resource, String source) {
    String hint = ScoreSources.hint(source);
    return hint.endsWith(" the ticket") ? hint + " " + tickets(resource) : hint;
  }

  /** Lists the tickets named in the constraints of a resource or of its ancestors. */
  private String tickets(Resource resource) {
    Set<String> names = new TreeSet<>();
    for (Element constraint : constraints("rsc_ticket")) {
      Set<String> bound = new HashSet<>();
      bound.add(constraint.get("rsc", ""));
      constraint.descendants("resource_ref").forEach(ref -> bound.add(ref.get("id", "")));
      if (bound.stream().anyMatch(id -> FiredRules.concerns(id, resource))) {
        names.add("'" + constraint.get("ticket") + "'");
      }
    }
    return String.join(", ", names);
  }

  private String describeLifetime(String id) {
    for (Element location : constraints("rsc_location")) {
      String end = id.equals(location.id()) ? Lifetime.end(location) : null;
      if (end != null) {
        return " until " + end;
      }
    }
    return "";
  }

  private List<Element> constraints(String tag) {
    Element section = cluster.document.configuration("constraints");
    return section == null ? List.of() : section.children(tag);
  }
}
