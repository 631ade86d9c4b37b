package io.rulemaker.engine.status;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.model.Action;
import io.rulemaker.engine.model.Cluster;
import io.rulemaker.engine.model.Kind;
import io.rulemaker.engine.model.Lock;
import io.rulemaker.engine.model.Node;
import io.rulemaker.engine.model.Primitive;
import io.rulemaker.engine.request.ActionFactory;
import io.rulemaker.engine.request.Orderings;
import io.rulemaker.engine.value.Durations;
import io.rulemaker.engine.value.Integers;
import io.rulemaker.engine.value.Task;

/**
 * Shutdown locks, which make a resource wait for the return of the node that it was running on when
 * that node shut down (ST-56, K-2).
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

  /** Requests deletion of the history that records a lock from the CIB (AC-47). */
  public static void release(Cluster cluster, Primitive resource, Node node) {
    Action delete = ActionFactory.request(cluster, resource, Task.LRM_DELETE, node, false);
    Orderings.store(cluster, delete, resource, Task.MONITOR, Kind.SAME_NODE | Kind.CANCEL_FIRST);
  }
}
