package io.rulemaker.controller;

import io.rulemaker.scheduler.model.Tasks;
import io.rulemaker.scheduler.transition.GraphAction;
import io.rulemaker.scheduler.transition.TransitionGraph;
import io.rulemaker.scheduler.transition.TransitionRun;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The actions of a graph that can never run, because they wait for each other or for an action that
 * is not in the graph.
 *
 * @param executable the IDs of all other actions
 * @param stuck those actions, without pseudo-actions
 */
record Deadlock(TransitionGraph graph, Set<Integer> executable, List<GraphAction> stuck) {
  static Deadlock of(TransitionGraph graph) {
    Set<Integer> executable = new HashSet<>();
    TransitionRun.walk(graph, action -> executable.add(action.id()));
    List<GraphAction> stuck =
        graph.actions().stream()
            .filter(action -> !action.isPseudo() && !executable.contains(action.id()))
            .toList();
    return new Deadlock(graph, executable, stuck);
  }

  /**
   * Returns whether the stuck actions also wait for one that can run and changes what the scheduler
   * sees, so that the next decision may have no deadlock.
   */
  boolean mayResolve() {
    return !stuck.isEmpty() && mayResolve(stuck);
  }

  /** Returns the same for some of the stuck actions. */
  boolean mayResolve(List<GraphAction> actions) {
    Set<Integer> awaited = new GraphEditor(graph, 0).predecessorsOf(actions);
    return graph.actions().stream()
        .filter(action -> awaited.contains(action.id()) && executable.contains(action.id()))
        .anyMatch(action -> action.isFencing() || isProgress(action));
  }

  /** Lets the stuck probes run. They have no side effects, and may end the deadlock. */
  void releaseProbes(GraphEditor editor) {
    stuck.stream()
        .filter(GraphAction::isProbe)
        .forEach(probe -> editor.removeInputs(probe, input -> !executable.contains(input.id())));
  }

  private static boolean isProgress(GraphAction action) {
    return action.isResourceOperation()
        && (action.isProbe() || action.type().isActivating() || Tasks.deactivates(action.type()));
  }
}
