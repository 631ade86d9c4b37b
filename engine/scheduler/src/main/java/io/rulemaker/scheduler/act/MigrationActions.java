package io.rulemaker.scheduler.act;

import io.rulemaker.cib.value.Task;
import io.rulemaker.rules.Phase;
import io.rulemaker.rules.act.MayMigrate;
import io.rulemaker.rules.act.MigrationCandidate;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Subjects;
import io.rulemaker.scheduler.request.ActionFactory;
import io.rulemaker.scheduler.request.Orderings;

/**
 * Creates the actions for live migration (AC-41 to AC-43): the start becomes a pseudo-action, and
 * {@code migrate_to} and {@code migrate_from} replace it. Whether the migration actually happens is
 * determined later, when flags are propagated along the {@link Kind#MIG_GATE} orderings.
 */
final class MigrationActions {
  private static final int GATED = Kind.ORDER | Kind.MIG_GATE;

  private MigrationActions() {}

  /** Returns whether a moving resource may use live migration. */
  static boolean mayMigrate(Cluster cluster, Primitive resource, Node current) {
    MigrationCandidate candidate =
        new MigrationCandidate(
            resource.mayMigrate(),
            resource.isManaged(),
            resource.hasFailed(),
            resource.seen.startPending(),
            current.unclean(),
            resource.placement.assigned().unclean());
    return !Subjects.about(cluster, resource, current)
        .ask(Phase.ACT, candidate, MayMigrate.class)
        .isEmpty();
  }

  /**
   * Creates a migration from the current to the assigned node, or resumes an interrupted migration.
   */
  static void create(Cluster cluster, Primitive resource, Node current) {
    Node target = resource.placement.assigned();
    Action start = ActionFactory.request(cluster, resource, Task.START, target, true);
    Action stop = ActionFactory.request(cluster, resource, Task.STOP, current, true);
    start.makePseudo();
    start.allowMigration();
    stop.allowMigration();
    if (resource.migrationTarget() != null) {
      step(cluster, resource, Task.MIGRATE_FROM, target, current, target);
      Orderings.store(cluster, resource, Task.MONITOR, resource, Task.MIGRATE_FROM, Kind.ORDER);
    } else {
      Action departure = step(cluster, resource, Task.MIGRATE_TO, current, current, target);
      if (!resource.config.remoteConnection()) {
        departure.meta.put("record-pending", "true");
      }
      step(cluster, resource, Task.MIGRATE_FROM, target, current, target);
      Orderings.store(cluster, resource, Task.MONITOR, resource, Task.MIGRATE_TO, Kind.ORDER);
      Orderings.store(cluster, resource, Task.MIGRATE_TO, resource, Task.MIGRATE_FROM, GATED);
    }
    Orderings.store(cluster, resource, Task.MIGRATE_FROM, resource, Task.STOP, GATED);
    Orderings.store(
        cluster, resource, Task.MIGRATE_FROM, resource, Task.START, GATED | Kind.ELSE_REAL);
  }

  private static Action step(
      Cluster cluster, Primitive resource, Task task, Node where, Node source, Node target) {
    Action action = ActionFactory.request(cluster, resource, task, where, true);
    action.allowMigration();
    action.meta.put("migrate_source", source.name);
    action.meta.put("migrate_target", target.name);
    return action;
  }
}
