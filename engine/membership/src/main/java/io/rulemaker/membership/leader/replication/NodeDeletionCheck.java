package io.rulemaker.membership.leader.replication;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.PossiblyActiveNodes;
import io.rulemaker.membership.leader.context.LeaderContext;
import java.util.Optional;

/**
 * Rejects a change that deletes a lost node. The scheduler would no longer fence that node, and
 * would start its resources a second time.
 */
record NodeDeletionCheck(LeaderContext leader) {
  /** Returns why the CIB {@code changed} must not replace {@code active}; empty if it may. */
  Optional<String> problem(Element active, Element changed) {
    if (!leader.member().self().options(changed).fencingEnabled()) {
      return Optional.empty();
    }
    return PossiblyActiveNodes.of(changed).stream()
        .filter(node -> !leader.term().followers().has(node))
        .filter(node -> hasEntry(active, node) && !hasEntry(changed, node))
        .findFirst()
        .map(NodeDeletionCheck::reason);
  }

  private static boolean hasEntry(Element cib, String node) {
    return cib.child("configuration").childrenOf("nodes", "node").stream()
        .anyMatch(each -> node.equals(each.get("uname")));
  }

  private static String reason(String node) {
    return ("'%1$s' cannot be deleted, because it is lost and may be running resources; run"
            + " 'rulemaker fence node %1$s', or power it off and run 'rulemaker fence confirm %1$s"
            + " --force'")
        .formatted(node);
  }
}
