package io.rulemaker.scheduler.constraint;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.request.Orderings;
import java.util.List;

/**
 * A resource set of an ordering constraint, with its references resolved (OG-8, OG-9).
 *
 * @param id the set ID, which names the counting pseudo-action of a set that needs only one member
 * @param members the resources, in order
 * @param action the ordered action, such as {@code start}
 * @param sequential the attribute as written; null if absent, which counts as true within the set
 *     but as false between sets
 * @param requireAll whether all members are required, rather than any one
 * @param meaning the kind and symmetry of the orderings within the set
 */
record OrderSet(
    String id,
    List<Resource> members,
    Task action,
    Boolean sequential,
    boolean requireAll,
    OrderingSemantics meaning) {

  /** Stores the orderings inside this set (OG-8). */
  void storeInternalOrderings(Cluster cluster) {
    if (meaning.serializes()) {
      storeSerialized(cluster);
    } else if (!Boolean.FALSE.equals(sequential)) {
      storeSequence(cluster);
    }
  }

  private void storeSerialized(Cluster cluster) {
    int kinds = meaning.kinds(false, action);
    for (int i = 0; i < members.size(); i++) {
      for (int j = i + 1; j < members.size(); j++) {
        Orderings.store(cluster, members.get(i), action, members.get(j), action, kinds);
      }
    }
  }

  private void storeSequence(Cluster cluster) {
    int forward = meaning.kinds(false, action);
    for (int i = 1; i < members.size(); i++) {
      Orderings.store(cluster, members.get(i - 1), action, members.get(i), action, forward);
    }
    Task inverse = InverseTasks.of(action);
    if (!meaning.symmetric() || inverse == null) {
      return;
    }
    int backward = meaning.kinds(true, inverse);
    for (int i = members.size() - 1; i > 0; i--) {
      Orderings.store(cluster, members.get(i), inverse, members.get(i - 1), inverse, backward);
    }
  }

  /** Stores the orderings between this set and the next one (OG-9). */
  void storeBefore(Cluster cluster, OrderSet next, OrderingSemantics constraint) {
    order(cluster, this, action, next, next.action, constraint, false);
    Task inverse = InverseTasks.of(action);
    Task nextInverse = InverseTasks.of(next.action);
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
    // Between sets, the task of the second action determines whether an unrunnable first action
    // blocks it.
    int kinds = constraint.kinds(inverse, thenAction);
    boolean down = firstAction == Task.STOP || firstAction == Task.DEMOTE;
    if (!first.requireAll && !down) {
      orderAnyOf(cluster, first, firstAction, then, thenAction, kinds);
      return;
    }
    for (Resource before : first.counted(inverse)) {
      for (Resource after : then.counted(!inverse)) {
        Orderings.store(cluster, before, firstAction, after, thenAction, kinds);
      }
    }
  }

  /**
   * Returns the members that are ordered against the adjacent set: the first or last member of a
   * sequential set, otherwise all.
   */
  private List<Resource> counted(boolean fromItsBegin) {
    if (!Boolean.TRUE.equals(sequential) || members.isEmpty()) {
      return members;
    }
    return List.of(members.get(fromItsBegin ? 0 : members.size() - 1));
  }

  private static void orderAnyOf(
      Cluster cluster,
      OrderSet first,
      Task firstAction,
      OrderSet then,
      Task thenAction,
      int kinds) {
    MinimumRunnableAction enough = MinimumRunnableAction.of(cluster, "one-or-more:" + first.id, 1);
    first.members.forEach(member -> enough.count(member, firstAction));
    then.members.forEach(member -> enough.allow(member, thenAction, kinds | Kind.BLOCK));
  }
}
