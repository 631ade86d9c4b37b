package io.rulemaker.analysis.explain;

import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.place.Instances;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Splits the difference between the scores of a winner and a loser by score source. */
final class ScoreComparison {
  private final PlacementReasons recording;

  /** By source, how much more it gave the winner than the loser. */
  private final Map<String, Long> leads = new LinkedHashMap<>();

  private ScoreComparison(PlacementReasons recording) {
    this.recording = recording;
  }

  /** Compares the scores of a resource on two nodes. */
  static ScoreComparison ofNodes(
      PlacementReasons recording, Resource resource, Node winner, Node loser) {
    return ofNodes(recording, resource, winner, loser, new HashSet<>());
  }

  private static ScoreComparison ofNodes(
      PlacementReasons recording,
      Resource resource,
      Node winner,
      Node loser,
      Set<Resource> visited) {
    ScoreComparison comparison = new ScoreComparison(recording);
    if (!visited.add(resource)) {
      return comparison;
    }
    comparison.addPlacement(resource, winner, 1);
    comparison.addPlacement(resource, loser, -1);
    for (Reason.Colocated reason : recording.of(resource, Reason.Colocated.class)) {
      Colocation by = reason.by();
      if (reason.fromDependent() && comparison.leads.getOrDefault(by.id(), 0L) > 0) {
        Resource dependent =
            by.dependent() instanceof Group group ? group.members.get(0) : by.dependent();
        comparison.creditRules(by, ofNodes(recording, dependent, winner, loser, visited));
      }
    }
    return comparison;
  }

  /** Credits the scores that a colocation passed on to the custom rules that gave them. */
  private void creditRules(Colocation by, ScoreComparison ofDependent) {
    ofDependent.leads.forEach(
        (source, lead) -> {
          if (ScoreSources.isRule(source)) {
            long passedOn = lead * by.score() / Score.INFINITY;
            add(source, passedOn);
            add(by.id(), -passedOn);
          }
        });
  }

  /** Compares the promotion scores of two assigned instances. Null stands for a score of 0. */
  static ScoreComparison ofPromotion(PlacementReasons recording, Resource winner, Resource loser) {
    ScoreComparison comparison = new ScoreComparison(recording);
    comparison.addPromotion(winner, 1);
    comparison.addPromotion(loser, -1);
    return comparison;
  }

  private void addPlacement(Resource resource, Node node, long sign) {
    recording.scores(resource, node).forEach(each -> add(each.source(), sign * each.score()));
  }

  /** Adds what the clone scores on an instance's node, and what only counts for promotion. */
  private void addPromotion(Resource instance, long sign) {
    if (instance == null) {
      return;
    }
    Node node = Instances.onlyAssigned(instance);
    addPlacement(instance.parent, node, sign);
    for (Reason reason : recording.of(instance)) {
      if (reason instanceof Reason.PromotionContribution c && c.node() == node) {
        add(c.source(), sign * c.score());
      } else if (reason instanceof Reason.Contribution c
          && c.node() == node
          && c.source().equals(ScoreSources.PROMOTION_SCORE)) {
        add(c.source(), sign * c.score());
      }
    }
    for (Resource part : instance.primitives()) {
      recording
          .of(part, Reason.PromotionChanged.class)
          .forEach(c -> add(c.constraint(), sign * c.score()));
    }
  }

  private void add(String source, long lead) {
    leads.merge(source, lead, Long::sum);
  }

  /** Returns the source that favors the winner most, if any does. */
  Optional<String> mainSource() {
    return leads.entrySet().stream()
        .filter(each -> each.getValue() > 0)
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey);
  }

  /** Returns the custom rules that favor the winner, unless it would also lead without any. */
  List<String> decidingRules() {
    long leadWithoutRules =
        leads.keySet().stream()
            .filter(source -> !ScoreSources.isRule(source) && !ScoreSources.isOffset(source))
            .mapToLong(leads::get)
            .sum();
    return leads.keySet().stream()
        .filter(
            source -> leadWithoutRules <= 0 && ScoreSources.isRule(source) && leads.get(source) > 0)
        .toList();
  }
}
