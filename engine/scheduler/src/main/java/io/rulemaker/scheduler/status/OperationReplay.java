package io.rulemaker.scheduler.status;

import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.NodeScores;
import io.rulemaker.scheduler.model.Role;

/** Replays the operations of a history in order (ST-26). */
final class OperationReplay {
  private final Cluster cluster;
  private final FailureExpiry expiry;
  private final ResultClassifier classifier;
  private final SuccessfulOperationHandler successes;
  private final FailedOperationHandler failures;

  OperationReplay(Cluster cluster, MigrationHistory migrations) {
    this.cluster = cluster;
    this.expiry = new FailureExpiry(cluster);
    this.classifier = new ResultClassifier(cluster);
    this.successes = new SuccessfulOperationHandler(cluster, migrations);
    this.failures = new FailedOperationHandler(cluster, successes, migrations);
  }

  void apply(ResourceHistory history, OperationEntry entry) {
    if (!entry.isStateRevealing()) {
      return;
    }
    boolean expired = expiry.check(history, entry) && !isConclusiveProbe(entry);
    OperationOutcome outcome = classifier.classify(history, entry, expired);
    if (expired && handleExpired(history, outcome)) {
      return;
    }
    history.masked = outcome.masked() ? entry : null;
    if (outcome.masked()) {
      handleMaskedProbe(history, entry);
    }
    switch (outcome.status()) {
      case DONE -> successes.apply(history, outcome);
      case PENDING -> successes.applyPending(history, entry);
      default -> failures.apply(history, outcome);
    }
  }

  /**
   * Returns whether the entry is a probe that determined the resource's state. Such a probe never
   * expires, because it is still the best available information (ST-45).
   */
  private static boolean isConclusiveProbe(OperationEntry entry) {
    return entry.probe() && ExitCode.isConclusive(entry.exitCode());
  }

  /** Handles an expired result. Returns true if the result needs no further processing (ST-47). */
  private boolean handleExpired(ResourceHistory history, OperationOutcome outcome) {
    OperationEntry entry = outcome.entry();
    if (outcome.masked() && entry.exitCode() != entry.expected()) {
      if (!history.active()) {
        history.setRole(Role.UNKNOWN);
      }
      return true;
    }
    if (outcome.exitCode() == entry.expected()) {
      return false;
    }
    if (!entry.recurring()) {
      return true;
    }
    if (history.node.isOnlineAndClean()) {
      history.resource.seen.addExpiredResult(entry.xml());
      return true;
    }
    return false;
  }

  /** Handles a failed probe that only shows that the resource cannot run on the node (ST-28). */
  private void handleMaskedProbe(ResourceHistory history, OperationEntry entry) {
    history.setRole(Role.STOPPED);
    cluster.addFailedOperation(entry.key(), history.resource, history.node, entry.xml());
    NodeScores.ban(cluster, history.banTarget(), history.node, "masked-probe-failure");
  }
}
