package io.rulemaker.scheduler.act;

import io.rulemaker.cib.value.Task;
import io.rulemaker.rules.Phase;
import io.rulemaker.rules.act.ActiveTwice;
import io.rulemaker.rules.act.StopInstances;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Placement;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.model.Subjects;
import io.rulemaker.scheduler.request.ActionFactory;
import io.rulemaker.scheduler.status.Obligations;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Creates the actions that take a primitive from its current to its planned state (AC-14). */
final class PrimitiveActions {
  private final Cluster cluster;
  private final Primitive resource;
  private final Placement placement;
  private final Node current;
  private final RoleActions steps;
  private boolean needStop;
  private boolean needPromote;
  private boolean migrates;

  PrimitiveActions(Cluster cluster, Primitive resource) {
    this.cluster = cluster;
    this.resource = resource;
    this.placement = resource.placement;
    this.current = resource.currentNode();
    this.steps = new RoleActions(cluster, resource);
  }

  /** Creates the actions of a primitive, which may be a clone instance or a group member. */
  void create() {
    stopDanglingMigrations();
    if (placement.restartDeferred() && current == null && placement.assigned() != null) {
      steps.perform(Task.START, true); // It would restart a dependent that cannot start (ST-28b).
      return;
    }
    boolean moves =
        current != null
            && placement.assigned() != null
            && current != placement.assigned()
            && !resource.nextRole().below(Role.STARTED);
    if (moves) {
      needStop = true;
      migrates = MigrationActions.mayMigrate(cluster, resource, current);
    }
    resumeOrAbandonMigration();
    if (resource.seen.startPending()) {
      ActionFactory.request(cluster, resource, Task.START, placement.assigned(), true)
          .keepInGraph();
    }
    if (!moves) {
      requireOwedRestart();
      checkRestartRequired();
    }
    restart();
    changeRole();
    repeatPendingPromotion();
    RecurringOperations.create(cluster, resource);
    if (migrates) {
      MigrationActions.create(cluster, resource, current);
    }
  }

  /**
   * Schedules another promote action if a promotion is still in progress, so that dependent actions
   * have something to wait for. A resource with a pending promotion is already treated as Promoted,
   * so the plan would otherwise contain no promote action. The node runs the two promotions in
   * sequence.
   */
  private void repeatPendingPromotion() {
    if (resource.seen.pendingTask() == Task.PROMOTE
        && resource.seen.pendingNode() == placement.assigned()
        && resource.nextRole() == Role.PROMOTED) {
      steps.perform(Task.PROMOTE, false);
    }
  }

  private void stopDanglingMigrations() {
    for (Node source : List.copyOf(resource.seen.danglingSources)) {
      ActionFactory.request(cluster, resource, Task.STOP, source, false);
    }
  }

  /**
   * Resumes or abandons an interrupted migration, and handles a resource that is active on multiple
   * nodes (AC-14 steps 4 and 5).
   */
  private void resumeOrAbandonMigration() {
    Node source = resource.migrationSource();
    Node target = resource.migrationTarget();
    boolean resumes =
        source != null
            && target != null
            && migrates
            && resource.seen.activeOn.size() == 2
            && current == source
            && placement.assigned() == target;
    if (resumes) {
      return;
    }
    if (source != null || target != null) {
      needStop = true;
      migrates = false;
      resource.plan.abandonMigration();
    } else if (resource.isMultipleActive()) {
      String policy = resource.config.multipleActive().name().toLowerCase(Locale.ROOT);
      StopInstances response =
          Subjects.about(cluster, resource, null)
              .askOne(Phase.ACT, new ActiveTwice(policy), StopInstances.class);
      if (response != null) {
        needStop = true;
        if (response.keepExpected()) {
          resource.plan.markUnexpectedStop();
        }
      }
    }
  }

  /** Restarts an instance that was still running when its prerequisite was activated. */
  private void requireOwedRestart() {
    if (current == null || placement.assigned() != current || !resource.isManaged()) {
      return;
    }
    Set<String> causes =
        Obligations.of(cluster).get(Obligations.Attribute.RESTART, resource, current);
    if (!causes.isEmpty()) {
      needStop = true;
      ActionFactory.request(cluster, resource, Task.START, current, false)
          .explain("earlier " + String.join(" and ", causes) + " start");
    }
  }

  /** Determines whether a resource that does not move must still restart (AC-14 step 7). */
  private void checkRestartRequired() {
    if (resource.hasFailed()) {
      if (resource.stopsToRecover()) {
        needStop = true;
      } else if (resource.nextRole() == Role.PROMOTED) {
        needPromote = true;
      }
    } else if (resource.isBlocked()) {
      needStop = true;
    } else if (resource.role().above(Role.STARTED)
        && current != null
        && placement.assigned() != null) {
      Action start =
          ActionFactory.request(cluster, resource, Task.START, placement.assigned(), true);
      needStop |= start.required();
    }
  }

  /**
   * Creates the actions of a restart (AC-15). Every active resource gets at least an optional stop
   * and start.
   */
  private void restart() {
    Role now = resource.role();
    steps.restarting = true;
    Role role = now;
    while (role != Role.STOPPED) {
      RoleStep step = RoleStep.nextStepToward(role, Role.STOPPED);
      steps.perform(step.task(), !needStop);
      role = step.reached();
    }
    if (!now.above(resource.nextRole()) && !resource.isBlocked()) {
      while (role != now) {
        RoleStep step = RoleStep.nextStepToward(role, now);
        boolean promotion = step.task() == Task.PROMOTE;
        steps.perform(step.task(), !needStop && !(promotion && needPromote));
        role = step.reached();
      }
    }
    steps.restarting = false;
  }

  /** Creates the actions that lead from the current role to the next role (AC-16). */
  private void changeRole() {
    Role role = resource.role();
    while (role != resource.nextRole()) {
      RoleStep step = RoleStep.nextStepToward(role, resource.nextRole());
      if (step == null) {
        return;
      }
      steps.perform(step.task(), false);
      role = step.reached();
    }
  }
}
