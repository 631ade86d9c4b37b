package io.rulemaker.membership.core;

import io.rulemaker.membership.status.StatusReplica;
import java.util.HashSet;
import java.util.Set;

/**
 * Decides whether to believe an executor that has accepted a higher term than the leader's. It can
 * register only after a re-election, so a compromised executor could force any number of those.
 *
 * <p>Executors accept only leaders with quorum, and the members know the term of every such leader.
 * There are two exceptions, each of which allows one re-election: the executor has not registered
 * since the cluster started, so the members may have lost their votes, or the peer of a {@code
 * two_node} member was absent, and may have had quorum alone.
 */
public final class ExecutorTerms {
  private final StatusReplica replica;
  private final Set<String> believed = new HashSet<>();
  private boolean peerWasLost;

  ExecutorTerms(StatusReplica replica, NodeTables tables) {
    tables.add(believed);
    this.replica = replica;
  }

  /** Records that the other member of a {@code two_node} cluster has left the view. */
  public void recordPeerLost() {
    peerWasLost = true;
    believed.clear();
  }

  /** Returns whether an executor may cause a re-election now, and if so, counts it. */
  public boolean tryBelieve(String executor) {
    boolean registered =
        replica.acknowledgements().stream().anyMatch(each -> each.node().equals(executor));
    return (peerWasLost || !registered) && believed.add(executor);
  }
}
