package io.rulemaker.analysis.explain;

import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.place.Instances;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Explains why an instance is promoted, or demoted while it keeps its node. */
record RoleChangeExplainer(Cluster cluster, PlacementReasons recording, TransitionOutcome outcome) {
  /** Returns the reason as a sentence, or an empty string if the resource has no such change. */
  String describe(Resource resource) {
    Resource instance = changingInstance(resource);
    if (instance == null) {
      return "";
    }
    Node node = Instances.onlyAssigned(instance);
    boolean promoted = promotion(instance).promoted();
    String start = (promoted ? "promoted on " : "demoted on ") + node.name + ": ";
    int score = promotion(instance).score();
    Resource rival = score < 0 ? null : rivals(instance).stream().findFirst().orElse(null);
    String because =
        compare(instance, rival)
            .mainSource()
            .map(source -> ", mainly because of " + ScoreSources.phrase(source))
            .orElse("");
    if (rival == null && !promoted && (score >= 0 || because.isEmpty())) {
      PromotionExplainer promotions = new PromotionExplainer(cluster, recording, outcome);
      return start + promotions.whyNot((Clone) instance.parent, node).get(0);
    }
    if (rival == null) {
      return start + "its promotion score is " + Score.text(score) + because;
    }
    int other = promotion(rival).score();
    String relation = score == other ? "equal to" : score > other ? "higher than" : "lower than";
    return "%sits promotion score %s is %s %s on %s%s"
        .formatted(
            start,
            Score.text(score),
            relation,
            Score.text(other),
            Instances.onlyAssigned(rival).name,
            score == other ? "" : because);
  }

  /** Returns the custom rules without which the role of a resource would not change. */
  List<String> decidingRules(Resource resource) {
    Resource instance = changingInstance(resource);
    List<String> rules = new ArrayList<>();
    if (instance != null) {
      rivals(instance).forEach(rival -> rules.addAll(compare(instance, rival).decidingRules()));
      if (promotion(instance).promoted() || promotion(instance).score() < 0) {
        rules.addAll(compare(instance, null).decidingRules());
      }
    }
    return rules;
  }

  private ScoreComparison compare(Resource instance, Resource rival) {
    return promotion(instance).promoted()
        ? ScoreComparison.ofPromotion(recording, instance, rival)
        : ScoreComparison.ofPromotion(recording, rival, instance);
  }

  /** Returns the instance of a primitive whose role changes, or null. */
  private Resource changingInstance(Resource resource) {
    Resource instance = resource.parent instanceof Group ? resource.parent : resource;
    if (!(resource instanceof Primitive) || !isCandidate(instance)) {
      return null;
    }
    boolean stays = resource.seen.activeOn.contains(resource.placement.assigned());
    boolean wasPromotedThere = stays && resource.role() == Role.PROMOTED;
    return wasPromotedThere == promotion(instance).promoted() ? null : instance;
  }

  /**
   * Returns the assigned instances that get the opposite role. Those whose role changes come first,
   * and then those with the closest score.
   */
  private List<Resource> rivals(Resource instance) {
    Reason.Promotion own = promotion(instance);
    return ((Clone) instance.parent)
        .instances.stream()
            .filter(other -> isCandidate(other) && promotion(other).promoted() != own.promoted())
            .sorted(
                Comparator.comparing(
                        (Resource other) -> changingInstance(other.primitives().get(0)) == null)
                    .thenComparingInt(other -> Math.abs(promotion(other).score() - own.score())))
            .toList();
  }

  private boolean isCandidate(Resource instance) {
    return promotion(instance) != null && Instances.onlyAssigned(instance) != null;
  }

  /** Returns the last decision about the promotion of an instance, or null if there is none. */
  private Reason.Promotion promotion(Resource instance) {
    return recording.last(instance, Reason.Promotion.class);
  }
}
