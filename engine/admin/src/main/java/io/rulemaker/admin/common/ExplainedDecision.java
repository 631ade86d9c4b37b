package io.rulemaker.admin.common;

import io.rulemaker.analysis.explain.Explainer;
import io.rulemaker.analysis.explain.PlacementReasons;
import io.rulemaker.cib.Element;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.place.ScoreListener;

/** A scheduler decision together with the reasons for it. */
public record ExplainedDecision(Decision decision, Explainer explainer) {

  /**
   * Runs the scheduler on a CIB, which must be in the latest schema, and records the reasons for
   * the decision.
   */
  public static ExplainedDecision of(Element cib, PolicySet policies, long nowSeconds) {
    PlacementReasons recording = new PlacementReasons();
    Scheduler scheduler = new Scheduler(policies);
    ClusterSnapshot snapshot = new ClusterSnapshot(cib, nowSeconds);
    Decision decision =
        scheduler.decide(scheduler.observe(snapshot, recording), ScoreListener.NONE);
    return new ExplainedDecision(decision, new Explainer(decision, recording));
  }

  /**
   * Returns the resource with the given ID. For the ID of a cloned or bundled resource, returns the
   * enclosing top-level resource. Returns null if the ID is unknown.
   */
  public Resource find(String name) {
    Resource resource = decision.cluster().resource(name);
    if (resource != null) {
      return resource;
    }
    return decision.cluster().resources.stream()
        .filter(top -> isWithin(top, name))
        .findFirst()
        .orElse(null);
  }

  /** Returns whether a clone, group or bundle contains instances of the named resource. */
  private static boolean isWithin(Resource top, String name) {
    return top instanceof Clone clone && name.equals(clone.settings.child().id())
        || top.primitives().stream().anyMatch(p -> name.equals(p.config.definition().id()));
  }
}
