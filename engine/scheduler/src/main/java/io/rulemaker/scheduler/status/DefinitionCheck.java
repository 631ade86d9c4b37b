package io.rulemaker.scheduler.status;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.config.BundleAddress;
import io.rulemaker.scheduler.config.OperationSettings;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.ActionKey;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.DeferredCheck;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.request.ActionFactory;
import io.rulemaker.scheduler.request.Orderings;
import io.rulemaker.scheduler.request.Unfencing;

/** Requests a restart, reload or cancellation if an operation's definition changed (AC-25). */
record DefinitionCheck(Cluster cluster) {
  private static final String REASON = "resource definition change";

  /** Checks an operation now, or defers the check if its parameters depend on the assignment. */
  void check(Primitive resource, Node node, OperationEntry entry) {
    if (BundleAddress.isDeferred(cluster, resource)) {
      cluster.deferredChecks.add(new DeferredCheck(resource, node, entry.xml(), false));
    } else {
      checkNow(resource, node, entry);
    }
  }

  /** Checks an operation, and clears the fail count if its definition changed (AC-44). */
  void checkNow(Primitive resource, Node node, OperationEntry entry) {
    if (respond(resource, node, entry)
        && FailCounts.of(cluster, resource, node, true, false) != 0) {
      ActionFactory.clearFailCount(cluster, resource, node, "action definition changed");
    }
  }

  /**
   * Requests the actions that a changed definition requires, preferring a reload to a restart
   * (AC-25). Ignores changes to private parameters only if their values may be masked (AC-27): in
   * sanitized input, or if redaction has removed the entry's main digest.
   *
   * @return whether the recorded operation no longer matches the configuration
   */
  private boolean respond(Primitive resource, Node node, OperationEntry entry) {
    if (entry.recurring()
        && OperationSettings.find(resource, entry.operation(), entry.intervalMs(), true) == null) {
      if (cluster.options().cancelRemovedActions) {
        cancel(resource, node, entry);
      }
      return true;
    }
    Digests.Comparison comparison = Digests.of(cluster).compare(resource, node, entry);
    if (!hasChanged(comparison)) {
      return false;
    }
    if (!comparison.restartDiffers() && entry.recurring()) {
      reschedule(resource, node, entry);
    } else if (isReloadable(comparison, entry)) {
      reload(resource, node);
    } else {
      restart(resource, node, entry);
    }
    return true;
  }

  /** Returns whether only a restart applies the changed definition of a non-recurring operation. */
  boolean requiresRestart(Primitive resource, Node node, OperationEntry entry) {
    Digests.Comparison comparison = Digests.of(cluster).compare(resource, node, entry);
    return hasChanged(comparison) && !isReloadable(comparison, entry);
  }

  private boolean hasChanged(Digests.Comparison comparison) {
    boolean masked = comparison.privateOnly() && (cluster.sanitizedInput || !comparison.recorded());
    return !masked && (comparison.restartDiffers() || comparison.differs());
  }

  private static boolean isReloadable(Digests.Comparison comparison, OperationEntry entry) {
    return !comparison.restartDiffers()
        && entry.xml().has("op-restart-digest")
        && !(comparison.ownParameters() && comparison.recorded());
  }

  /** Cancels a recurring operation (AC-34). */
  void cancel(Primitive resource, Node node, OperationEntry entry) {
    Action cancel =
        ActionFactory.cancel(cluster, resource, entry.operation(), entry.intervalMs(), node);
    String callId = entry.xml().get("call-id");
    if (callId != null) {
      cancel.meta.put("call-id", callId);
    }
    Orderings.store(cluster, resource, Task.STOP, cancel, Kind.ORDER);
  }

  /**
   * Requires the operation to run again on the resource's assigned node. If the operation is a
   * start, the preceding stop also becomes required.
   */
  private void restart(Primitive resource, Node node, OperationEntry entry) {
    boolean partOfStart =
        !entry.recurring()
            && switch (entry.task()) {
              case MONITOR, MIGRATE_FROM, PROMOTE, DEMOTE -> true;
              default -> false;
            };
    String task = partOfStart ? Task.START.toString() : entry.operation();
    String key = ActionKey.text(resource.id, task, entry.intervalMs());
    Action again = ActionFactory.request(cluster, resource, key, task, null, false);
    again.explain(REASON);
    Unfencing.trigger(cluster, resource, node, "Device parameters changed");
    if (!entry.recurring()) {
      MigrationBans.of(cluster).recordRedefinition(resource);
    }
  }

  private void reload(Primitive resource, Node node) {
    if (!resource.isManaged() || resource.hasFailed()) {
      return;
    }
    if (resource.seen.startPending()) {
      ActionFactory.request(cluster, resource, Task.STOP, node, false);
      return;
    }
    Unfencing.trigger(cluster, resource, node, "Device parameters changed (reload)");
    Action reload = ActionFactory.request(cluster, resource, Task.RELOAD_AGENT, node, false);
    reload.setReasonIfAbsent(REASON);
    // Cancel the reload if a stop or demote is required anyway.
    for (Task task : new Task[] {Task.STOP, Task.DEMOTE}) {
      Orderings.store(cluster, reload, resource, task, Kind.ORDER | Kind.CANCEL_FIRST);
    }
  }

  private void reschedule(Primitive resource, Node node, OperationEntry entry) {
    Unfencing.trigger(cluster, resource, node, "Device parameters changed (reschedule)");
    String key = ActionKey.text(resource.id, entry.operation(), entry.intervalMs());
    Action again = ActionFactory.request(cluster, resource, key, entry.operation(), node, true);
    again.reissue();
  }
}
