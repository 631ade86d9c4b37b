package io.rulemaker.scheduler.order;

import io.rulemaker.cib.value.Score;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.place.ColocationLists;
import java.util.List;

/** Blocks resources that must be colocated with a resource that cannot run (OG-19, CL-27). */
final class ColocationDependents {
  private final Propagation propagation;
  private final Changes changes;

  ColocationDependents(Propagation propagation, Changes changes) {
    this.propagation = propagation;
    this.changes = changes;
  }

  /**
   * Blocks the resource's mandatory dependents if the action is an unrunnable start or promotion.
   */
  void blockColocatedDependents(Action action) {
    if (action.runnable()
        || action.resource == null
        || !(action.is(Task.START) || action.is(Task.PROMOTE))) {
      return;
    }
    Resource top = action.resource.rootIncludingBundle();
    // A group's colocations include those of its members, because all members share a node.
    List<Colocation> colocations = ColocationLists.primaryColocations(top);
    if (colocations.isEmpty() || someChildMayStillRun(top, action.task())) {
      return;
    }
    for (Colocation colocation : colocations) {
      boolean mandatory = colocation.score() >= Score.INFINITY;
      boolean applies = action.is(Task.START) || colocation.primaryRole() == Role.PROMOTED;
      if (mandatory && applies) {
        boolean promoted = colocation.dependentRole() == Role.PROMOTED;
        block(colocation.dependent(), promoted ? Task.PROMOTE : Task.START, action.resource);
      }
    }
  }

  private static boolean someChildMayStillRun(Resource top, Task task) {
    return top.children().stream()
        .map(child -> Collectives.newest(child, task, null))
        .anyMatch(action -> action == null || action.runnable());
  }

  private void block(Resource dependent, Task task, Resource primary) {
    List<Action> actions = dependent.plan.actionsCreatedFor(task);
    for (int i = actions.size() - 1; i >= 0; i--) {
      Action action = actions.get(i);
      if (action.runnable() && action.intervalMs == 0) {
        action.forbid();
        action.setReasonIfAbsent("colocation with " + primary.id);
        changes.changed(action);
        propagation.blockColocatedDependents(action);
        propagation.update(action);
      }
    }
    dependent.children().forEach(child -> block(child, task, primary));
  }
}
