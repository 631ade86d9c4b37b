package io.rulemaker.scheduler.constraint;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.request.ActionFactory;
import io.rulemaker.scheduler.request.Orderings;

/**
 * A pseudo-action that becomes runnable once a minimum number of its inputs are runnable. It sits
 * between those inputs and the actions that wait for them (OG-9, CL-41).
 */
final class MinimumRunnableAction {
  private final Cluster cluster;
  private final Action counter;

  private MinimumRunnableAction(Cluster cluster, Action counter) {
    this.cluster = cluster;
    this.counter = counter;
  }

  /**
   * Creates the pseudo-action.
   *
   * @param minimum how many of its inputs must be runnable
   */
  static MinimumRunnableAction of(Cluster cluster, String key, int minimum) {
    Action counter = ActionFactory.pseudo(cluster, null, key, key);
    counter.setMinRunnablePredecessors(minimum);
    return new MinimumRunnableAction(cluster, counter);
  }

  /** Adds a resource's action as an input. */
  void count(Resource first, Task task) {
    Orderings.store(cluster, first, task, counter, Kind.MIN | Kind.GRAPH_THEN);
  }

  /** Orders a resource's action after the pseudo-action. */
  void allow(Resource then, Task task, int kinds) {
    Orderings.store(cluster, counter, then, task, kinds);
  }
}
