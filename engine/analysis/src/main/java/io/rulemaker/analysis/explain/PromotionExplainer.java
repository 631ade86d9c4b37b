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
import java.util.stream.Collectors;

/** Explains why an instance of a promotable clone is not promoted. */
record PromotionExplainer(Cluster cluster, PlacementReasons recording, TransitionOutcome outcome) {

  /** Returns the reasons why the clone's instance on a node is not promoted; never empty. */
  List<String> whyNot(Clone clone, Node place) {
    Node node = instanceNode(clone, place);
    List<String> why = new ArrayList<>();
    ConditionExplainer.obstacles(cluster, clone).forEach(each -> why.add(each.sentence(clone.id)));
    if (clone.config.requestedRole() == Role.UNPROMOTED) {
      why.add(
          "it is excluded from promotion (target-role=Unpromoted): set target-role to Promoted");
    }
    String veto = clone.placement.promotionVeto();
    if (veto != null) {
      String rule =
          new FiredRules(cluster).findVetoRule(clone).map(Justification::rule).orElse(veto);
      why.add(rule + ": " + new BanExplainer(cluster).remedy(clone, veto));
    }
    for (Resource instance : clone.instances) {
      if (outcome.of(instance).containsKey(node)) {
        addBans(clone, instance, node, why);
        if (why.isEmpty()) {
          addChoice(clone, instance, node, why);
        }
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
        String remedy = ScoreSources.remedy(location.id());
        why.add("'" + location.id() + "' prevents promotion on " + node.name + ": " + remedy);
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

  private void addChoice(Clone clone, Resource instance, Node node, List<String> why) {
    String promoted =
        outcome.of(clone).entrySet().stream()
            .filter(place -> place.getValue() == Role.PROMOTED)
            .map(place -> place.getKey().name)
            .collect(Collectors.joining(", "));
    if (!promoted.isEmpty()) {
      why.add(
          "it is promoted on %s, and promoted-max is %s"
                  .formatted(promoted, clone.settings.promotedMax())
              + ": move the promoted role manually, or increase promoted-max");
    }
    for (var c : recording.of(instance, Reason.PromotionContribution.class)) {
      if (c.node() == node && c.source().equals(ScoreSources.NO_PROMOTION_SCORE)) {
        why.add(ScoreSources.meaning(c.source()) + ": " + ScoreSources.remedy(c.source()));
      }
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
