package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import java.util.HashSet;
import java.util.Set;

/** Restricts a dependent primitive to the nodes that host a bundle's containers (BR-16). */
final class BundlePrimaryColocation {
  private final AssignmentRun run;
  private final ColocationEffects effects;

  BundlePrimaryColocation(AssignmentRun run, ColocationEffects effects) {
    this.run = run;
    this.effects = effects;
  }

  void apply(Primitive dependent, Bundle bundle, Colocation by) {
    if (!bundle.placement.decided()) {
      return;
    }
    if (by.dependent() instanceof Clone || by.dependent() instanceof Bundle) {
      // Applies regardless of the dependent's interleave meta-attribute.
      effects.applyPaired(dependent, bundle, by);
    } else if (by.score() < Score.INFINITY) {
      bundle.containers.forEach(container -> effects.apply(dependent, container, by));
    } else {
      NodeTable before = TableChanges.before(run, dependent);
      ClonePrimaryColocation.banElsewhere(
          dependent.placement.allowed(), hosts(bundle, by.primaryRole()));
      TableChanges.colocated(run, dependent, by, before, false);
    }
  }

  private static Set<Node> hosts(Bundle bundle, Role role) {
    Set<Node> nodes = new HashSet<>();
    for (Primitive container : bundle.containers) {
      if (container.placement.assigned() != null
          && !container.isBlocked()
          && (role != Role.PROMOTED || Places.nextRole(container) == Role.PROMOTED)) {
        nodes.add(container.placement.assigned());
      }
    }
    return nodes;
  }
}
