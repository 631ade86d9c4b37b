package io.rulemaker.scheduler.graph;

import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Link;
import io.rulemaker.scheduler.transition.ActionHead;
import io.rulemaker.scheduler.transition.TransitionGraph.Synapse;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;

/** Collects the actions of a transition with the inputs they wait for (OG-38, OG-43). */
final class SynapseCollector {
  private final Consumer<Synapse> synapses;
  private final ActionRecords records;
  private final BitSet added = new BitSet();

  /**
   * Creates a collector for a cluster.
   *
   * @param synapses receives each synapse as soon as it is complete
   */
  SynapseCollector(Cluster cluster, Consumer<Synapse> synapses) {
    this.synapses = synapses;
    this.records = new ActionRecords(cluster);
  }

  /** Adds an action if it belongs in the graph and has not been added yet. */
  void add(Action action) {
    if (!action.inGraph() || added.get(action.id)) {
      return;
    }
    added.set(action.id);
    int priority = action.resource == null ? 0 : Math.max(0, action.resource.priority());
    if (hasTopPriority(action)) {
      priority = Score.INFINITY;
    }
    List<ActionHead> inputs = new ArrayList<>();
    for (Link link : action.inputs) {
      if (link.inGraph()) {
        inputs.add(ActionRecords.head(link.other));
      }
    }
    synapses.accept(new Synapse(priority, records.full(action), inputs));
  }

  /**
   * Returns whether an action gets the highest priority. This applies to completion events of
   * clones and bundles, and to post-notifications.
   */
  private static boolean hasTopPriority(Action action) {
    return switch (action.task()) {
      case RUNNING, STOPPED, PROMOTED, DEMOTED -> !(action.resource instanceof Group);
      default -> "post".equals(action.meta.get("notify_type"));
    };
  }
}
