package io.rulemaker.analysis.explain;

import io.rulemaker.cib.value.Score;
import io.rulemaker.controller.report.Factor;
import io.rulemaker.controller.report.Factor.Impact;
import io.rulemaker.controller.report.Factor.Type;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.LocationPreference;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.place.Instances;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Explains why an instance of a promotable clone is promoted or not. */
class PromotionExplainer {
  private static final String UNFIT =
      "its agent gave %s the promotion score %s, so it considers that instance unfit for promotion";

  final Cluster cluster;
  private final PlacementReasons recording;
  private final TransitionOutcome outcome;

  PromotionExplainer(Cluster cluster, PlacementReasons recording, TransitionOutcome outcome) {
    this.cluster = cluster;
    this.recording = recording;
    this.outcome = outcome;
  }

  /** Returns the reasons why the clone's instance on a node is not promoted; never empty. */
  List<Factor> whyNot(Clone clone, Node place) {
    Node node = instanceNode(clone, place);
    List<Factor> why = new ArrayList<>();
    ConditionExplainer.obstacles(cluster, clone).forEach(each -> why.add(each.factor(clone.id)));
    if (clone.config.requestedRole() == Role.UNPROMOTED) {
      why.add(
          Factor.of(
              Type.CONDITION, clone.id, "it is excluded from promotion (target-role=Unpromoted)"));
    }
    addVeto(clone, node, why);
    for (Resource instance : clone.instances) {
      if (outcome.of(instance).containsKey(node)) {
        addVeto(instance, node, why);
        addBans(clone, instance, node, why);
        addChoice(clone, instance, node, why);
      }
    }
    why.replaceAll(
        each -> each.impact() == Impact.RANKS ? each : each.withImpact(Impact.PREVENTS_PROMOTION));
    return why;
  }

  /**
   * For a clone in a bundle, returns the guest node of the container on the given host; otherwise
   * returns the given node.
   */
  private Node instanceNode(Clone clone, Node place) {
    if (clone.parent instanceof Bundle bundle) {
      for (Bundle.Replica replica : bundle.replicas) {
        if (outcome.of(replica.container()).containsKey(place)) {
          return replica.node();
        }
      }
    }
    return place;
  }

  private void addVeto(Resource resource, Node node, List<Factor> why) {
    String veto = resource.placement.promotionVeto();
    if (veto != null) {
      FiredRules rules = new FiredRules(cluster);
      why.addAll(
          rules.isRule(veto)
              ? rules.factors(
                  resource,
                  node,
                  veto,
                  -Score.INFINITY,
                  source -> "promotion is vetoed by " + source)
              : new BanExplainer(cluster).factors(resource, node, veto));
    }
  }

  private void addBans(Clone clone, Resource instance, Node node, List<Factor> why) {
    List<LocationPreference> locations = new ArrayList<>(clone.placement.locations);
    locations.addAll(instance.placement.locations);
    for (LocationPreference location : locations) {
      if (location.scores().getOrDefault(node, 0) <= -Score.INFINITY) {
        why.addAll(
            new FiredRules(cluster)
                .factors(
                    clone,
                    node,
                    location.id(),
                    -Score.INFINITY,
                    source -> describeBan(clone, node, source)));
      }
    }
    for (Reason reason : recording.of(instance)) {
      if (reason instanceof Reason.PromotionChanged c && c.score() <= -Score.INFINITY) {
        String text =
            "its promoted role is colocated with %s (%s), which rules out %s"
                .formatted(c.other(), c.constraint(), node.name);
        why.add(new FiredRules(cluster).factor(clone, node, c.constraint(), c.score(), text));
      }
    }
  }

  /** Describes a constraint or rule that bans the promoted role from a node. */
  String describeBan(Clone clone, Node node, String source) {
    return "%s prevents promotion on %s%s%s"
        .formatted(
            new FiredRules(cluster).quote(source),
            node.name,
            new LocationRuleExplainer(cluster, clone, node).because(source),
            ScoreSources.hint(source));
  }

  /** Returns the promotion score that a source gave an instance on a node, if it gave one. */
  private Optional<Integer> score(Resource instance, Node node, String source) {
    return recording.of(instance, Reason.PromotionContribution.class).stream()
        .filter(c -> c.node() == node && c.source().equals(source))
        .map(Reason.PromotionContribution::score)
        .findFirst();
  }

