package io.rulemaker.scheduler.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Lock;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.request.ActionFactory;
import io.rulemaker.scheduler.request.Orderings;

/**
 * Reads and releases shutdown locks, which keep a resource from starting elsewhere while its node
 * is shut down (ST-56, K-2).
 */
public final class ShutdownLocks {
  private ShutdownLocks() {}

  /** Reads the lock recorded in a history, and releases it if it has expired. */
  static void read(Cluster cluster, Primitive resource, Node node, Element history) {
    if (!cluster.options().shutdownLock) {
      return;
    }
    long since = Integers.parse(history.get("shutdown-lock")).orElse(0);
    if (since <= 0) {
      return;
    }
    long limitSeconds = Durations.toSeconds(cluster.options().shutdownLockLimitMs);
    if (limitSeconds > 0 && cluster.now - since > limitSeconds) {
      release(cluster, resource, node);
    } else {
      resource.seen.lock(new Lock(node, since));
    }
  }

  /** Requests that the history entry holding a shutdown lock be deleted from the CIB (AC-47). */
  public static void release(Cluster cluster, Primitive resource, Node node) {
    Action delete = ActionFactory.request(cluster, resource, Task.LRM_DELETE, node, false);
    Orderings.store(cluster, delete, resource, Task.MONITOR, Kind.SAME_NODE | Kind.CANCEL_FIRST);
  }
}
