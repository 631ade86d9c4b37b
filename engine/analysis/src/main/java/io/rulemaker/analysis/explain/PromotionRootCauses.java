package io.rulemaker.analysis.explain;

import io.rulemaker.controller.report.Factor;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import java.util.List;

/** Explains a promotion by its root causes, as the clauses of a cause. */
final class PromotionRootCauses extends PromotionExplainer {
  PromotionRootCauses(Cluster cluster, PlacementReasons recording, TransitionOutcome outcome) {
    super(cluster, recording, outcome);
  }

  @Override
  String describeBan(Clone clone, Node node, String source) {
    return new FiredRules(cluster).isRule(source)
        ? "promotion is banned by " + source
        : super.describeBan(clone, node, source);
  }

  /** Returns the scores that keep an instance below 0, or below a promoted one. */
  @Override
  List<Factor> shortfall(Resource instance) {
    if (!isCandidate(instance) || promotion(instance).promoted()) {
      return List.of();
    }
    return lead(promotion(instance).score() < 0 ? null : rival(instance), instance);
  }
}
