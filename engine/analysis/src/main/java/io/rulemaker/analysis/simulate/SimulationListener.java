package io.rulemaker.analysis.simulate;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.status.ActionNames;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.place.ScoreListener;
import io.rulemaker.scheduler.transition.GraphAction;
import io.rulemaker.scheduler.transition.TransitionGraph;

/** Receives the events of a simulation in order. The default methods do nothing. */
public interface SimulationListener {

  /** Called after the cluster is first observed. */
  default void current(Cluster cluster, EffectiveTime time) {}

  /** Called before the requested changes are applied. */
  default void modifying() {}

  /** Called before each requested change is applied. By default, describes it. */
  default void injecting(Injection kind, String value) {
    modified(kind.format.formatted(value));
  }

  /** Called for each node attribute that an injected failure sets. By default, describes it. */
  default void injectingAttribute(String nodeId, String name, String value) {
    modified("Injecting attribute %s=%s into /node_state '%s'".formatted(name, value, nodeId));
  }

  /** Called with the description of an injected change or attribute. */
  default void modified(String line) {}

  /** Called after all changes are applied and the cluster is observed again. */
  default void modificationsDone(Cluster cluster, EffectiveTime time) {}

  /** Called with the CIB that is the scheduler's input. */
  default void input(Element cib) {}

  /** Called before scheduling. Returns the listener for scores. */
  default ScoreListener scheduling() {
    return ScoreListener.NONE;
  }

  default void decided(Decision decision) {}

  default void executing() {}

  default void executed(GraphAction action, ActionNames names) {}

  /** Called with a one-line notice during the transition. */
  default void executionNote(String line) {}

  /** Called after the transition completes and the cluster is observed again. */
  default void revised(Cluster cluster, EffectiveTime time) {}

  /** Called with a user error or notice, as one line for standard error. */
  default void error(String line) {}

  /** Returns the part of a decision's graph that can be executed; by default, all of it. */
  default TransitionGraph executable(Decision decision, TransitionGraph graph) {
    return graph;
  }
}
