package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.StableMergeSort;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Colocation;
import java.util.List;

/** Assigns the instances of a clone, and chooses the promoted ones (CL-15). */
final class CloneAssignment {
  private final AssignmentRun run;

  CloneAssignment(AssignmentRun run) {
    this.run = run;
  }

  /** Assigns a clone. Returns immediately if the clone is already assigned or is being assigned. */
  void assign(Clone clone, boolean last) {
    if (clone.placement.decided() || !run.assigning.add(clone)) {
      return;
    }
    PromotionScores promotion = null;
    if (clone.config.promotable()) {
      promotion = new PromotionScores(run, clone);
      promotion.addToInstances();
    }
    assignPrimaries(clone, last);
    mergeDependents(clone);
    run.lines.ofTree(ScoreTables.CLONE, clone);
    StableMergeSort.sort(clone.instances, new InstanceOrder(run, clone));
    new InstancePlacement(
            run, clone, clone.instances, clone.settings.max(), clone.settings.nodeMax())
        .placeAll();
    if (promotion != null) {
      new RoleSelection(run, clone, promotion).choose();
    }
    run.assigning.remove(clone);
    clone.placement.decide();
  }

  private void assignPrimaries(Clone clone, boolean last) {
    // Only the clone's own colocations: those of a bundle are applied to its inner clone during
    // role selection (BR-15).
    List<Colocation> list = clone.placement.dependentColocations;
    for (int i = 0; i < list.size(); i++) {
      run.assign(list.get(i).primary(), null, last);
    }
  }

  private void mergeDependents(Clone clone) {
    List<Colocation> list = clone.placement.primaryColocations;
    for (int i = 0; i < list.size(); i++) {
      PreferenceMerge.addDependent(run, clone, list.get(i), true);
    }
  }
}
