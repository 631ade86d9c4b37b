package io.rulemaker.scheduler.order;

import io.rulemaker.cib.value.Score;
import io.rulemaker.cib.value.Task;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.Phase;
import io.rulemaker.rules.place.RoleFilter;
import io.rulemaker.rules.relate.BlockDependent;
import io.rulemaker.rules.relate.BlockedPrimary;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.ImpliedOrder;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Relations;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.place.ColocationLists;
import java.util.ArrayList;
import java.util.List;

/** Blocks resources that must be colocated with a resource that cannot run (OG-19, CL-27). */
record ColocationDependents(Cluster cluster, Propagation propagation, Changes changes) {

  /**
   * Blocks the dependents that the policies select if the action is an unrunnable start or
   * promotion.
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
    colocations.forEach(colocation -> apply(colocation, action));
  }

  private void apply(Colocation by, Action blocked) {
    BlockedPrimary fact =
        new BlockedPrimary(
            blocked.task().toString(),
            by.score() >= Score.INFINITY,
            filter(by.dependentRole()),
            filter(by.primaryRole()));
    List<Derivation> rules = new ArrayList<>();
    List<BlockDependent> answers =
        Relations.about(cluster, by.dependent(), rules)
            .ask(Phase.RELATE, fact, BlockDependent.class);
    for (Task task : List.of(Task.START, Task.PROMOTE)) {
      if (answers.contains(new BlockDependent(task.toString()))) {
        block(by.dependent(), task, blocked);
        ImpliedOrder reason = new ImpliedOrder(blocked.task(), task, false, Kind.BLOCK, rules);
        cluster.placementRecorder.ordered(blocked.resource, by.dependent(), reason);
      }
    }
  }

  private static RoleFilter filter(Role role) {
    return role == Role.UNKNOWN ? RoleFilter.ANY : RoleFilter.valueOf(role.name());
  }

  private static boolean someChildMayStillRun(Resource top, Task task) {
    return top.children().stream()
        .map(child -> Collectives.newest(child, task, null))
        .anyMatch(action -> action == null || action.runnable());
  }

  private void block(Resource dependent, Task task, Action primary) {
    List<Action> actions = dependent.plan.actionsCreatedFor(task);
    for (int i = actions.size() - 1; i >= 0; i--) {
      Action action = actions.get(i);
      if (action.runnable() && action.intervalMs == 0) {
        action.forbid();
        action.setReasonIfAbsent("colocation with " + primary.resource.id);
        action.setBlocker(primary);
        changes.changed(action);
        propagation.blockColocatedDependents(action);
        propagation.update(action);
      }
    }
    dependent.children().forEach(child -> block(child, task, primary));
  }
}
