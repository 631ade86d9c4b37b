package io.rulemaker.analysis.explain;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.report.Factor;
import io.rulemaker.controller.report.Factor.Impact;
import io.rulemaker.controller.report.Factor.Type;
import io.rulemaker.rules.Conclusions;
import io.rulemaker.rules.Justification;
import io.rulemaker.rules.place.ColocationPreference;
import io.rulemaker.rules.place.HealthScore;
import io.rulemaker.rules.place.LocationScore;
import io.rulemaker.rules.place.NodeBan;
import io.rulemaker.rules.place.PromotionPreference;
import io.rulemaker.rules.place.PromotionVeto;
import io.rulemaker.rules.place.ShutdownLock;
import io.rulemaker.rules.place.Stickiness;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.ResourceNames;
import io.rulemaker.scheduler.model.RuleSource;
import io.rulemaker.scheduler.place.UserFacts;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Finds the built-in or custom rules that produced scores, bans and vetoes. */
record FiredRules(Cluster cluster) {
  private static final List<Class<?>> SCORES =
      List.of(
          Stickiness.class,
          NodeBan.class,
          LocationScore.class,
          HealthScore.class,
          ShutdownLock.class,
          PromotionVeto.class,
          PromotionPreference.class,
          ColocationPreference.class);

  /** The facts of a decision, which are collected once. */
  private record Facts(List<Object> all) {}

  /** A conclusion, and the evaluation that drew it. */
  private record Drawn(Conclusions among, Object conclusion) {}

  boolean isRule(String source) {
    return cluster.ruleSources.containsKey(source);
  }

  /** Returns the name of a score source, without the reason that a custom rule gives. */
  String name(String source) {
    return isRule(source) ? cluster.ruleSources.get(source).rule().toString() : source;
  }

  /** Names a custom rule or a constraint within a sentence. */
  String cite(String source) {
    return isRule(source) ? name(source) : "constraint " + source;
  }

  /** Quotes a source, unless it is a custom rule. */
  String quote(String source) {
    return isRule(source) ? source : "'" + source + "'";
  }

  /** Returns a short description of a source. */
  String meaning(String source) {
    RuleSource custom = cluster.ruleSources.get(source);
    return custom == null
        ? ScoreSources.meaning(source)
        : custom.reason().isBlank() ? "policy" : custom.reason();
  }

  /** Returns a source, followed by the other custom rules that draw the same conclusion. */
  List<String> equivalents(Resource resource, Node node, String source) {
    RuleSource custom = cluster.ruleSources.get(source);
    if (custom == null) {
      return List.of(source);
    }
    Stream<String> all =
        find(resource, node, source).stream()
            .flatMap(drawn -> drawn.among.rulesOf(drawn.conclusion).stream())
            .map(rule -> new RuleSource(rule, custom.reason()).label());
    return Stream.concat(Stream.of(source), all).filter(this::isRule).distinct().toList();
  }

  /** Returns a factor for a source and for each of its {@link #equivalents}. */
  List<Factor> factors(
      Resource resource, Node node, String source, int score, UnaryOperator<String> text) {
    return equivalents(resource, node, source).stream()
        .map(each -> factor(resource, node, each, score, text.apply(each)))
        .toList();
  }

  /** Returns a score source as a factor, with its rule or constraint and the deciding values. */
  Factor factor(Resource resource, Node node, String source, int score, String text) {
    Type type = ScoreSources.type(source);
    String name = source;
    String file = "";
    List<String> values = List.of();
    RuleSource custom = cluster.ruleSources.get(source);
    if (custom != null) {
      type = Type.RULE;
      name = custom.rule().rule();
      file = custom.rule().policy();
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

  List<Object> facts() {
    return cluster.part(Facts.class, any -> new Facts(UserFacts.withoutConstraints(cluster))).all();
  }

  /**
   * Returns the rule that gave a resource a score on a node.
   *
   * @param source the origin of the score, as recorded during placement
   * @return the rule; empty if the placement algorithm itself produced the score
   */
  Optional<Justification> findScoreRule(Resource resource, Node node, String source) {
    RuleSource custom = cluster.ruleSources.get(source);
    return find(resource, node, source)
        .flatMap(
            drawn ->
                cluster.policies.justify(
                    drawn.among,
                    drawn.conclusion,
                    custom == null ? drawn.among.derivationOf(drawn.conclusion) : custom.rule(),
                    custom == null ? null : this::facts));
  }

  /** Returns whether a source is the id of a constraint. */
  boolean isConstraint(String source) {
    Element constraints = cluster.document.configuration("constraints");
    return constraints != null
        && constraints.children().stream().anyMatch(constraint -> source.equals(constraint.id()));
  }

  private Optional<Drawn> find(Resource resource, Node node, String source) {
    RuleSource custom = cluster.ruleSources.get(source);
    String reason = custom == null ? source : custom.reason();
    for (Conclusions among : List.of(cluster.placeConclusions, cluster.userConclusions)) {
      for (Class<?> type : SCORES) {
        for (Object each : among.of(type)) {
          if (scores(each, resource, node, reason)
              && (custom == null || among.rulesOf(each).contains(custom.rule()))) {
            return Optional.of(new Drawn(among, each));
          }
        }
      }
    }
    return Optional.empty();
  }

  /** Returns whether a conclusion affects the score of a resource on a node for a reason. */
  private static boolean scores(Object conclusion, Resource resource, Node node, String reason) {
    if (conclusion instanceof Stickiness it) {
      return reason.equals(it.source())
          && it.node().equals(node.name)
          && concerns(it.resource(), resource);
    } else if (conclusion instanceof NodeBan it) {
      return reason.equals(it.source())
          && (it.node().isEmpty() || it.node().equals(node.name))
          && concerns(it.resource(), resource);
    } else if (conclusion instanceof LocationScore it) {
      return reason.equals(it.source())
          && it.scores().containsKey(node.name)
          && concerns(it.resource(), resource);
    } else if (conclusion instanceof HealthScore it) {
      return reason.equals(it.source()) && it.node().equals(node.name);
    } else if (conclusion instanceof PromotionPreference it) {
      return reason.equals(it.source())
          && it.node().equals(node.name)
          && concerns(it.resource(), resource);
    } else if (conclusion instanceof PromotionVeto it) {
      return reason.equals(it.source()) && concerns(it.resource(), resource);
    } else if (conclusion instanceof ColocationPreference it) {
      return reason.equals(it.source())
          && (concerns(it.dependent(), resource) || concerns(it.primary(), resource));
    }
    return conclusion instanceof ShutdownLock it
        && reason.equals(ShutdownLock.SOURCE)
        && concerns(it.resource(), resource);
  }

  /** Returns whether an id names the resource or one of its ancestors. */
  static boolean concerns(String id, Resource resource) {
    return resource.id.equals(id) || ResourceNames.enclosing(resource).contains(id);
  }
}
