package io.rulemaker.scheduler.status;

import io.rulemaker.cib.value.Durations;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.Task;
import io.rulemaker.rules.Phase;
import io.rulemaker.rules.observe.FailCountObsolete;
import io.rulemaker.rules.observe.FailureStillCounts;
import io.rulemaker.rules.observe.RecordedFailure;
import io.rulemaker.scheduler.config.BundleAddress;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.DeferredCheck;
import io.rulemaker.scheduler.model.FailureAttributes.Failures;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Subjects;
import io.rulemaker.scheduler.request.ActionFactory;

/** Determines when failures expire and which fail counts are cleared as a result (ST-43, ST-44). */
record FailureExpiry(Cluster cluster) {

  /**
   * Returns whether the operation's result has expired. Also schedules clearing of the fail count
   * if it is obsolete.
   */
  boolean check(ResourceHistory history, OperationEntry entry) {
    Primitive resource = history.resource;
    Node node = history.node;
    boolean expired = hasTimeoutElapsed(resource, node, entry);
    boolean failedToStart = entry.lastFailure() && (entry.is(Task.START) || entry.is(Task.MONITOR));
    if (!expired && !failedToStart) {
      return false;
    }
    RecordedFailure failure = describe(resource, node, entry, expired, failedToStart);
    FailCountObsolete obsolete =
        Subjects.about(cluster, resource, node)
            .askOne(Phase.OBSERVE, failure, FailCountObsolete.class);
    if (obsolete != null) {
      ActionFactory.clearFailCount(cluster, resource, node, obsolete.reason());
    }
    return expired
        && Subjects.about(cluster, resource, node)
                .askOne(Phase.OBSERVE, failure, FailureStillCounts.class)
            == null;
  }

  private RecordedFailure describe(
      Primitive resource, Node node, OperationEntry entry, boolean expired, boolean failedToStart) {
    boolean counted = expired && FailCounts.count(cluster, resource, node, false, entry) != 0;
    boolean stillCounted = counted && FailCounts.count(cluster, resource, node, true, entry) != 0;
    return new RecordedFailure(
        expired,
        counted,
        stillCounted,
        entry.lastFailure(),
        resource.config.reconnectIntervalMs() > 0,
        failedToStart && (!expired || stillCounted) && parametersChanged(resource, node, entry));
  }

  /** Returns whether the failure timeout has elapsed since the operation (ST-43). */
  private boolean hasTimeoutElapsed(Primitive resource, Node node, OperationEntry entry) {
    long timeoutSeconds = Durations.toSeconds(resource.seen.failureTimeoutMs());
    if (timeoutSeconds <= 0 || entry.status() == ExecutionStatus.NOT_INSTALLED) {
      return false;
    }
    long changedAt = entry.changedAt();
    if (changedAt < 0) {
      return false;
    }
    boolean passed = cluster.now >= changedAt + timeoutSeconds && !awaitsFencing(resource, entry);
    if (FailCounts.count(cluster, resource, node, true, entry) != 0
        && resource.seen.failureTimeoutMs() > 0) {
      Failures failures = FailCounts.recorded(resource, node);
      cluster.requestRecheckAt(failures.lastFailure() + timeoutSeconds + 1);
    } else if (!passed && entry.lastFailure() && cluster.options().isRulemakerCluster()) {
      // A failed probe has no fail count, but can ban its resource until it expires.
      cluster.requestRecheckAt(changedAt + timeoutSeconds + 1);
    }
    return passed;
  }

  /**
   * Returns whether a failed remote connection must wait for its node to be fenced before it is
   * retried.
   */
  private boolean awaitsFencing(Primitive resource, OperationEntry entry) {
    return resource.config.reconnectIntervalMs() > 0
        && cluster.options().fencingEnabled
        && entry.recurring()
        && entry.is(Task.MONITOR)
        && resource.connectsTo() != null
        && !resource.connectsTo().wasFenced();
  }

  /** Returns whether a failed start or probe would now run with different parameters. */
  private boolean parametersChanged(Primitive resource, Node node, OperationEntry entry) {
    if (BundleAddress.isDeferred(cluster, resource)) {
      cluster.deferredChecks.add(new DeferredCheck(resource, node, entry.xml(), true));
      return false;
    }
    return Digests.of(cluster).parametersChanged(resource, node, entry);
  }
}
