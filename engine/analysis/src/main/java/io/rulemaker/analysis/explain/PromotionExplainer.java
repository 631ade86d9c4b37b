package io.rulemaker.analysis.explain;

import io.rulemaker.cib.value.Score;
import io.rulemaker.rules.Justification;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.LocationPreference;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Explains why an instance of a promotable clone is not promoted. */
record PromotionExplainer(Cluster cluster, PlacementReasons recording, TransitionOutcome outcome) {

  private static final String UNFIT =
      "its agent gave %s the promotion score %s, so it considers that instance unfit for promotion";

  /** Returns the reasons why the clone's instance on a node is not promoted; never empty. */
  List<String> whyNot(Clone clone, Node place) {
    Node node = instanceNode(clone, place);
    List<String> why = new ArrayList<>();
    ConditionExplainer.obstacles(cluster, clone).forEach(each -> why.add(each.sentence(clone.id)));
    if (clone.config.requestedRole() == Role.UNPROMOTED) {
      why.add("it is excluded from promotion (target-role=Unpromoted)");
    }
    String veto = clone.placement.promotionVeto();
    if (veto != null) {
      String rule =
          new FiredRules(cluster).findVetoRule(clone).map(Justification::rule).orElse(veto);
      why.add(rule + new BanExplainer(cluster).hint(clone, veto));
    }
    for (Resource instance : clone.instances) {
      if (outcome.of(instance).containsKey(node)) {
        addBans(clone, instance, node, why);
        addChoice(clone, instance, node, why);
      }
    }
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

  private void addBans(Clone clone, Resource instance, Node node, List<String> why) {
    List<LocationPreference> locations = new ArrayList<>(clone.placement.locations);
    locations.addAll(instance.placement.locations);
    for (LocationPreference location : locations) {
      if (location.scores().getOrDefault(node, 0) <= -Score.INFINITY) {
        why.add(
            "'%s' prevents promotion on %s%s%s"
                .formatted(
                    location.id(),
                    node.name,
                    new LocationRuleExplainer(cluster, clone, node).because(location.id()),
                    ScoreSources.hint(location.id())));
      }
    }
    for (Reason reason : recording.of(instance)) {
      if (reason instanceof Reason.PromotionChanged c && c.score() <= -Score.INFINITY) {
        why.add(
            "its promoted role is colocated with %s (%s), which rules out %s"
                .formatted(c.other(), c.constraint(), node.name));
      }
    }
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

  private void addChoice(Clone clone, Resource instance, Node node, List<String> why) {
    String promoted =
        outcome.of(clone).entrySet().stream()
            .filter(place -> place.getValue() == Role.PROMOTED)
            .map(place -> withScore(clone, place.getKey()))
            .collect(Collectors.joining(", "));
    score(instance, node, ScoreSources.PROMOTION_SCORE)
        .map(score -> UNFIT.formatted(node.name, Score.text(score)))
        .ifPresent(why::add);
    if (why.isEmpty() && !promoted.isEmpty()) {
      why.add(
          "it is promoted on %s rather than %s, and promoted-max is %s"
              .formatted(promoted, withScore(clone, node), clone.settings.promotedMax()));
    }
    String noScore = ScoreSources.NO_PROMOTION_SCORE;
    if (score(instance, node, noScore).isPresent()) {
      why.add(ScoreSources.meaning(noScore) + ScoreSources.hint(noScore));
    }
    if (why.isEmpty()) {
      why.add("its promotion is blocked: " + veto(instance));
    }
  }

  private String veto(Resource instance) {
    return recording.of(instance, Reason.Promotion.class).stream()
        .filter(promotion -> !promotion.promoted())
        .reduce((first, last) -> last)
        .map(Reason.Promotion::why)
        .orElse("it is deferred to the next transition");
  }
}
