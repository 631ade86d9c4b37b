package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.StableMergeSort;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Colocation;

/** Assigns the instances of a clone, and chooses which instances to promote (CL-15). */
final class CloneAssignment {

  private CloneAssignment() {}

  /** Assigns a clone. Returns immediately if the clone is already assigned or is being assigned. */
  static void assign(AssignmentRun run, Clone clone, boolean last) {
    if (clone.placement.decided() || !run.assigning.add(clone)) {
      return;
    }
    PromotionScores promotion = null;
    if (clone.config.promotable()) {
      promotion = new PromotionScores(run, clone);
      promotion.addToInstances();
    }
    // A bundle's colocations apply to its inner clone only during role selection (BR-15).
    for (Colocation by : clone.placement.dependentColocations) {
      run.assign(by.primary(), null, last);
    }
    for (Colocation by : clone.placement.primaryColocations) {
      PreferenceMerge.addDependent(run, clone, by, true);
    }
    run.reportScores("pcmk__clone_assign", clone);
    StableMergeSort.sort(clone.instances, new InstanceOrder(run, clone));
    new InstancePlacement(run, clone, clone.settings.max()).placeAll();
    run.afterInstances(clone);
    if (promotion != null) {
      new RoleSelection(run, clone, promotion).choose();
    }
    run.assigning.remove(clone);
    clone.placement.decide();
  }
}
