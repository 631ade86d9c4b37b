package io.rulemaker.controller;

import io.rulemaker.cib.value.Require;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.scheduler.transition.TransitionRun;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An effect of a controller step: an action to dispatch, a timer, or a notification. */
public sealed interface Effect extends Message {

  /**
   * Requests an agent operation.
   *
   * @param term the term of the dispatching leader; a node that has seen a higher term rejects the
   *     request
   * @param node the node that runs the operation
   */
  record PerformOperation(TransitionKey key, long term, String node, OperationRequest request)
      implements Effect {
    public PerformOperation {
      Require.present(key, "key");
      Require.name(node, "node");
      Require.present(request, "request");
    }

    /** Returns the same action with another request. */
    public PerformOperation with(OperationRequest other) {
      return new PerformOperation(key, term, node, other);
    }

    /** Returns the event that reports the result of this action. */
    public Event.OperationFinished finished(OperationResult result) {
      return new Event.OperationFinished(key, node, request, result);
    }
  }

  /**
   * Requests that a node be fenced or unfenced.
   *
   * @param term the term of the dispatching leader; a fencer that has seen a higher term rejects
   *     the request
   */
  record FenceNode(@Nullable TransitionKey key, long term, FencingRequest request)
      implements Effect {
    public FenceNode {
      Require.present(request, "request");
    }

    /** Returns the event that reports the result of this action. */
    public Event.FencingFinished finished(FencingResult result) {
      return new Event.FencingFinished(key, request, result);
    }
  }

  /** Allows a node whose resources have stopped to leave the cluster. */
  record LetLeave(TransitionKey key, long term, String node) implements Effect {
    public LetLeave {
      Require.name(node, "node");
    }
  }

  /** Sets a timer that delivers {@link Event.TimerFired} after a delay, in ms. */
  record SetTimer(ControllerTimer timer, long delayMs) implements Effect {}

  /**
   * Reports that a transition was computed.
   *
   * @param transition its number
   * @param causes the events that triggered it, in chronological order
   * @param summary the lines of the transition summary; empty if there are no changes
   * @param actions the number of actions to execute, excluding pseudo-actions
   */
  record Decided(long transition, List<String> causes, List<String> summary, int actions)
      implements Effect {
    public Decided {
      causes = Require.all(causes, "causes");
      summary = Require.all(summary, "summary");
    }
  }

  /** A free-text message for the operator. */
  record Note(String text) implements Effect {}

  /** Reports that a transition has ended. */
  record TransitionEnded(long transition, TransitionRun.Outcome outcome) implements Effect {}
}
