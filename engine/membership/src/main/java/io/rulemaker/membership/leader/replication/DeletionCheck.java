package io.rulemaker.membership.leader.replication;

import io.rulemaker.cib.Element;
import io.rulemaker.membership.NodeRecord;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.scheduler.model.Holder;
import java.util.Optional;

/**
 * Rejects a change that deletes a node, or deletes or renames a resource, while the cluster may be
 * unable to stop what is running. The resource could otherwise start a second time.
 */
record DeletionCheck(LeaderContext leader) {

  /** Returns why the CIB {@code changed} must not replace {@code active}; empty if it may. */
  Optional<String> problem(Element active, Element changed) {
    for (Holder holder : leader.registry().guard().unverifiable()) {
      boolean deleted = holder.isConfiguredIn(active) && !holder.isConfiguredIn(changed);
      if (deleted || deletes(holder.node(), active, changed)) {
        return Optional.of(
            "cannot delete or rename a blocked resource or its node: " + holder.describe());
      }
    }

    if (!leader.member().self().options(changed).fencingEnabled()) {
      return Optional.empty();
    }
    return leader
        .member()
        .quorum()
        .metadataOf(changed)
        .nodes()
        .names(NodeRecord.State.MAY_RUN)
        .stream()
        .filter(node -> !leader.term().followers().has(node))
        .filter(node -> deletes(node, active, changed))
        .findFirst()
        .map(DeletionCheck::reason);
  }

  private static boolean deletes(String node, Element active, Element changed) {
    return hasEntry(active, node) && !hasEntry(changed, node);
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
