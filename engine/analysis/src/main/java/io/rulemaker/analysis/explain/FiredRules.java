package io.rulemaker.analysis.explain;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.report.Factor;
import io.rulemaker.controller.report.Factor.Impact;
import io.rulemaker.controller.report.Factor.Type;
import io.rulemaker.rules.Conclusions;
import io.rulemaker.rules.Justification;
import io.rulemaker.rules.place.HealthScore;
import io.rulemaker.rules.place.LocationScore;
import io.rulemaker.rules.place.NodeBan;
import io.rulemaker.rules.place.PromotionVeto;
import io.rulemaker.rules.place.ShutdownLock;
import io.rulemaker.rules.place.Stickiness;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.ResourceNames;
import io.rulemaker.scheduler.place.UserFacts;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the built-in or custom rules that produced scores, bans and vetoes. */
record FiredRules(Cluster cluster) {
  private static final Pattern RULE = Pattern.compile("(?s)rule \"(.*?)\" \\((.*?)\\)(: .*)?");

  /** The facts of a decision, which are collected once. */
  private record Facts(List<Object> all) {}

  /** Returns a score source as a factor, with its rule or constraint and the deciding values. */
  Factor factor(Resource resource, Node node, String source, int score, String text) {
    Type type = ScoreSources.type(source);
    String name = source;
    String file = "";
    List<String> values = List.of();
    Matcher custom = RULE.matcher(source);
    if (custom.matches()) {
      type = Type.RULE;
      name = custom.group(1);
      file = custom.group(2);
      values = findScoreRule(resource, node, source).map(Justification::values).orElse(values);
    } else if (isConstraint(source)) {
      type = Type.CONSTRAINT;
      values = new LocationRuleExplainer(cluster, resource, node).decidingConditions(source);
    } else {
      Justification rule = findScoreRule(resource, node, source).orElse(null);
      if (rule != null) {
        type = type == Type.CONDITION ? Type.BUILT_IN_RULE : type;
        name = rule.rule();
        file = rule.file();
        values = rule.values();
      }
    }
    return new Factor(
        type, Impact.EXCLUDES, resource.id, List.of(node.name), name, file, score, values, text);
  }

  private List<Object> facts() {
    return cluster.part(Facts.class, any -> new Facts(UserFacts.withoutConstraints(cluster))).all();
  }

  /**
   * Returns the rule that gave a resource a score on a node.
   *
   * @param source the origin of the score, as recorded during placement
   * @return the rule; empty if the placement algorithm itself produced the score
   */
  Optional<Justification> findScoreRule(Resource resource, Node node, String source) {
    return find(
        source,
        conclusion ->
            conclusion instanceof PromotionVeto veto
                    && concerns(veto.resource(), resource)
                    && matchesSource(source, veto.source())
                || conclusion instanceof Stickiness stickiness
                    && concerns(stickiness.resource(), resource)
                    && stickiness.node().equals(node.name)
                    && matchesSource(source, stickiness.source())
                || conclusion instanceof NodeBan ban
                    && concerns(ban.resource(), resource)
                    && (ban.node().isEmpty() || ban.node().equals(node.name))
                    && matchesSource(source, ban.source())
                || conclusion instanceof LocationScore location
                    && concerns(location.resource(), resource)
                    && location.scores().containsKey(node.name)
                    && matchesSource(source, location.source())
                || conclusion instanceof HealthScore health
                    && health.node().equals(node.name)
                    && matchesSource(source, health.source())
                || conclusion instanceof ShutdownLock lock
                    && concerns(lock.resource(), resource)
                    && source.equals(ShutdownLock.SOURCE));
  }

  /** Returns whether a source is the id of a constraint. */
  boolean isConstraint(String source) {
    Element constraints = cluster.document.configuration("constraints");
    return constraints != null
        && constraints.children().stream().anyMatch(constraint -> source.equals(constraint.id()));
  }

  private Optional<Justification> find(String source, Predicate<Object> wanted) {
    return Stream.of(cluster.placeConclusions, cluster.userConclusions)
        .flatMap(conclusions -> find(conclusions, source, wanted).stream())
        .findFirst();
  }

  private Optional<Justification> find(
      Conclusions conclusions, String source, Predicate<Object> wanted) {
    boolean custom = ScoreSources.isRule(source);
    return Stream.of(
            Stickiness.class,
            NodeBan.class,
            LocationScore.class,
            HealthScore.class,
            ShutdownLock.class,
            PromotionVeto.class)
        .flatMap(type -> conclusions.of(type).stream())
        .filter(wanted)
        .filter(each -> !custom || source.startsWith(conclusions.derivationOf(each).toString()))
        .findFirst()
        .flatMap(
            conclusion ->
                cluster.policies.justify(conclusions, conclusion, custom ? this::facts : null));
  }

  /**
   * Returns whether two names denote the same score source. {@code source} was recorded during
   * placement, and {@code given} comes from a conclusion. For a custom rule, {@code source} also
   * has the rule name as a prefix.
   */
  private static boolean matchesSource(String source, String given) {
    return source.equals(given) || ScoreSources.isRule(source) && source.endsWith(given);
  }

  /** Returns whether an id names the resource or one of its ancestors. */
  static boolean concerns(String id, Resource resource) {
    return resource.id.equals(id) || ResourceNames.enclosing(resource).contains(id);
  }
}
