package io.rulemaker.scheduler.graph;

import io.rulemaker.cib.value.Score;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Bundle.Replica;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Link;
import io.rulemaker.scheduler.model.Options;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.transition.ActionHead;
import io.rulemaker.scheduler.transition.TransitionGraph;
import io.rulemaker.scheduler.transition.TransitionGraph.Synapse;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Converts a finished plan into a transition graph without modifying the plan (OG-38 to OG-45). */
public final class GraphBuilder {
  private static final Set<Task> ACTIVATIONS =
      EnumSet.of(Task.START, Task.RUNNING, Task.PROMOTE, Task.PROMOTED);

  private final Consumer<Synapse> synapses;
  private final ActionRecords records;
  private final BitSet added = new BitSet();

  private GraphBuilder(Cluster cluster, Consumer<Synapse> synapses) {
    this.synapses = synapses;
    this.records = new ActionRecords(cluster);
  }

  public static TransitionGraph build(Cluster cluster) {
    List<Synapse> synapses = new ArrayList<>();
    TransitionGraph.Options options = build(cluster, synapses::add).options();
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
    GraphBuilder builder = new GraphBuilder(cluster, synapses);
    cluster.resources.forEach(builder::add);
    builder.addAll(cluster.actions);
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
   * Adds the actions of a bundle's parts. The bundle's own actions are added later, together with
   * the node actions (BR-23).
   */
  private void addBundle(Bundle bundle) {
    if (bundle.inner() != null) {
      add(bundle.inner());
    }
    for (Replica replica : bundle.replicas) {
      replica.parts().forEach(this::add);
    }
  }

  private void addAll(List<Action> actions) {
    for (int i = actions.size() - 1; i >= 0; i--) {
      add(actions.get(i));
    }
  }

  /** Adds an action if it belongs in the graph and has not been added yet (OG-43). */
  private void add(Action action) {
    if (!action.inGraph() || added.get(action.id)) {
      return;
    }
    added.set(action.id);
    int priority = action.resource == null ? 0 : Math.max(0, action.resource.priority());
    if (hasTopPriority(action)) {
      priority = Score.INFINITY;
    }
    List<ActionHead> inputs = new ArrayList<>();
    List<Integer> advisory = new ArrayList<>(0);
    for (Link link : action.inputs) {
      if (link.inGraph()) {
        inputs.add(ActionRecords.head(link.other));
        if (isAdvisory(link, action)) {
          advisory.add(link.other.id);
        }
      }
    }
    synapses.accept(new Synapse(priority, records.full(action), inputs, advisory));
  }

  /** Returns whether an action merely waits for the activation of another resource. */
  private static boolean isAdvisory(Link input, Action action) {
    Action first = input.other;
    return !input.has(~(Kind.ORDER | Kind.SERIAL))
        && ACTIVATIONS.contains(first.task())
        && first.resource != null
        && action.resource != null
        && first.resource.rootIncludingBundle() != action.resource.rootIncludingBundle();
  }

  /**
   * Returns whether an action has top priority: a completion event of a clone or bundle, or a
   * post-notification.
   */
  private static boolean hasTopPriority(Action action) {
    return switch (action.task()) {
      case RUNNING, STOPPED, PROMOTED, DEMOTED -> !(action.resource instanceof Group);
      default -> "post".equals(action.meta.get("notify_type"));
    };
  }
}
