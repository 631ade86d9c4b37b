package io.rulemaker.scheduler.request;

import io.rulemaker.rules.Phase;
import io.rulemaker.rules.fence.DelayFencing;
import io.rulemaker.rules.fence.PriorityDelayTarget;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Subjects;

/**
 * Computes the priority fencing delay, which gives the node with the higher-priority resources a
 * head start in a fencing race between two halves of a cluster (F-24).
 */
final class PriorityDelay {
  private static final String META = "priority_fencing_delay";

  private PriorityDelay() {}

  /**
   * Sets or recomputes the delay of a fencing operation.
   *
   * @param eligible whether the node is being fenced because it left the cluster; once eligible, an
   *     operation remains eligible
   */
  static void update(Cluster cluster, Action fencing, boolean eligible) {
    long delayMs = cluster.options().priorityFencingDelayMs;
    if (delayMs <= 0 || !(eligible || fencing.meta.containsKey(META))) {
      return;
    }
    PriorityDelayTarget target = describe(cluster, fencing.node());
    boolean delayed =
        !Subjects.about(cluster, fencing.node())
            .ask(Phase.FENCE, target, DelayFencing.class)
            .isEmpty();
    fencing.meta.put(META, Long.toString(delayed ? delayMs / 1000 : 0));
  }

  private static PriorityDelayTarget describe(Cluster cluster, Node target) {
    int members = 0;
    int online = 0;
    int highest = Integer.MIN_VALUE;
    int lowest = Integer.MAX_VALUE;
    for (Node node : cluster.nodes) {
      if (!node.remote) {
        members++;
        online += node.online() ? 1 : 0;
        highest = Math.max(highest, node.prioritySum());
        lowest = Math.min(lowest, node.prioritySum());
      }
    }
    return new PriorityDelayTarget(
        !target.remote,
        target.online(),
        online <= members / 2,
        highest == lowest,
        target.prioritySum() == highest);
  }
}
