package io.rulemaker.membership.leader.replication;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.PossiblyActiveNodes;
import io.rulemaker.membership.leader.context.LeaderContext;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Rejects a change that deletes a lost node, or the connection resource of a lost executor. The
 * scheduler would no longer fence that node, and would start its resources a second time.
 */
record NodeDeletionCheck(LeaderContext leader) {
  /** Returns why the CIB {@code changed} must not replace {@code active}; empty if it may. */
  Optional<String> problem(Element active, Element changed) {
    if (!leader.member().self().options(changed).fencingEnabled()) {
      return Optional.empty();
    }
    return PossiblyActiveNodes.of(changed).stream()
        .filter(node -> !leader.term().followers().has(node) && !leader.registered().has(node))
        .filter(node -> !entriesOf(node, changed).containsAll(entriesOf(node, active)))
        .findFirst()
        .map(NodeDeletionCheck::reason);
  }

  /** Returns the element names of a node's entry and connection resource, if a CIB has them. */
  private static Set<String> entriesOf(String node, Element cib) {
    Set<String> found = new HashSet<>();
    cib.child("configuration")
        .walk(
            each -> {
              boolean entry = each.is("node") && node.equals(each.get("uname"));
              boolean connection = node.equals(each.id()) && "remote".equals(each.get("type"));
              if (entry || connection) {
                found.add(each.name());
              }
            });
    return found;
  }

  private static String reason(String node) {
    return ("'%1$s' cannot be deleted, because it is lost and may be running resources; run"
            + " 'rulemaker fence node %1$s', or power it off and run 'rulemaker fence confirm %1$s"
            + " --force'")
        .formatted(node);
  }
}
