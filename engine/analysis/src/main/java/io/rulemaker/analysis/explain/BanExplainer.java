package io.rulemaker.analysis.explain;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.cib.value.Score;
import io.rulemaker.rules.Justification;
import io.rulemaker.rules.place.NodeBan;
import io.rulemaker.scheduler.config.Lifetime;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.FailureAttributes.Failures;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.status.FailCounts;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Explains why a resource has a score of -INFINITY on a node, and suggests a remedy. */
final class BanExplainer {
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

  private final Cluster cluster;
  private final FiredRules rules;

  BanExplainer(Cluster cluster) {
    this.cluster = cluster;
    this.rules = new FiredRules(cluster);
  }

  /**
   * Explains one ban.
   *
   * @param source the origin of the ban: a constraint, a policy, or a name such as {@code
   *     __fail_limit__}
   */
  String sentence(Resource resource, Node node, String source) {
    String remedy = ": " + remedy(resource, source);
    if (source.equals(NodeBan.FAIL_LIMIT)) {
      return failures(resource, node, remedy);
    }
    if (source.equals(ScoreSources.NO_CAPACITY)) {
      return room(resource, node) + remedy;
    }
    String meaning = ScoreSources.meaning(source);
    if (ScoreSources.isInternal(source)) {
      return (meaning.matches("(its|the|no) .*") ? "" : resource.id + " ") + meaning + remedy;
    }
    if (!ScoreSources.isRule(source) && !rules.isConstraint(source)) {
      String rule = rules.behind(resource, node, source).map(Justification::rule).orElse(source);
      return rule + remedy;
    }
    String text = meaning.equals("constraint") ? end(source) : ", " + meaning;
    return "it is banned by '" + ScoreSources.name(source) + "'" + text + remedy;
  }

  /** Explains a ban caused by failures of the resource or of another in the same collective. */
  private String failures(Resource resource, Node node, String remedy) {
    Resource failed = resource;
    Failures failures = FailCounts.recorded(resource, node);
    for (Primitive other : resource.top().primitives()) {
      if (failures.count() == 0) {
        failed = other;
        failures = FailCounts.recorded(other, node);
      }
    }
    if (failures.count() == 0) {
      return resource.id + " reached its migration-threshold on this node" + remedy;
    }
    String threshold = failed.config.meta("migration-threshold");
    String how =
        failures.count() >= Score.INFINITY
            ? " reached its migration-threshold on this node (fail count INFINITY, as"
                + " after a failed start)"
            : " reached its migration-threshold on this node (fail count "
                + failures.count()
                + (threshold == null ? "" : ", threshold " + threshold)
                + ")";
    return failed.id + how + remedy + expiry(failed, failures);
  }

  private String expiry(Resource failed, Failures failures) {
    long timeout = Durations.toSeconds(failed.seen.failureTimeoutMs());
    return timeout <= 0 || failures.lastFailure() <= 0
        ? ""
        : ", or wait until "
            + TIME.format(
                Instant.ofEpochSecond(failures.lastFailure() + timeout).atZone(cluster.zone))
            + " (failure-timeout)";
  }

  /** Describes the utilization that the resource requires and the node lacks. */
  private static String room(Resource resource, Node node) {
    Map<String, Integer> lacking = new TreeMap<>(resource.config.utilization());
    lacking
        .entrySet()
        .removeIf(need -> need.getValue() <= node.remaining.getOrDefault(need.getKey(), 0));
    if (lacking.isEmpty()) {
      return node.name
          + " has insufficient capacity for "
          + resource.id
          + " and its colocated resources";
    }
    String name = lacking.keySet().iterator().next();
    return resource.id
        + " requires "
        + name
        + "="
        + lacking.get(name)
        + ", but "
        + node.name
        + " has only "
        + Math.max(0, node.remaining.getOrDefault(name, 0))
        + " available (utilization)";
  }

  /** Returns the remedy for a ban source, including the ticket names if it concerns tickets. */
  String remedy(Resource resource, String source) {
    String remedy = ScoreSources.remedy(source);
    return remedy.endsWith(" the ticket") ? remedy + " " + tickets(resource) : remedy;
  }

  /** Lists the tickets named in the constraints of a resource or of its ancestors. */
  private String tickets(Resource resource) {
    Set<String> names = new TreeSet<>();
    Element constraints = cluster.document.configuration("constraints");
    if (constraints != null) {
      for (Element constraint : constraints.children("rsc_ticket")) {
        Set<String> bound = new HashSet<>();
        bound.add(constraint.get("rsc"));
        constraint
            .children("resource_set")
            .forEach(set -> set.children("resource_ref").forEach(ref -> bound.add(ref.id())));
        for (Resource r = resource; r != null; r = r.parent) {
          if (bound.contains(r.id)) {
            names.add("'" + constraint.get("ticket") + "'");
          }
        }
      }
    }
    return String.join(", ", names);
  }

  private String end(String id) {
    Element constraints = cluster.document.configuration("constraints");
    if (constraints != null) {
      for (Element location : constraints.children("rsc_location")) {
        String end = id.equals(location.id()) ? Lifetime.end(location) : null;
        if (end != null) {
          return " until " + end;
        }
      }
    }
    return "";
  }
}
