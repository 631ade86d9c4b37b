package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.Timers;
import io.rulemaker.engine.member.configuration.Replication;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.lease.Term;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The followers, including the leader's own node, that have sent a {@code Farewell}: they run no
 * resources and accept no further actions. Each may exit once the CIB no longer lists it as up, so
 * that no leader fences it.
 */
final class LeaveRequestTracker {
  private final Core core;
  private final Term term;
  private final Replication documents;
  private final Set<String> nodes = new HashSet<>();
  private boolean canExit;

  LeaveRequestTracker(Core core, Term term, Replication documents) {
    this.core = core;
    this.term = term;
    this.documents = documents;
  }

  /** Adds a node. */
  void add(String node) {
    if (nodes.add(node) && node.equals(core.node())) {
      core.out.timer(
          Timers.LEAVE_REQUEST, 2 * core.leaseMs()); // in case the change cannot be persisted
    }
  }

  /**
   * Returns whether a node has sent a {@code Farewell}, so it neither counts as lost nor has to be
   * listed in the CIB.
   */
  boolean has(String node) {
    return nodes.contains(node);
  }

  /** Forgets a node that has exited or restarted. */
  void forget(String node) {
    nodes.remove(node);
  }

  /** Returns whether the leader's own node may exit. */
  boolean canExit() {
    return canExit;
  }

  /**
   * Dismisses the nodes that the CIB no longer lists, or all of them if the CIB cannot be changed.
   */
  void dismiss() {
    boolean possible = term.quorate() && documents.isSoleWriter();
    for (String node : List.copyOf(nodes)) {
      if (possible && !(documents.idle() && !documents.named().contains(node))) {
        continue;
      }
      if (node.equals(core.node())) {
        canExit = true;
      } else {
        String instance = term.followers().instance(node);
        core.out.send(node, new MemberMessage.Dismissed(term.epoch(), instance));
      }
    }
  }
}
