package io.rulemaker.scheduler.order;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Ordering;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.request.ActionFactory;
import io.rulemaker.scheduler.request.Actions;
import io.rulemaker.scheduler.request.Orderings;
import java.util.List;

/**
 * Turns stored orderings into links, in creation order, and creates any missing {@code first}
 * actions (OG-18). A start that will never happen thereby blocks the actions that wait for it.
 */
final class StoredOrderings {
  private final Cluster cluster;

  private StoredOrderings(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Applies all stored orderings. */
  static void apply(Cluster cluster) {
    StoredOrderings stored = new StoredOrderings(cluster);
    cluster.orderings.forEach(stored::apply);
  }

  private void apply(Ordering ordering) {
    List<Action> firsts = firsts(ordering);
    for (int i = 0, n = firsts.size(); i < n; i++) {
      Action first = firsts.get(i);
      for (Action then : findThenActions(ordering)) {
        if (first == then) {
          reportSelfOrdering(first);
          continue;
        }
        boolean abort =
            first.resource != null && first.resource == then.resource && endsMigration(first);
        Orderings.link(first, then, abort ? ordering.kinds() & ~Kind.FORCE : ordering.kinds());
      }
    }
  }

  private static boolean endsMigration(Action action) {
    return action.is(Task.STOP) && action.resource.seen.danglingSources.contains(action.node());
  }

  /**
   * Reports an action ordered before itself. It could never be satisfied, and a typo must not stall
   * the cluster.
   */
  private void reportSelfOrdering(Action action) {
    cluster.error(
        null,
        "the ordering of [" + action.key + "] before itself is ignored",
        "specify two different resources or actions");
  }

  private List<Action> firsts(Ordering ordering) {
    if (ordering.first() != null) {
      return List.of(ordering.first());
    }
    Resource resource = ordering.firstResource();
    Task task = ordering.firstTask();
    List<Action> found = Actions.withTask(resource, task, null);
    if (!found.isEmpty()
        || resource == ordering.thenResource()
        || isRedundantTask(resource, task)) {
      return found;
    }
    return List.of(ActionFactory.request(cluster, resource, task, null, true));
  }

  /**
   * Returns whether the task stops a stopped resource or demotes an unpromoted one, which blocks
   * nothing.
   */
  private static boolean isRedundantTask(Resource resource, Task task) {
    return switch (task) {
      case STOP -> currentRole(resource) == Role.STOPPED;
      case DEMOTE -> currentRole(resource) == Role.UNPROMOTED;
      default -> false;
    };
  }

  /** Returns the current role; for a collective, the highest role among its descendants. */
  private static Role currentRole(Resource resource) {
    if (!resource.isCollective()) {
      return resource.role();
    }
    Role highest = Role.UNKNOWN;
    for (Resource child : resource.children()) {
      Role role = currentRole(child);
      highest = role.above(highest) ? role : highest;
    }
    return highest;
  }

  /** Returns the actions on the {@code then} side of an ordering. */
  static List<Action> findThenActions(Ordering ordering) {
    return ordering.then() != null
        ? List.of(ordering.then())
        : Actions.withTask(ordering.thenResource(), ordering.thenTask(), null);
  }
}
