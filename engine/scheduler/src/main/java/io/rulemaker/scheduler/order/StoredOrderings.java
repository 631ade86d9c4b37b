package io.rulemaker.scheduler.order;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Ordering;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.request.ActionFactory;
import io.rulemaker.scheduler.request.Actions;
import io.rulemaker.scheduler.request.Orderings;
import io.rulemaker.scheduler.status.HolderFacts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Turns stored orderings into links, in creation order, and creates any missing {@code first}
 * actions (OG-18). A start that will never happen is thus created as an unrunnable action, which
 * blocks the actions that wait for it.
 */
final class StoredOrderings {

  private StoredOrderings() {}

  static void apply(Cluster cluster) {
    HolderFacts holders = HolderFacts.of(cluster);
    for (Ordering ordering : cluster.orderings) {
      if (!isSatisfiedByHolder(holders, ordering)) {
        apply(cluster, ordering);
      }
    }
  }

  /** Returns whether an active resource depends on one that a node has left running (ST-28c). */
  private static boolean isSatisfiedByHolder(HolderFacts holders, Ordering ordering) {
    Resource first = ordering.firstResource();
    Resource then = ordering.thenResource();
    return first != null
        && then != null
        && first.top() != then.top()
        && then.seen.active()
        && (ordering.firstTask() == Task.START || ordering.firstTask() == Task.PROMOTE)
        && holders.isLeftRunning(first, ordering.firstTask() == Task.PROMOTE);
  }

  private static void apply(Cluster cluster, Ordering ordering) {
    for (Action first : firsts(cluster, ordering)) {
      for (Action then : findThenActions(ordering)) {
        if (first == then) {
          // An action cannot precede itself. Ignore the ordering so that a typo cannot stall the
          // cluster.
          cluster.error(
              Code.SELF_REFERENCE,
              null,
              "the ordering of '" + first.key + "' before itself is ignored",
              "specify two different resources or actions");
          continue;
        }
        if ((ordering.kinds() & (Kind.BLOCK | Kind.ASYM)) != 0 && isDeferredStart(first)) {
          forbidIfRequired(then);
        }
        boolean abort =
            first.resource != null && first.resource == then.resource && endsMigration(first);
        Orderings.link(first, then, abort ? ordering.kinds() & ~Kind.FORCE : ordering.kinds());
      }
    }
  }

  /** A deferred start is optional, but nothing new may rely on it (ST-28b). */
  private static boolean isDeferredStart(Action action) {
    return action.is(Task.START)
        && action.resource != null
        && !action.resource.seen.active()
        && action.resource.primitives().stream().anyMatch(each -> each.placement.restartDeferred());
  }

  /** Forbids an action, and the same action of its resource's members, where they are required. */
  private static void forbidIfRequired(Action action) {
    List<Action> actions = new ArrayList<>(List.of(action));
    if (action.isCollective()) {
      action
          .resource
          .primitives()
          .forEach(each -> actions.addAll(Actions.withTask(each, action.task(), null)));
    }
    actions.stream().filter(Action::required).forEach(Action::forbid);
  }

  private static boolean endsMigration(Action action) {
    return action.is(Task.STOP) && action.resource.seen.danglingSources.contains(action.node());
  }

  private static List<Action> firsts(Cluster cluster, Ordering ordering) {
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
   * Returns whether the task would stop a stopped resource or demote an unpromoted resource. Such a
   * task must not block other actions.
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
    return Collections.max(resource.primitives().stream().map(Resource::role).toList());
  }

  static List<Action> findThenActions(Ordering ordering) {
    return ordering.then() != null
        ? List.of(ordering.then())
        : Actions.withTask(ordering.thenResource(), ordering.thenTask(), null);
  }
}
