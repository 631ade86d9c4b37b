package io.rulemaker.scheduler.act;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.ActionKey;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.KeyedActions;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.OperationDefinition;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.place.ExecutorScope;
import io.rulemaker.scheduler.request.ActionFactory;
import io.rulemaker.scheduler.request.Actions;
import io.rulemaker.scheduler.request.Orderings;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Schedules, keeps or cancels the recurring operations of a primitive (AC-28 to AC-34). */
final class RecurringOperations {
  /**
   * Tasks that cannot recur: one-time operations and the cluster's internal actions. A recurring
   * operation named {@code do_shutdown}, for example, would otherwise shut the node down.
   */
  private static final Set<Task> NON_RECURRING_TASKS =
      EnumSet.of(
          Task.START,
          Task.STOP,
          Task.PROMOTE,
          Task.DEMOTE,
          Task.RELOAD_AGENT,
          Task.MIGRATE_TO,
          Task.MIGRATE_FROM,
          Task.STONITH,
          Task.DO_SHUTDOWN,
          Task.MAINTENANCE_NODES,
          Task.CLEAR_FAILCOUNT,
          Task.LRM_DELETE,
          Task.CANCEL,
          Task.NOTIFY);

  private final Cluster cluster;
  private final Primitive resource;

  /**
   * The start action on the assigned node, or null if the resource will not run there. Recurring
   * operations for active roles depend on this action.
   */
  private final Action start;

  private RecurringOperations(Cluster cluster, Primitive resource) {
    this.cluster = cluster;
    this.resource = resource;
    Node assigned = resource.placement.assigned();
    boolean runs = resource.nextRole() != Role.STOPPED || !resource.isManaged();
    this.start =
        assigned != null && !assigned.maintenance() && runs
            ? ActionFactory.request(cluster, resource, Task.START, assigned, true)
            : null;
  }

  /** Creates the recurring actions that the configured operations and the planned role require. */
  static void create(Cluster cluster, Primitive resource) {
    if (resource.isBlocked() || resource.seen.maintenance()) {
      return;
    }
    RecurringOperations operations = new RecurringOperations(cluster, resource);
    for (OperationDefinition definition : resource.operations) {
      if (isValid(resource.operations, definition)) {
        operations.create(definition);
      }
    }
  }

  /**
   * Returns whether a configured operation is a valid, enabled recurring operation. Duplicates,
   * which have the same name and interval, are all invalid (AC-29).
   */
  private static boolean isValid(List<OperationDefinition> all, OperationDefinition operation) {
    if (operation.intervalMs() <= 0
        || !operation.enabled()
        || NON_RECURRING_TASKS.contains(Task.of(operation.name()))
        || operation.name().equals("delete")
        || (operation.role() != null && Role.parse(operation.role()).isEmpty())) {
      return false;
    }
    return all.stream()
        .noneMatch(
            other ->
                other != operation
                    && other.intervalMs() == operation.intervalMs()
                    && other.name().equals(operation.name()));
  }

  private void create(OperationDefinition operation) {
    Role role = operation.role() == null ? null : Role.parse(operation.role()).orElseThrow();
    String key = ActionKey.text(resource.id, operation.name(), operation.intervalMs());
    if (role != Role.STOPPED) {
      if (start != null) {
        scheduleForActiveRole(operation, role, key);
      }
    } else if (resource.isUnique()) {
      for (Node node : cluster.nodes) {
        if (!ExecutorScope.withholds(cluster, resource, node)) {
          scheduleForStoppedRole(operation, key, node);
        }
      }
    }
  }

  /**
   * Schedules a recurring operation for an active role. If the operation's role differs from the
   * resource's next role, cancels the operation instead, because it would report a failure after
   * the role change (AC-31).
   */
  private void scheduleForActiveRole(OperationDefinition operation, Role role, String key) {
    Node node = resource.placement.assigned();
    Action running = runningOn(key, node);
    boolean continues = !start.required() && running != null && !running.reissued();
    Role next = resource.nextRole();
    if (role == null ? next == Role.PROMOTED : role != next) {
      if (continues) {
        cancel(operation, node, roleChangeTask());
      }
      return;
    }
    Action action =
        ActionFactory.request(cluster, resource, key, operation.name(), node, continues);
    if (!start.runnable() || !node.isOnlineAndClean()) {
      action.forbid();
    }
    if (resource.nextRole() == Role.PROMOTED) {
      action.meta.put("op_target_rc", "8");
    }
    if (resource.isManaged()) {
      Orderings.store(cluster, resource, Task.START, action, Kind.FORCE | Kind.BLOCK);
      Orderings.store(cluster, resource, Task.RELOAD_AGENT, action, Kind.FORCE | Kind.BLOCK);
      if (resource.nextRole() == Role.PROMOTED) {
        Orderings.store(cluster, resource, Task.PROMOTE, action, Kind.ORDER | Kind.BLOCK);
      } else if (resource.role() == Role.PROMOTED) {
        Orderings.store(cluster, resource, Task.DEMOTE, action, Kind.ORDER | Kind.BLOCK);
      }
    }
  }

  /**
   * Returns the promote, demote or stop task that must wait for a monitor's cancellation, or null
   * if there is none.
   */
  private Task roleChangeTask() {
    return switch (resource.role()) {
      case PROMOTED -> Task.DEMOTE;
      case STARTED, UNPROMOTED ->
          switch (resource.nextRole()) {
            case PROMOTED -> Task.PROMOTE;
            case STOPPED -> Task.STOP;
            default -> null;
          };
      default -> null;
    };
  }

  /**
   * Schedules an operation for the Stopped role, which verifies that the resource is inactive on
   * nodes it is not assigned to (AC-32).
   */
  private void scheduleForStoppedRole(OperationDefinition operation, String key, Node node) {
    boolean running = runningOn(key, node) != null;
    if (node == resource.placement.assigned()) {
      Role next = resource.nextRole();
      if (running) {
        boolean starts = next == Role.STARTED || next == Role.UNPROMOTED;
        cancel(operation, node, starts ? Task.START : null);
      }
      return;
    }
    Action action = ActionFactory.request(cluster, resource, key, operation.name(), node, running);
    action.meta.put("op_target_rc", "7");
    if (resource.isManaged()) {
      for (Action probe : Actions.withTask(resource, Task.MONITOR, node)) {
        Orderings.store(cluster, probe, action, Kind.BLOCK);
      }
    }
    for (Action stop : Actions.withTask(resource, Task.STOP, node)) {
      orderMonitorAfterStop(stop, action);
    }
    if (!node.isOnlineAndClean()) {
      action.forbid();
    }
  }

  /** Orders a Stopped-role monitor after the resource's stop on the same node. */
  private void orderMonitorAfterStop(Action stop, Action action) {
    if (stop.required() && action.required() && !resource.isManaged()) {
      action.makeOptional();
    }
    if (!stop.runnable()) {
      action.forbid();
    }
    if (resource.isManaged()) {
      Orderings.store(cluster, stop, action, Kind.FORCE | Kind.BLOCK);
    }
  }

  /**
   * Returns the action that represents a recurring operation already running on the node, or null
   * if the operation is not running there (AC-30).
   */
  private Action runningOn(String key, Node node) {
    KeyedActions known = resource.plan.keyed(key);
    return known == null ? null : known.oldestExactlyOn(node);
  }

  private void cancel(OperationDefinition operation, Node node, Task before) {
    Action cancel =
        ActionFactory.cancel(cluster, resource, operation.name(), operation.intervalMs(), node);
    if (before != null) {
      Orderings.store(cluster, cancel, resource, before, Kind.BLOCK);
    }
  }
}
