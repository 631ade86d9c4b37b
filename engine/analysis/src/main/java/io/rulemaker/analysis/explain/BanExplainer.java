package io.rulemaker.analysis.explain;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.cib.value.ExitText;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Score;
import io.rulemaker.cib.value.Task;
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
import io.rulemaker.scheduler.model.RuleSource;
import io.rulemaker.scheduler.status.FailCounts;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Explains why a resource has a score of -INFINITY on a node. */
record BanExplainer(Cluster cluster) {
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

  /**
   * Explains one ban, with a factor for each rule that concludes it.
   *
   * @param source the origin of the ban: a constraint, a policy, or a name such as {@code
   *     __fail_limit__}
   */
  List<Factor> factors(Resource resource, Node node, String source) {
    return new FiredRules(cluster)
        .factors(resource, node, source, -Score.INFINITY, each -> sentence(resource, node, each));
  }

  private String sentence(Resource resource, Node node, String source) {
    String hint = hint(resource, source);
    RuleSource custom = cluster.ruleSources.get(source);
    if (NodeBan.FAIL_LIMIT.equals(custom == null ? source : custom.reason())) {
      return failures(resource, node) + (custom == null ? "" : ", by " + custom.rule());
    }
    if (custom != null) {
      return "it is banned by " + source;
    }
    if (source.equals(ScoreSources.NO_CAPACITY)) {
      return new CapacityShortage(cluster, resource, node).describe();
    }

    if (ScoreSources.isInternal(source)) {
      return ScoreSources.sentence(source, resource.id)
          + lastFailure(resource, ScoreSources.FAILURES_EVERYWHERE.contains(source) ? null : node)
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
    String details = lastFailure(failed, node) + expiry(failed, failures);
    if (failures.count() >= Score.INFINITY
        && cluster.options().startFailureIsFatal
        && lastFailedOperation(failed, node)
            .filter(entry -> Task.of(entry.get("operation", "")) == Task.START)
            .isPresent()) {
      return "%s reached its migration-threshold on this node (with start-failure-is-fatal=true, one failed start counts as having failed too often)%s"
          .formatted(failed.id, details);
    }
    return "%s reached its migration-threshold on this node (fail count %s, threshold %s)%s"
        .formatted(
            failed.id,
            Score.text(failures.count()),
            Score.text(cluster.migrationThreshold(failed)),
            details);
  }

  /** Describes a failed operation on a node (null for any), prefixed with "; "; empty if none. */
  String lastFailure(Resource resource, Node node) {
    return lastFailedOperation(resource, node).map(BanExplainer::describeFailure).orElse("");
  }

  private Optional<Element> lastFailedOperation(Resource resource, Node node) {
    String id = InstanceIds.stripInstanceNumber(resource.id);
    return cluster.failedOperations.stream()
        .filter(failed -> node == null || failed.node().equals(node.name))
        .map(FailedOperationEntry::xml)
        .filter(entry -> id.equals(InstanceIds.stripInstanceNumber(entry.parent().id())))
        .reduce((first, last) -> last);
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

  /** Returns the hint for a ban source, with the ticket names if a ticket caused the ban. */
  String hint(Resource resource, String source) {
    String hint = ScoreSources.hint(source);
    return ScoreSources.TICKETS.containsKey(source) ? hint + " " + tickets(resource) : hint;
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
