package io.rulemaker.scheduler.status;

import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.OnFail;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.request.ActionFactory;

/** Applies the effects of successful and pending operations to a resource (ST-33 to ST-36). */
record SuccessfulOperationHandler(Cluster cluster, MigrationHistory migrations) {

  /** Applies an operation that counts as successful (ST-33). */
  void apply(ResourceHistory history, OperationOutcome outcome) {
    OperationEntry entry = outcome.entry();
    boolean clearsFailure = true;
    if (outcome.masked() || outcome.exitCode() == ExitCode.NOT_INSTALLED) {
      history.setRole(Role.STOPPED);
      clearsFailure = false;
    } else if (outcome.exitCode() != ExitCode.NOT_RUNNING) {
      switch (entry.task()) {
        case START, MIGRATE_FROM -> history.setRole(Role.STARTED);
        case STOP -> history.setRole(Role.STOPPED);
        case PROMOTE -> history.setRole(Role.PROMOTED);
        case DEMOTE -> {
          history.setRole(Role.UNPROMOTED);
          clearsFailure = history.reaction == OnFail.DEMOTE;
        }
        case MIGRATE_TO -> {
          // The resulting state depends on the target node's history.
          migrations.applyMigrateTo(history, entry);
          return;
        }
        default -> {
          history.raiseToActive();
          clearsFailure = entry.is(Task.MONITOR) && isSameOperationAsLastFailure(history, entry);
        }
      }
    }
    if (clearsFailure && (isClearedBySuccess(history) || completesFailedStop(history, entry))) {
      history.discardFailures();
    }
  }

  /** Returns whether a stop that the {@link FencingLimit} has retried needs no more fencing. */
  private boolean completesFailedStop(ResourceHistory history, OperationEntry entry) {
    return history.reaction == OnFail.FENCE
        && entry.is(Task.STOP)
        && isSameOperationAsLastFailure(history, entry)
        && cluster.options().isRulemakerCluster();
  }

  private static boolean isSameOperationAsLastFailure(
      ResourceHistory history, OperationEntry entry) {
    return history.lastFailure != null && history.lastFailure.key().equals(entry.key());
  }

  /**
   * Returns whether a later success clears the failure reaction. Some reactions, such as a ban,
   * persist (ST-35).
   */
  private static boolean isClearedBySuccess(ResourceHistory history) {
    return switch (history.reaction) {
      case IGNORE, DEMOTE, RESTART, RESTART_CONTAINER, BLOCK -> true;
      case RESET_REMOTE -> history.resource.config.reconnectIntervalMs() == 0;
      case BAN, STOP, STANDBY, FENCE -> false;
    };
  }

  /** Applies an operation that is still in progress (ST-36). */
  void applyPending(ResourceHistory history, OperationEntry entry) {
    if (isSupersededByFailure(history.lastFailure, entry)) {
      return;
    }
    switch (entry.task()) {
      case START -> {
        // On a lost node it never ends, and would be repeated wherever the resource is recovered.
        if (history.node.online() || !cluster.options().isRulemakerCluster()) {
          history.resource.seen.markStartPending();
        }
        history.setRole(history.activeRole());
      }
      case PROMOTE -> history.setRole(Role.PROMOTED);
      case MIGRATE_TO -> stopAtTarget(history, entry);
      case MIGRATE_FROM -> migrations.applyPendingMigrateFrom(history);
      default -> {}
    }
    if (!entry.probe()) {
      history.resource.seen.expect(entry.task(), history.node);
    }
  }

  /** Returns whether a pending entry is superseded by a failure of the same operation. */
  private static boolean isSupersededByFailure(OperationEntry failure, OperationEntry entry) {
    return failure != null
        && failure.operation().equals(entry.operation())
        && failure.intervalMs() == entry.intervalMs()
        && failure.changedAt() >= 0
        && failure.changedAt() >= entry.changedAt();
  }

  /**
   * Requests a stop on the migration target if the source node is unclean, because the resource may
   * be partially active on the target.
   */
  private void stopAtTarget(ResourceHistory history, OperationEntry entry) {
    Node target = cluster.nodes.named(entry.xml().get("migrate_target"));
    if (history.node.unclean() && target != null) {
      ActionFactory.request(cluster, history.resource, Task.STOP, target, false);
    }
  }
}
