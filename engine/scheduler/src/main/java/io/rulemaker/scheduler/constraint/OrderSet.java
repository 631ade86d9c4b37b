package io.rulemaker.scheduler.constraint;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Tasks;
import io.rulemaker.scheduler.request.ActionFactory;
import io.rulemaker.scheduler.request.Orderings;
import java.util.List;

/**
 * A resource set of an ordering constraint, with its references resolved (OG-8, OG-9).
 *
 * @param id the set ID, also used in the name of the pseudo-action for {@code require-all=false}
 * @param members the resources, in order
 * @param action the ordered action, such as {@code start}
 * @param sequential the configured value, or null if it is absent; null means true for orderings
 *     within the set, and false for orderings between sets
 * @param requireAll whether all members are required, rather than any one
 * @param semantics the kind and symmetry of the orderings within the set
 */
record OrderSet(
    String id,
    List<Resource> members,
    Task action,
    Boolean sequential,
    boolean requireAll,
    OrderingSemantics semantics) {

  /** Stores the orderings between the members of this set (OG-8). */
  void storeInternalOrderings(Cluster cluster) {
    if (semantics.serializes()) {
      storeSerialized(cluster);
    } else if (!Boolean.FALSE.equals(sequential)) {
      storeSequence(cluster);
    }
  }

  private void storeSerialized(Cluster cluster) {
    int kinds = semantics.kinds(false, action);
    for (int i = 0; i < members.size(); i++) {
      for (int j = i + 1; j < members.size(); j++) {
        Orderings.store(cluster, members.get(i), action, members.get(j), action, kinds);
      }
    }
  }

  private void storeSequence(Cluster cluster) {
    int forward = semantics.kinds(false, action);
    for (int i = 1; i < members.size(); i++) {
      Orderings.store(cluster, members.get(i - 1), action, members.get(i), action, forward);
    }
    Task inverse = Tasks.inverse(action);
    if (!semantics.symmetric() || inverse == null) {
      return;
    }
    int backward = semantics.kinds(true, inverse);
    for (int i = members.size() - 1; i > 0; i--) {
      Orderings.store(cluster, members.get(i), inverse, members.get(i - 1), inverse, backward);
    }
  }

  /** Stores the orderings between this set and the next one (OG-9). */
  void storeBefore(Cluster cluster, OrderSet next, OrderingSemantics constraint) {
    order(cluster, this, action, next, next.action, constraint, false);
    Task inverse = Tasks.inverse(action);
    Task nextInverse = Tasks.inverse(next.action);
    if (constraint.symmetric() && inverse != null && nextInverse != null) {
      order(cluster, next, nextInverse, this, inverse, constraint, true);
    }
  }

  private static void order(
      Cluster cluster,
      OrderSet first,
      Task firstAction,
      OrderSet then,
      Task thenAction,
      OrderingSemantics constraint,
      boolean inverse) {
    // Between sets, whether the ordering is blocking depends on the task of the "then" set, not on
    // that of the "first" set.
    int kinds = constraint.kinds(inverse, thenAction);
    if (!first.requireAll && !Tasks.deactivates(firstAction)) {
      Action any = atLeast(cluster, "one-or-more:" + first.id, 1, first.members, firstAction);
      for (Resource after : then.members) {
        Orderings.store(cluster, any, after, thenAction, kinds | Kind.BLOCK);
      }
      return;
    }
    for (Resource before : first.boundary(inverse)) {
      for (Resource after : then.boundary(!inverse)) {
        Orderings.store(cluster, before, firstAction, after, thenAction, kinds);
      }
    }
  }

  /**
   * Returns the members that are ordered against the adjacent set: the first or last member of a
   * sequential set, or all members of any other set.
   */
  private List<Resource> boundary(boolean atStart) {
    if (!Boolean.TRUE.equals(sequential) || members.isEmpty()) {
      return members;
    }
    return List.of(members.get(atStart ? 0 : members.size() - 1));
  }

  /**
   * Creates a pseudo-action that becomes runnable once the task is runnable for a minimum number of
   * the resources (OG-9, CL-41).
   */
  static Action atLeast(
      Cluster cluster, String key, int minimum, List<? extends Resource> resources, Task task) {
    Action counter = ActionFactory.pseudo(cluster, key);
    counter.setMinRunnablePredecessors(minimum);
    for (Resource resource : resources) {
      Orderings.store(cluster, resource, task, counter, Kind.MIN | Kind.GRAPH_THEN);
    }
    return counter;
  }
}
