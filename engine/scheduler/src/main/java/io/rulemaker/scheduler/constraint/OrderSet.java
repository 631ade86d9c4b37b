package io.rulemaker.scheduler.constraint;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.ImpliedOrder;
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
    if (Boolean.FALSE.equals(sequential) && !semantics.serializes()) {
      return;
    }
    for (ImpliedOrder order : semantics.orders(cluster, action, action, false)) {
      for (int step = 1; step < members.size(); step++) {
        int i = order.reversed() ? members.size() - step : step;
        // Serialization is not transitive, so it applies to every pair.
        int end = semantics.serializes() ? members.size() : i + 1;
        for (Resource later : members.subList(i, end)) {
          Orderings.store(cluster, members.get(i - 1), later, order);
        }
      }
    }
  }

  /** Stores the orderings between this set and the next one (OG-9). */
  void storeBefore(Cluster cluster, OrderSet next, OrderingSemantics constraint) {
    for (ImpliedOrder order : constraint.orders(cluster, action, next.action, true)) {
      boolean reversed = order.reversed();
      OrderSet first = reversed ? next : this;
      OrderSet then = reversed ? this : next;
      if (!first.requireAll && !Tasks.deactivates(order.first())) {
        Action any = atLeast(cluster, "one-or-more:" + first.id, 1, first.members, order.first());
        for (Resource after : then.members) {
          Orderings.store(cluster, any, after, order.then(), order.kinds() | Kind.BLOCK);
        }
        continue;
      }
      for (Resource before : first.boundary(reversed)) {
        for (Resource after : then.boundary(!reversed)) {
          Orderings.store(cluster, reversed ? after : before, reversed ? before : after, order);
        }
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
