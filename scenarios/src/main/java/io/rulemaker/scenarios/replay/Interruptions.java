package io.rulemaker.scenarios.replay;

import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.StepAction;
import io.rulemaker.scenarios.StepAction.During;
import io.rulemaker.scenarios.replay.StepRunner.InapplicableStepException;
import java.util.List;
import java.util.Optional;

/** Applies the {@code during} events of a step as soon as the action that they wait for begins. */
final class Interruptions {
  private final ReplayedCluster cluster;
  private final StepRunner runner;

  /** The events whose action has not begun yet; null if there are none. */
  private During waiting;

  private ActionMatcher matcher;
  private List<StepAction> due = List.of();
  private long detectionMs;
  private Exception failure;

  Interruptions(ReplayedCluster cluster, StepRunner runner) {
    this.cluster = cluster;
    this.runner = runner;
    // Apply the 'during' events only between two events of the simulation. Applying one may send a
    // command and run the simulation until the reply arrives.
    cluster.afterEachEvent(this::applyDue);
  }

  void arm(During during) throws InapplicableStepException {
    runner.names().check(during.action());
    waiting = during;
    matcher = new ActionMatcher(cluster.cib());
  }

  /** Records that an action has begun. The resource is empty for fencing. */
  void began(String task, String resource, String node) {
    if (waiting != null && matcher.matches(waiting.action(), task, resource, node)) {
      due = waiting.events();
      waiting = null;
    }
  }

  private void applyDue() {
    List<StepAction> events = due;
    due = List.of();
    try {
      for (StepAction event : events) {
        detectionMs = Math.max(detectionMs, runner.run(event));
      }
    } catch (InapplicableStepException | ScenarioException e) {
      failure = e;
    }
  }

  /**
   * Ends a step, after waiting for the cluster to detect the faults that were applied.
   *
   * @return the events that were not applied because their action never began
   */
  Optional<During> finish() throws InapplicableStepException {
    if (failure != null) {
      throw new InapplicableStepException(failure.getMessage());
    }
    if (detectionMs > 0) {
      cluster.pass(detectionMs);
      detectionMs = 0;
    }
    Optional<During> missed = Optional.ofNullable(waiting);
    waiting = null;
    return missed;
  }
}
