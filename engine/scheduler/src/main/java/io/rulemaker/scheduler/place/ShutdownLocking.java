package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Durations;
import io.rulemaker.rules.place.ShutdownLock;
import io.rulemaker.rules.place.ShutdownLockVoid;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Lock;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeScores;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.status.ShutdownLocks;
import java.util.Comparator;

/** Applies and releases shutdown locks (K-2 to K-4); see {@link Lock}. */
record ShutdownLocking(Cluster cluster, ConclusionApplier applier) {

  void apply() {
    cluster.placeConclusions.of(ShutdownLockVoid.class).stream()
        .sorted(Comparator.comparing(ShutdownLockVoid::resource))
        .forEach(this::release);
    cluster.placeConclusions.of(ShutdownLock.class).stream()
        .sorted(Comparator.comparing(ShutdownLock::resource).thenComparing(ShutdownLock::node))
        .forEach(this::lock);
  }

  /** Releases a recorded lock and clears it from the CIB. */
  private void release(ShutdownLockVoid released) {
    Primitive resource = primitive(released.resource());
    Node node = applier.node(ShutdownLock.SOURCE, released.node());
    if (resource != null && node != null) {
      ShutdownLocks.release(cluster, resource, node);
    }
  }

  /** Bans a resource from every node except the one it is locked to. */
  private void lock(ShutdownLock lock) {
    Primitive resource = primitive(lock.resource());
    Node home = applier.node(ShutdownLock.SOURCE, lock.node());
    if (resource == null || home == null) {
      return;
    }
    Lock recorded = resource.seen.lock();
    if (home.unclean() && (recorded == null || home != recorded.node())) {
      return; // Do not lock a resource to a node that must be fenced.
    }
    resource.placement.lock(new Lock(home, lock.since()));
    long limitSeconds = Durations.toSeconds(cluster.options().shutdownLockLimitMs);
    if (limitSeconds > 0) {
      cluster.requestRecheckAt(lock.since() + limitSeconds + 1);
    }
    for (Node node : cluster.nodes) {
      if (node != home) {
        NodeScores.ban(cluster, resource, node, ShutdownLock.SOURCE);
      }
    }
  }

  private Primitive primitive(String id) {
    Resource resource = applier.resource(ShutdownLock.SOURCE, id);
    return resource instanceof Primitive primitive ? primitive : null;
  }
}
