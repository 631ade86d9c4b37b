package io.rulemaker.scheduler.order;

import com.google.common.collect.Iterables;
import com.google.common.graph.Traverser;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Link;
import java.util.List;

/** Disables links that make a launcher wait for its own guest or form a cycle (OG-35, OG-36). */
final class InvalidLinks {
  private InvalidLinks() {}

  static void disable(Cluster cluster) {
    List<Action> actions = cluster.actions;
    if (cluster.hasRemoteNodes()) {
      actions.forEach(InvalidLinks::disableGuestInversions);
    }
    for (int i = actions.size() - 1; i >= 0; i--) {
      if (actions.get(i).is(Task.MIGRATE_TO)) {
        disableLoadLoops(actions.get(i));
      }
    }
  }

  /**
   * Disables links that make a guest's launcher wait for actions on that guest node (OG-35). Links
   * marked GUEST_OK, such as those for fencing the guest, are exempt.
   */
  private static void disableGuestInversions(Action then) {
    if (then.resource == null || then.resource.launched.isEmpty()) {
      return;
    }
    for (Link link : then.inputs) {
      Action first = link.other;
      if (!link.has(Kind.GUEST_OK)
          && first.resource != null
          && first.node() != null
          && first.node().isGuest()
          && first.node().connection().launcher() == then.resource) {
        link.disable();
      }
    }
  }

  /**
   * Disables capacity links that form a cycle, because two migrations that wait for each other's
   * capacity would deadlock (OG-36).
   */
  private static void disableLoadLoops(Action migration) {
    List<Link> inputs = migration.inputs;
    for (int i = inputs.size() - 1; i >= 0; i--) {
      Link link = inputs.get(i);
      if (link.kinds() == Kind.LOAD
          && GraphRelevance.includes(link, migration)
          && leadsTo(link.other, migration)) {
        link.disable();
      }
    }
  }

  /** Returns whether {@code from} waits, directly or indirectly, for {@code target}. */
  private static boolean leadsTo(Action from, Action target) {
    return Iterables.contains(
        Traverser.forGraph(InvalidLinks::awaitedBy).breadthFirst(from), target);
  }

  private static List<Action> awaitedBy(Action action) {
    return action.inputs.stream()
        .filter(link -> GraphRelevance.includes(link, action))
        .map(link -> link.other)
        .toList();
  }
}
