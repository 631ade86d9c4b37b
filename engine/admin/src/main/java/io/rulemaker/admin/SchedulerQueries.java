package io.rulemaker.admin;

import static io.rulemaker.admin.common.AdminException.Kind.DENIED;
import static io.rulemaker.admin.common.AdminException.Kind.NOT_FOUND;
import static io.rulemaker.admin.common.AdminException.Kind.TRY_AGAIN;
import static java.util.Comparator.comparing;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.rulemaker.admin.analysis.Analysis;
import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.admin.analysis.CurrentResilience;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.analysis.explain.Explainer;
import io.rulemaker.analysis.explain.ResourceExplanation;
import io.rulemaker.analysis.survive.Suggestion;
import io.rulemaker.analysis.verify.Relation;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.report.Factor;
import io.rulemaker.membership.Reply;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.rules.place.LocationScore;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Queries that run the scheduler on the current cluster state. Available to viewers. */
public final class SchedulerQueries {
  /** Matches a field of a conclusion that is not set, or that does not restrict a score. */
  private static final Pattern UNSET_FIELD =
      Pattern.compile(
          ", (\\w+=(null|" + LocationScore.NO_POSITION + ")|role=ANY|probes=ALWAYS)(?=[,\\]])");

  private final LiveConnection connection;
  private final Caller caller;
  private final Analyzer analyzer;

  SchedulerQueries(LiveConnection connection, Caller caller, Analyzer analyzer) {
    this.connection = connection;
    this.caller = caller;
    this.analyzer = analyzer;
  }

  /**
   * The placement of a resource, the reasons why it cannot run on each excluded node, and the
   * related resources.
   *
   * @param suggestion commands that let a stopped resource run; see {@link Suggestion}
   * @param followed the placement of each resource that this one follows, and whose scores its
   *     decision therefore cites
   */
  public record Explanation(
      @JsonUnwrapped ResourceExplanation placement,
      Map<String, List<String>> obstacles,
      List<Relation> relations,
      List<String> suggestion,
      PlacementOptions options,
      List<ResourceExplanation> followed) {}

  /** A custom policy. Its text is null for viewers, because rules may contain parameter values. */
  public record Policy(String name, String text, List<Rule> rules) {}

  /** A rule of a custom policy, and the facts that it currently concludes. */
  public record Rule(String name, Set<String> conclusions) {}

  public Explanation explain(String id) {
    return explain(id, /* brief= */ false);
  }

  /** Explains a resource. If {@code brief}, it tries no moves, which is slow in a large cluster. */
  public Explanation explain(String id, boolean brief) {
    return analyzer.run(new Explain(connection.state(), id, brief));
  }

  private record Explain(Reply.State state, String id, boolean brief)
      implements Analysis<Explanation> {
    @Override
    public Explanation run() {
      return explain(state, id, brief);
    }
  }

  private static Explanation explain(Reply.State state, String id, boolean brief) {
    Element cib = Cibs.upgraded(state.cib());
    PolicySet policies = EffectivePolicies.of(state.policies());
    Explainer explainer =
        Explainer.of(cib, policies, Cibs.nowSeconds()).whileFencing(state.fencingTargets());
    Resource resource = explainer.find(id);
    if (resource == null) {
      throw new AdminException(NOT_FOUND, "Resource '%s' does not exist.", id);
    }
    Cluster cluster = explainer.decision().cluster();
    ResourceExplanation placement = explainer.resource(resource);
    Map<String, List<String>> obstacles = new LinkedHashMap<>();
    for (Node node : cluster.nodes) {
      obstacles.put(node.name, explainer.obstacles(resource, node));
    }
    obstacles.values().removeIf(List::isEmpty);
    return new Explanation(
        placement,
        obstacles,
        Relation.of(cluster, resource),
        Suggestion.find(cluster, resource, null).lines(),
        PlacementOptions.of(cib, explainer, resource, placement, brief),
        followed(explainer, resource, placement));
  }

  private static List<ResourceExplanation> followed(
      Explainer explainer, Resource resource, ResourceExplanation placement) {
    return placement.cause().target().stream()
        .filter(factor -> factor.impact() == Factor.Impact.RANKS)
        .map(factor -> explainer.find(factor.resource()))
        .filter(other -> other != null && other != resource)
        .filter(other -> Collections.disjoint(other.primitives(), resource.primitives()))
        .distinct()
        .map(explainer::resource)
        .toList();
  }

  /** Returns the failure analysis of the current state, without running it. */
  public CurrentResilience resilience() {
    Reply.State state = connection.state();
    if (state.findings().withheld()) {
      throw new AdminException(
          DENIED, "The failure analysis requires read access to the whole CIB.");
    }
    if (state.leader() == null && state.findings().survival() == null) {
      throw new AdminException(TRY_AGAIN, "The failure analysis requires a leader.");
    }
    return new CurrentResilience(state, analyzer);
  }

  /** Returns each active custom policy with the current conclusions of its rules. */
  public List<Policy> conclusions() {
    Reply.State state = connection.state();
    return state.policies().isEmpty()
        ? List.of()
        : analyzer.run(new Conclude(state, caller.role() == Caller.Role.OPERATOR));
  }

  private record Conclude(Reply.State state, boolean withText) implements Analysis<List<Policy>> {
    @Override
    public List<Policy> run() {
      return conclusions(
          Cibs.upgraded(state.cib()), EffectivePolicies.of(state.policies()), withText);
    }
  }

  private static List<Policy> conclusions(Element cib, PolicySet policies, boolean withText) {
    UserPolicies user = policies.user().orElseThrow();
    Map<Derivation, Set<String>> facts =
        new TreeMap<>(comparing(Derivation::policy).thenComparing(Derivation::rule));
    user.rules().forEach(rule -> facts.put(rule, new TreeSet<>()));
    Cluster cluster =
        new Scheduler(policies).schedule(new ClusterSnapshot(cib, Cibs.nowSeconds())).cluster();
    cluster.userConclusions.each(
        (fact, rule) -> facts.computeIfAbsent(rule, any -> new TreeSet<>()).add(describe(fact)));
    return user.sources().stream().map(source -> policy(source, facts, withText)).toList();
  }

  /** Formats a fact or conclusion like a pattern, without the fields that are not set. */
  public static String describe(Object fact) {
    return UNSET_FIELD
        .matcher(fact.toString())
        .replaceAll("")
        .replaceFirst(", scores=\\{([^,=]+)=(-?\\d+)}", ", node=$1, score=$2")
        .replaceFirst("(?s)^(\\w+)\\[(.*)]$", "$1( $2 )");
  }

  private static Policy policy(
      PolicySource source, Map<Derivation, Set<String>> facts, boolean withText) {
    List<Rule> rules =
        facts.keySet().stream()
            .filter(rule -> rule.policy().equals(source.file()))
            .map(rule -> new Rule(rule.rule(), facts.get(rule)))
            .toList();
    String text = withText ? source.text() : null;
    return new Policy(source.file(), text, rules);
  }
}
