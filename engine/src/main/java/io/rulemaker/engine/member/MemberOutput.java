package io.rulemaker.engine.member;

import io.rulemaker.engine.ClusterSnapshot;
import io.rulemaker.engine.alert.AlertEvent;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.config.FailureTimeout;
import io.rulemaker.engine.control.Effect;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.control.Members;
import io.rulemaker.engine.port.ExecutionStatus;
import io.rulemaker.engine.port.ExitCode;
import io.rulemaker.engine.port.FencingResult;
import io.rulemaker.engine.port.MemberDocument;
import io.rulemaker.engine.port.Message;
import io.rulemaker.engine.port.OperationResult;

/** The outputs of a member, to be carried out in their order. */
public sealed interface MemberOutput {

  /**
   * The input for the member if this output cannot even be begun.
   *
   * @param why one line
   * @return null if the member awaits no input
   */
  default MemberInput undone(String why) {
    return null;
  }

  /** Sends a message to one member, perhaps to this one. */
  record Send(String to, Message message) implements MemberOutput {}

  /** Sends a message to all nodes of the view, this one included. */
  record Broadcast(Message message) implements MemberOutput {}

  /** Asks the witness at an address; {@link MemberInput.WitnessAnswered} may follow. */
  record AskWitness(String address, WitnessMessage.AskVote question) implements MemberOutput {}

  /** Stores a document; answered by {@link MemberInput.Stored} with that ticket. */
  record Store(long ticket, MemberDocument document) implements MemberOutput {
    @Override
    public MemberInput undone(String why) {
      return new MemberInput.NotStored(ticket, why);
    }
  }

  /**
   * Makes a decision for a snapshot; answered by {@link MemberInput.Decided} or {@link
   * MemberInput.Undecided} with that number, within a time that the service sets. The member does
   * not change the snapshot before. A later question replaces an earlier one.
   *
   * @param policies the operator's set to decide with, as {@link MemberInput.PoliciesLoaded} named
   *     it; null for the built-in policies alone
   */
  record Decide(long question, ClusterSnapshot snapshot, String policies) implements MemberOutput {
    @Override
    public MemberInput undone(String why) {
      return new MemberInput.Undecided(question, why);
    }
  }

  /**
   * Checks whether this program can use policies; answered by {@link MemberInput.PoliciesChecked}
   * with that number.
   *
   * @param policies as they stand in a configuration
   */
  record CheckPolicies(long question, Element policies) implements MemberOutput {
    @Override
    public MemberInput undone(String why) {
      return new MemberInput.PoliciesChecked(question, why);
    }
  }

  /** Has the executor of this node refuse orders of earlier epochs, since this one is promised. */
  record Obey(long epoch) implements MemberOutput {}

  /** Gives an order to the executor of this node, which checks the epoch, too. */
  record Perform(Effect.PerformOperation order) implements MemberOutput {
    @Override
    public MemberInput undone(String why) {
      OperationResult failed = OperationResult.failed(ExitCode.ERROR, ExecutionStatus.ERROR, why);
      return new MemberInput.Happened(
          new Event.OperationFinished(order.key(), order.node(), order.request(), failed));
    }
  }

  /**
   * Gives an order to the fencer of this node; answered by an event {@code FencingFinished}.
   *
   * @param proposed the CIB whose devices to use; null for the stored one
   */
  record Fence(Effect.FenceNode order, Element proposed) implements MemberOutput {
    @Override
    public MemberInput undone(String why) {
      FencingResult failed = new FencingResult(FencingResult.Outcome.FAILED, why, null);
      return new MemberInput.Happened(
          new Event.FencingFinished(order.key(), order.request(), failed));
    }
  }

  /** Stops waiting for the watchdog of a node that has rejoined, so that its fencing fails now. */
  record EndWatchdogWait(String node) implements MemberOutput {}

  /** Answers a client. */
  record Answer(long request, Reply reply) implements MemberOutput {}

  /** Sets a timer; {@link MemberInput.TimerFired} follows. Replaces an older one of that name. */
  record SetTimer(String timer, long delayMs) implements MemberOutput {}

  /** Cancels a timer. */
  record CancelTimer(String timer) implements MemberOutput {}

  /**
   * Ends this node: the executor refuses all orders, the link is closed, the service ends.
   *
   * @param clean whether its resources have stopped; otherwise it has to go at once
   */
  record Leave(boolean clean, String why) implements MemberOutput {
    /** The reason of a node that was fenced. Its service must not be restarted automatically. */
    public static final String FENCED =
        "this node was fenced, or confirmed to be down, and must not go on; reboot it";

    /** Returns whether the node leaves because it was fenced. */
    public boolean fenced() {
      return why.equals(FENCED);
    }
  }

  /**
   * Logs an internal error. The member goes on.
   *
   * @param id names the error in replies, too
   * @param during the kind of input that failed
   */
  record Failed(String id, String during, Throwable cause) implements MemberOutput {}

  /** Runs the alert agents of this node that are configured for such an event (L-36). */
  record Alert(AlertEvent event) implements MemberOutput {}

  /** Passes on a decision, the end of one or a note, for the log and for {@code --watch}. */
  record Tell(Effect effect) implements MemberOutput {}

  /**
   * Stores the input of a decision as a file (L-12).
   *
   * @param decision its number
   * @param series {@code pe-input}, {@code pe-warn} or {@code pe-error}
   * @param limit how many of the series are kept; 0 for none, -1 for all
   * @param cib with the time of the decision as {@code execution-date}
   */
  record KeepInput(long decision, String series, int limit, Element cib) implements MemberOutput {}

  /**
   * Looks for resources that were started here and not stopped, and reports those that run, because
   * the cluster does not know of them any more.
   *
   * @param instance of this node's service, in the keys of the reports
   */
  record LookForStarted(String instance) implements MemberOutput {}

  /** Passes on that members, or their addresses, have changed, so that messages reach them. */
  record KnowMembers(Members members) implements MemberOutput {}

  /** Applies a new cluster-wide failure timeout to the failure detector of the bus. */
  record SetFailureTimeout(FailureTimeout timeout) implements MemberOutput {}
}
