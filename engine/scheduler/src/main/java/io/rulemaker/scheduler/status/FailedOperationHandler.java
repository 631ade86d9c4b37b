package io.rulemaker.scheduler.status;

import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.config.OperationSettings;
import io.rulemaker.scheduler.config.OperationSettings.FailureResponse;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.NodeScores;
import io.rulemaker.scheduler.model.OnFail;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;

/** Applies the effects of a failed operation to its resource (ST-30, ST-31). */
record FailedOperationHandler(
    Cluster cluster, SuccessfulOperationHandler successes, MigrationHistory migrations) {

  void apply(ResourceHistory history, OperationOutcome outcome) {
    OperationEntry entry = outcome.entry();
    FailureResponse response =
        OperationSettings.failureResponse(
            cluster, history.resource, history.node, entry.operation(), entry.intervalMs());
    OnFail onFail = response.onFail();
    if (outcome.status() == ExecutionStatus.NOT_INSTALLED) {
      banFromNode(history);
      onFail = onFail == OnFail.IGNORE ? OnFail.BAN : onFail;
    } else {
      Primitive connection = history.node.connection();
      if (outcome.status() == ExecutionStatus.NOT_CONNECTED
          && connection != null
          && connection.isManaged()) {
        connection.seen.fail(true);
      }
      if (isTreatedAsSuccess(onFail, entry)) {
        treatAsSuccess(history, outcome, onFail);
        return;
      }
    }
    if (onFail == OnFail.FENCE) {
      onFail = FencingLimit.of(cluster).reactionTo(history, entry);
    }
    history.lastFailure = entry;
    if (cluster.options().symmetric || outcome.exitCode() != ExitCode.NOT_INSTALLED) {
      cluster.addFailedOperation(entry.key(), history.resource, history.node, entry.xml());
    }
    history.escalate(onFail);
    applyTaskFailure(history, outcome, onFail);
    applyRoleAfterFailure(history, outcome, response.roleAfterFailure());
    applySeverity(history, outcome.status());
  }

  /**
   * Returns whether the failure is treated as a success: either it is ignored, or it is a failed
   * stop of a resource whose container will be restarted anyway.
   */
  private static boolean isTreatedAsSuccess(OnFail onFail, OperationEntry entry) {
    return onFail == OnFail.IGNORE || (onFail == OnFail.RESTART_CONTAINER && entry.is(Task.STOP));
  }

  private void treatAsSuccess(ResourceHistory history, OperationOutcome outcome, OnFail onFail) {
    successes.apply(history, outcome.asSuccess());
    history.resource.seen.ignoreFailure();
    cluster.addFailedOperation(
        outcome.entry().key(), history.resource, history.node, outcome.entry().xml());
    if (onFail == OnFail.RESTART_CONTAINER && history.reaction.compareTo(OnFail.RESTART) <= 0) {
      history.reaction = OnFail.RESTART_CONTAINER;
    }
  }

  private void applyTaskFailure(ResourceHistory history, OperationOutcome outcome, OnFail onFail) {
    OperationEntry entry = outcome.entry();
    switch (entry.task()) {
      case STOP -> NodeScores.ban(cluster, history.resource, history.node, "__stop_fail__");
      case MIGRATE_TO -> migrations.applyFailedMigrateTo(history, entry);
      case MIGRATE_FROM -> migrations.applyFailedMigrateFrom(history, entry);
      case PROMOTE -> history.setRole(Role.PROMOTED);
      case DEMOTE -> applyFailedDemote(history, outcome, onFail);
      default -> {}
    }
  }

  private static void applyFailedDemote(
      ResourceHistory history, OperationOutcome outcome, OnFail onFail) {
    if (onFail == OnFail.BLOCK) {
      history.setRole(Role.PROMOTED);
      history.resource.placement.setNextRole(Role.STOPPED);
    } else if (outcome.exitCode() == ExitCode.NOT_RUNNING) {
      history.setRole(Role.STOPPED);
    } else {
      history.setRole(Role.UNPROMOTED);
    }
  }

  private void applyRoleAfterFailure(
      ResourceHistory history, OperationOutcome outcome, Role afterwards) {
    if (outcome.entry().probe() && outcome.exitCode() == ExitCode.NOT_INSTALLED) {
      history.setRole(Role.STOPPED);
    } else {
      history.raiseToActive();
    }
    Resource resource = history.resource;
    if (afterwards != Role.STARTED && resource.placement.nextRole().below(afterwards)) {
      resource.placement.setNextRole(afterwards);
    }
    if (afterwards == Role.STOPPED) {
      NodeScores.banEverywhere(cluster, history.banTarget(), "fail-stop");
    }
  }

  private void applySeverity(ResourceHistory history, ExecutionStatus status) {
    if (status == ExecutionStatus.HARD_ERROR) {
      banFromNode(history);
    } else if (status == ExecutionStatus.FATAL_ERROR) {
      NodeScores.ban(cluster, history.banTarget(), null, "fatal-error");
    }
  }

  private void banFromNode(ResourceHistory history) {
    NodeScores.ban(cluster, history.banTarget(), history.node, "hard-error");
  }
}
