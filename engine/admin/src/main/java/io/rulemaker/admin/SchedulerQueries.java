package io.rulemaker.admin;

import static io.rulemaker.admin.common.AdminException.Kind.NOT_FOUND;
import static io.rulemaker.admin.common.AdminException.Kind.TRY_AGAIN;
import static java.util.Comparator.comparing;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.common.ExplainedDecision;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.admin.status.StatusView;
import io.rulemaker.analysis.explain.ResourceExplanation;
import io.rulemaker.analysis.verify.Relation;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.report.ResilienceSummary;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Queries that run the scheduler on the current cluster state. Available to viewers. */
public final class SchedulerQueries {
  private final LiveConnection connection;
  private final Caller caller;
  private final PolicySet policies;

  SchedulerQueries(LiveConnection connection, Caller caller, PolicySet policies) {
    this.connection = connection;
    this.caller = caller;
    this.policies = policies;
  }

  /**
   * The placement of a resource, the reasons why it cannot run on each excluded node, and the
   * related resources.
   */
  public record Explanation(
      @JsonUnwrapped ResourceExplanation placement,
      Map<String, List<String>> obstacles,
      List<Relation> relations) {}

  /** A user policy. Its text is null for viewers, because rules may contain parameter values. */
  public record Policy(String name, String text, List<Rule> rules) {}

  /** A rule of a user policy, and the facts that it currently concludes. */
  public record Rule(String name, Set<String> conclusions) {}

  public StatusView status() {
    return StatusView.of(connection.state(), policies);
  }

  public Explanation explain(String id) {
    Element cib = Cibs.upgraded(connection.state().cib());
    ExplainedDecision explained = ExplainedDecision.of(cib, policies, Cibs.nowSeconds());
    Resource resource = explained.find(id);
    if (resource == null) {
      throw new AdminException(NOT_FOUND, "Resource '%s' does not exist.", id);
    }
    Cluster cluster = explained.decision().cluster();
    ResourceExplanation placement = explained.explainer().resource(resource);
    Map<String, List<String>> obstacles = new LinkedHashMap<>();
    for (Node node : cluster.nodes) {
      obstacles.put(node.name, explained.explainer().obstacles(resource, node));
    }
    obstacles.values().removeIf(List::isEmpty);
    return new Explanation(placement, obstacles, Relation.of(cluster, resource));
  }

  /** Returns the latest analysis of which failures the cluster would survive. */
  public ResilienceSummary resilience() {
    ResilienceSummary summary = connection.state().findings().survival();
    if (summary == null) {
      throw new AdminException(TRY_AGAIN, "The failure analysis is still running.");
    }
    return summary;
  }

  /** Returns the user policies with their conclusions, sorted by name. */
  public List<Policy> conclusions() {
    Element cib = Cibs.upgraded(connection.state().cib());
    UserPolicies user = policies.user().orElse(null);
    if (user == null) {
      return List.of();
    }
    Map<Derivation, Set<String>> facts =
        new TreeMap<>(comparing(Derivation::policy).thenComparing(Derivation::rule));
    user.rules().forEach(rule -> facts.put(rule, new TreeSet<>()));
    Cluster cluster =
        new Scheduler(policies).schedule(new ClusterSnapshot(cib, Cibs.nowSeconds())).cluster();
    cluster.userConclusions.each(
        (fact, rule) -> facts.computeIfAbsent(rule, any -> new TreeSet<>()).add(fact.toString()));
    return user.sources().stream().map(source -> policy(source, facts)).toList();
  }

  private Policy policy(PolicySource source, Map<Derivation, Set<String>> facts) {
    List<Rule> rules =
        facts.keySet().stream()
            .filter(rule -> rule.policy().equals(source.file()))
            .map(rule -> new Rule(rule.rule(), facts.get(rule)))
            .toList();
    String text = caller.role() == Caller.Role.OPERATOR ? source.text() : null;
    return new Policy(source.file(), text, rules);
  }
}
