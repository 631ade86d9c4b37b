package io.rulemaker.controller;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.status.MigrationBans;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.ArrayList;
import java.util.List;

/** Finds the resources that must move by a restart, although the scheduler lets them migrate. */
final class MigrationConflicts {
  private MigrationConflicts() {}

  /** Returns the IDs of those resources. */
  static List<String> in(Cluster cluster, Deadlock deadlock) {
    List<String> ids = new ArrayList<>();
    for (GraphAction step : deadlock.graph().actions()) {
      if (step.isResourceOperation()
          && cluster.actions.get(step.id() - 1).resource instanceof Primitive resource
          && resource.mayMigrate()
          && (step.is(Task.MIGRATE_TO)
              ? isInCycle(step, deadlock) || needsRestart(resource, cluster)
              : startsOverArrival(step, resource))) {
        ids.add(resource.id);
      }
    }
    return ids;
  }

  /**
   * If a resource is ordered after a clone that restarts, its migration waits for the clone's
   * start, and the clone's stop waits for the migration (OG-37).
   */
  private static boolean isInCycle(GraphAction migration, Deadlock deadlock) {
    return !deadlock.executable().contains(migration.id())
        && !deadlock.mayResolve(List.of(migration));
  }

  /** A migration applies no new parameters, and does not replace a restart after a prerequisite. */
  private static boolean needsRestart(Primitive resource, Cluster cluster) {
    boolean follows =
        ImpliedRestart.causesOf(resource).stream()
            .anyMatch(cause -> cause.resource instanceof Primitive && !cause.pseudo());
    return (follows || MigrationBans.of(cluster).isRedefined(resource))
        && resource.seen.pendingTask() != Task.MIGRATE_TO;
  }

  /**
   * If an ordering prevents the rest of a migration, the scheduler omits the stop on its target.
   */
  private static boolean startsOverArrival(GraphAction step, Primitive resource) {
    Node target = resource.migrationTarget();
    return step.is(Task.START) && target != null && target.name.equals(step.node());
  }
}