  /** Describes a node with the promotion score that the agent has set there. */
  private String withScore(Clone clone, Node node) {
    return clone.instances.stream()
        .flatMap(instance -> recording.of(instance, Reason.Contribution.class).stream())
        .filter(c -> c.node() == node && c.source().equals(ScoreSources.PROMOTION_SCORE))
        .map(c -> node.name + " (promotion score " + Score.text(c.score()) + ")")
        .findFirst()
        .orElse(node.name);
  }

  private void addChoice(Clone clone, Resource instance, Node node, List<Factor> why) {
    String promoted =
        outcome.of(clone).entrySet().stream()
            .filter(place -> place.getValue() == Role.PROMOTED)
            .map(place -> withScore(clone, place.getKey()))
            .collect(Collectors.joining(", "));
    Consumer<String> add =
        text ->
            why.add(Factor.of(Type.CONDITION, clone.id, text).with(List.of(node.name), List.of()));
    score(instance, node, ScoreSources.PROMOTION_SCORE)
        .map(score -> UNFIT.formatted(node.name, Score.text(score)))
        .ifPresent(add);
    if (why.isEmpty() && score(instance, node, ScoreSources.NO_PROMOTION_SCORE).isEmpty()) {
      why.addAll(shortfall(instance));
    }
    if (why.isEmpty() && !promoted.isEmpty()) {
      add.accept(
          "it is promoted on %s rather than %s, and promoted-max is %s"
              .formatted(promoted, withScore(clone, node), clone.settings.promotedMax()));
    }
    String noScore = ScoreSources.NO_PROMOTION_SCORE;
    if (score(instance, node, noScore).isPresent()) {
      add.accept(ScoreSources.meaning(noScore) + ScoreSources.hint(noScore));
    }
    if (why.isEmpty()) {
      add.accept("its promotion is blocked: " + veto(instance));
    }
  }

  /** Returns the scores by which an instance lost; none here, because the caller lists them all. */
  List<Factor> shortfall(Resource instance) {
    return List.of();
  }

  /** Returns why an instance is promoted rather than its closest rival; never empty. */
  List<Factor> whyPromoted(Resource instance) {
    if (!isCandidate(instance)) {
      return List.of(Factor.of(Type.CONDITION, instance.id, "it keeps its role"));
    }
    Resource rival = rival(instance);
    List<Factor> lead = lead(instance, rival);
    String text =
        "its promotion score is "
            + Score.text(promotion(instance).score())
            + (rival == null
                ? ""
                : ", against %s on %s"
                    .formatted(
                        Score.text(promotion(rival).score()), Instances.onlyAssigned(rival)));
    return lead.isEmpty() ? List.of(Factor.of(Type.TIE, instance.id, text)) : lead;
  }

  List<Factor> lead(Resource winner, Resource loser) {
    return ScoreComparison.ofPromotion(recording, winner, loser)
        .deciding(cluster, " for promotion");
  }

  /** Returns an instance that gets the opposite role: one whose role changes, or the closest. */
  Resource rival(Resource instance) {
    Reason.Promotion own = promotion(instance);
    return ((Clone) instance.parent)
        .instances.stream()
            .filter(other -> isCandidate(other) && promotion(other).promoted() != own.promoted())
            .min(
                Comparator.comparing(
                        (Resource other) ->
                            (other.primitives().get(0).role() == Role.PROMOTED) != own.promoted())
                    .thenComparingInt(other -> Math.abs(promotion(other).score() - own.score())))
            .orElse(null);
  }

  boolean isCandidate(Resource instance) {
    return promotion(instance) != null && Instances.onlyAssigned(instance) != null;
  }

  /** Returns the last decision about the promotion of an instance, or null if there is none. */
  Reason.Promotion promotion(Resource instance) {
    return recording.last(instance, Reason.Promotion.class);
  }

  private String veto(Resource instance) {
    return recording.of(instance, Reason.Promotion.class).stream()
        .filter(promotion -> !promotion.promoted())
        .reduce((first, last) -> last)
        .map(Reason.Promotion::why)
        .orElse("it is deferred to the next transition");
  }
}
