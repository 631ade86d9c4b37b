package io.rulemaker.scheduler.transition;

import java.util.List;
import java.util.Objects;

/**
 * The actions of a decision and the dependencies between them (OG-42 to OG-45). Serialized by
 * {@link GraphXml}.
 *
 * @param options the options for executing the graph
 * @param synapses the actions with their inputs, in graph order
 */
public record TransitionGraph(Options options, List<Synapse> synapses) {
  public TransitionGraph {
    Objects.requireNonNull(options);
    synapses = List.copyOf(synapses);
  }

  /**
   * The values in the graph header: cluster options and the time of the next scheduler run.
   *
   * @param batchLimit the maximum number of concurrent actions; 0 for no limit
   * @param migrationLimit the maximum number of concurrent migrations per node; 0 or less for no
   *     limit
   * @param recheckAt the time by which the scheduler must run again, in epoch seconds; 0 if the
   *     decision does not depend on time
   */
  public record Options(
      String clusterDelay,
      String fencingTimeout,
      boolean startFailureIsFatal,
      String batchLimit,
      int migrationLimit,
      long recheckAt) {}

  /**
   * An action and the actions that must complete before it.
   *
   * @param priority INFINITY for actions that run even after a failure: completion events and their
   *     notifications
   * @param inputs the actions that it waits for
   * @param advisory the ids of the inputs that it does not need, because only an optional or
   *     serializing constraint orders them before it
   */
  public record Synapse(
      int priority, GraphAction action, List<ActionHead> inputs, List<Integer> advisory) {
    public Synapse {
      inputs = List.copyOf(inputs);
      advisory = List.copyOf(advisory);
    }

    /** Creates a synapse whose action needs all of its inputs. */
    public Synapse(int priority, GraphAction action, List<ActionHead> inputs) {
      this(priority, action, inputs, List.of());
    }
  }

  public List<GraphAction> actions() {
    return synapses.stream().map(Synapse::action).toList();
  }
}
