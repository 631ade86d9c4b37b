package io.rulemaker.membership.leader.registry;

import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.Timers;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.lease.CommittedCib;
import io.rulemaker.membership.lease.Term;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The followers, including the leader's own node, that have sent a {@code LeaveRequest}: they run
 * no managed resources and accept no further actions. Such a node may exit once the CIB no longer
 * lists it as up, so that no leader fences it.
 */
public final class LeaveRequestTracker {
  private final LocalNode self;
  private final Outbox out;
  private final Term term;
  private final CommittedCib committed;
  private final Set<String> nodes = new HashSet<>();
  private boolean canExit;

  public LeaveRequestTracker(LocalNode self, Outbox out, Term term, CommittedCib committed) {
    this.self = self;
    this.out = out;
    this.term = term;
    this.committed = committed;
  }

  public void add(String node) {
    if (nodes.add(node) && node.equals(self.name())) {
      // The timer lets this node exit even if the updated node list cannot be persisted.
      out.timer(Timers.LEAVE_REQUEST, 2 * self.lossDetectionMs());
    }
  }

  /**
   * Returns whether a node has sent a {@code LeaveRequest}. Such a node never counts as lost and
   * need not be listed as possibly active.
   */
  public boolean has(String node) {
    return nodes.contains(node);
  }

  /** Forgets a node that has exited or restarted. */
  public void forget(String node) {
    nodes.remove(node);
  }

  /** Returns whether the leader's own node may exit. */
  public boolean canExit() {
    return canExit;
  }

  /**
   * Allows the leaving nodes to exit once the CIB no longer lists them, or immediately if the CIB
   * cannot be changed.
   *
   * @param isCommitted returns {@link MemberMessage.LeaveResponse#committed} for a node
   */
  public void releaseUnlisted(
      boolean soleWriter, boolean replicationIdle, Predicate<String> isCommitted) {
    boolean canWrite = term.quorate() && soleWriter;
    for (String node : List.copyOf(nodes)) {
      if (canWrite && (!replicationIdle || committed.activeNodes().contains(node))) {
        continue;
      }
      if (node.equals(self.name())) {
        canExit = true;
      } else {
        String instance = term.followers().instance(node);
        out.send(
            node, new MemberMessage.LeaveResponse(term.number(), instance, isCommitted.test(node)));
      }
    }
  }
}
