package io.rulemaker.membership.leader.replication;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Holder;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import java.util.Optional;

/**
 * Rejects a change that deletes or renames a resource during its live migration. The target may be
 * running the resource, but does not have the parameters that are needed to probe or stop it.
 */
record ResourceDeletionCheck(NodeRegistry registry) {
  /** Returns why the CIB {@code changed} must not replace {@code active}; empty if it may. */
  Optional<String> problem(Element active, Element changed) {
    return registry.migrationTargets().stream()
        .filter(target -> target.isConfiguredIn(active) && !target.isConfiguredIn(changed))
        .findFirst()
        .map(ResourceDeletionCheck::reason);
  }

  private static String reason(Holder target) {
    return ("'%1$s' cannot be deleted or renamed until its live migration to %2$s has ended; try"
            + " again later. If %2$s is"
            + " lost, power it off and run 'rulemaker fence confirm %2$s --force'")
        .formatted(target.resource(), target.node());
  }
}
