package io.rulemaker.scheduler.graph;

import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Bundle.Replica;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Options;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.transition.TransitionGraph;
import io.rulemaker.scheduler.transition.TransitionGraph.Synapse;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Converts a finished plan into a transition graph without modifying the plan (OG-38 to OG-45). */
public final class GraphBuilder {
  private final Cluster cluster;
  private final SynapseCollector synapses;

  private GraphBuilder(Cluster cluster, Consumer<Synapse> synapses) {
    this.cluster = cluster;
    this.synapses = new SynapseCollector(cluster, synapses);
  }

  /** Builds the graph. */
  public static TransitionGraph build(Cluster cluster) {
    TransitionGraph.Options options = options(cluster);
    List<Synapse> synapses = new ArrayList<>();
    new GraphBuilder(cluster, synapses::add).build();
    return new TransitionGraph(options, synapses);
  }

  /**
   * Builds the graph in streaming fashion, so that it need not fit in memory.
   *
   * @param synapses receives the synapses one at a time, in graph order
   * @return the graph without its synapses
   */
  public static TransitionGraph build(Cluster cluster, Consumer<Synapse> synapses) {
    TransitionGraph.Options options = options(cluster);
    new GraphBuilder(cluster, synapses).build();
    return new TransitionGraph(options, List.of());
  }

  private static TransitionGraph.Options options(Cluster cluster) {
    Options options = cluster.options();
    return new TransitionGraph.Options(
        options.clusterDelay,
        options.fencingTimeout,
        options.startFailureIsFatal,
        options.batchLimit,
        Math.max(0, options.migrationLimit),
        cluster.recheckAt());
  }

  private void build() {
    cluster.resources.forEach(this::add);
    addAll(cluster.actions);
  }

  /** Adds the actions of a resource and its descendants, in the order defined by OG-41. */
  private void add(Resource resource) {
    if (resource instanceof Bundle bundle) {
      addBundle(bundle);
    } else if (resource instanceof Clone clone) {
      clone.instances.forEach(this::add);
      addAll(clone.plan.actions);
    } else {
      addAll(resource.plan.actions);
      resource.children().forEach(this::add);
    }
  }

  /**
   * Adds the actions of a bundle's children. The bundle's own actions are added last, together with
   * the node actions (BR-23).
   */
  private void addBundle(Bundle bundle) {
    if (bundle.inner() != null) {
      add(bundle.inner());
    }
    for (Replica replica : bundle.replicas) {
      if (replica.address() != null) {
        add(replica.address());
      }
      add(replica.container());
      if (replica.connection() != null) {
        add(replica.connection());
      }
    }
  }

  private void addAll(List<Action> actions) {
    for (int i = actions.size() - 1; i >= 0; i--) {
      synapses.add(actions.get(i));
    }
  }
}
