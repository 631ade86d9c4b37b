package io.rulemaker.controller;

import io.rulemaker.scheduler.model.Tasks;
import io.rulemaker.scheduler.transition.GraphAction;
import io.rulemaker.scheduler.transition.TransitionRun;
import java.util.List;
import java.util.Map;

/**
 * The execution of one decision. After a newer decision has superseded it, it only receives the
 * results of its running actions, completes their live migrations, and sends their notifications.
 *
 * @param summary the summary of the plan, with remarks on the rows that wait or are running
 * @param dispatchedMs when each action was dispatched, by its ID, in ms since the Unix epoch
 */
record Transition(
    long number,
    TransitionPlan plan,
    WaitingActions waiting,
    List<String> summary,
    TransitionRun run,
    OperationHistoryWriter records,
    Map<Integer, Long> dispatchedMs) {
  /** An action whose result its transition awaits. */
  record InFlight(Transition transition, GraphAction action) {
    TransitionRun run() {
      return transition.run();
    }

    /** Returns whether a service may be down until this action is followed by a start. */
    boolean precedesRecovery() {
      return action.isFencing()
          || (Tasks.deactivates(action.type())
              && !transition.plan().dependencies().failed().isEmpty());
    }
  }

  /** Returns when the newest of the running actions was dispatched; 0 if none is running. */
  long lastDispatchMs() {
    return run.underWay().stream()
        .mapToLong(action -> dispatchedMs.getOrDefault(action.id(), 0L))
        .max()
        .orElse(0);
  }
}
