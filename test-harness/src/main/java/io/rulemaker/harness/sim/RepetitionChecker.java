package io.rulemaker.harness.sim;

import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.Watcher;
import java.util.HashMap;
import java.util.Map;

/**
 * Detects a decision loop: an action that keeps repeating although nothing happens to the cluster.
 */
final class RepetitionChecker implements Watcher {
  private static final int MAX_REPETITIONS = 15;

  /** A command explains only a few repetitions, so that regular cleanups do not hide a loop. */
  private static final int REPETITIONS_PER_COMMAND = 3;

  /** How often each action has run since the last outside event. */
  private final Map<String, Integer> counts = new HashMap<>();

  @Override
  public void stepped(String node, MemberInput input) {
    boolean command =
        input instanceof MemberInput.ClientRequest request
            && !(request.command() instanceof Command.Query
                || request.command() instanceof Command.GetRecording);
    if (command) {
      counts.replaceAll((action, count) -> Math.max(0, count - REPETITIONS_PER_COMMAND));
    } else if (input instanceof MemberInput.ViewChanged
        || input instanceof MemberInput.StoreFailed
        || input instanceof MemberInput.DecisionFailed
        || isDeviceFailure(input)) {
      counts.clear();
    }
  }

  private static boolean isDeviceFailure(MemberInput input) {
    return input instanceof MemberInput.LocalEvent local
        && local.event() instanceof Event.FencingFinished fencing
        && fencing.result().outcome() == FencingResult.Outcome.FAILED
        && fencing.result().device() != null;
  }

  @Override
  public void ended(String node, OperationRequest request, OperationResult result) {
    if (!result.exitReason().isEmpty()) {
      counts.clear(); // Only an injected fault has an exit reason.
    }
  }

  /** Counts calls, not results: the calls of a crashing service queue up behind a slow agent. */
  @Override
  public void called(String node, OperationRequest request) {
    String action = request.key() + " on " + node;
    if (!request.recurring()
        && !request.is(Task.NOTIFY)
        && counts.merge(action, 1, Integer::sum) > MAX_REPETITIONS) {
      throw new InvariantViolation(
          "%s was repeated %d times without an outside cause".formatted(action, MAX_REPETITIONS));
    }
  }
}
