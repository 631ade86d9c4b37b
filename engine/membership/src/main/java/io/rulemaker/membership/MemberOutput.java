package io.rulemaker.membership;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Holdings;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.port.AlertEvent;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.config.LossDetection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The outputs of a member, which must be executed in order. */
public sealed interface MemberOutput {

  /**
   * Returns the input to deliver if this output cannot be executed, or null if the output expects
   * no response.
   */
  default @Nullable MemberInput failureInput(String reason) {
    return null;
  }

  /** Sends a message to one member, possibly this one. */
  record Send(String to, Message message) implements MemberOutput {}

  /** Sends a message to all nodes in the view, including this node. */
  record Broadcast(Message message) implements MemberOutput {}

  /** Sends a vote request to the witness; {@link MemberInput.WitnessResponded} may follow. */
  record SendToWitness(String address, WitnessMessage.WitnessVoteRequest request)
      implements MemberOutput {}

  /** Persists the CIB; the response is a {@link MemberInput.Stored} with the same id. */
  record Store(long writeId, MemberDocument document) implements MemberOutput {
    @Override
    public MemberInput failureInput(String reason) {
      return new MemberInput.StoreFailed(writeId, reason);
    }
  }

  /**
   * Requests a decision for a snapshot. The response is a {@link MemberInput.Decided} or {@link
   * MemberInput.DecisionFailed} with the same ID, within a deadline set by the service. The member
   * does not modify the snapshot until then. A later request supersedes an earlier one.
   *
   * @param policies the custom policy files to use; empty for only the built-in policies
   */
  record Decide(long requestId, ClusterSnapshot snapshot, List<PolicySource> policies)
      implements MemberOutput {
    @Override
    public MemberInput failureInput(String reason) {
      return new MemberInput.DecisionFailed(requestId, reason);
    }
  }

  /**
   * Checks whether this node can use the given policies; the response is a {@link
   * MemberInput.PoliciesChecked} with the same ID.
   *
   * @param policies the policies element from a configuration
   */
  record CheckPolicies(long requestId, Element policies) implements MemberOutput {
    @Override
    public MemberInput failureInput(String reason) {
      return new MemberInput.PoliciesChecked(requestId, reason);
    }
  }

  /** Makes this node reject actions from all terms lower than the given term. */
  record AdvanceTerm(long term) implements MemberOutput {}

  /** Dispatches an action to the local {@code OperationRunner}, which also checks the term. */
  record Perform(Effect.PerformOperation action) implements MemberOutput {
    @Override
    public MemberInput failureInput(String reason) {
      OperationResult failed = OperationResult.error(reason);
      return new MemberInput.LocalEvent(action.finished(failed));
    }
  }

  /**
   * Dispatches a fencing action to the local fencer; the response is a {@code FencingFinished}
   * event.
   *
   * @param proposed the CIB whose devices to use; null for the stored one
   */
  record Fence(Effect.FenceNode action, @Nullable Element proposed) implements MemberOutput {
    @Override
    public MemberInput failureInput(String reason) {
      FencingResult failed = new FencingResult(FencingResult.Outcome.FAILED, reason, null);
      return new MemberInput.LocalEvent(action.finished(failed));
    }
  }

  /**
   * Stops waiting for the watchdog or the fence device of a node, so that the pending fencing fails
   * immediately.
   */
  record CancelFencingWait(String node) implements MemberOutput {}

  /** Ends a fencing that is waiting for a fence device, without calling that device. */
  record WithdrawFencing(TransitionKey key) implements MemberOutput {}

  /**
   * Asks the fence devices whether a node is off; the response is a {@link
   * MemberInput.PowerQueried}.
   */
  record QueryPower(String node, long timeoutMs) implements MemberOutput {
    @Override
    public MemberInput failureInput(String reason) {
      return new MemberInput.PowerQueried(node, false);
    }
  }

  /** Answers the {@link MemberInput.ClientRequest} with the same number. */
  record ClientResponse(long request, Reply reply) implements MemberOutput {}

  /**
   * Builds a large reply from immutable state. The service does that on another thread, so later
   * outputs may overtake it.
   *
   * @param delivery returns the {@link ClientResponse} or {@link Send} for the reply
   */
  record BuildReply(Supplier<? extends Reply> reply, Function<Reply, MemberOutput> delivery)
      implements MemberOutput {
    /** Builds the reply on the calling thread, and returns the output that delivers it. */
    public MemberOutput build() {
      return delivery.apply(reply.get());
    }
  }

  /** Sets a timer, replacing any with the same name; see {@link MemberInput.TimerFired}. */
  record SetTimer(String timer, long delayMs) implements MemberOutput {}

  /** Cancels the named timer if it is set. */
  record CancelTimer(String timer) implements MemberOutput {}

  /** Shuts down this node: all actions are rejected, the link is closed, and the service exits. */
  record Leave(Kind kind, String reason) implements MemberOutput {
    /** The state in which a node exits. */
    public enum Kind {
      /** No resource keeps running, or a quorum has stored which ones, so self-fencing may end. */
      RELEASED,
      /** The managed resources have stopped, but no quorum has stored which others may run. */
      HOLDING,
      /** Managed resources may still run. */
      FAILED,
      /** The node was fenced, so the service must not restart automatically. */
      FENCED
    }

    /** The exit of a node that has learned that it was fenced. */
    public static final Leave FENCED =
        new Leave(
            Kind.FENCED, "this node was fenced or confirmed to be down, and must stop; reboot it");

    /** Creates the exit of a node that was not fenced; it is clean only if no resource runs. */
    public Leave(boolean clean, String reason) {
      this(clean ? Kind.RELEASED : Kind.FAILED, reason);
    }

    /** Returns the exit of a node that has stopped its managed resources. */
    public static Leave graceful(Holdings holdings, boolean committed, String circumstance) {
      boolean released = committed || holdings.all().isEmpty();
      String reason = holdings.describeShutdown() + circumstance;
      return new Leave(released ? Kind.RELEASED : Kind.HOLDING, reason);
    }

    /** Returns whether the managed resources have stopped; if not, the service exits at once. */
    public boolean clean() {
      return released() || kind == Kind.HOLDING;
    }

    public boolean released() {
      return kind == Kind.RELEASED;
    }

    public boolean fenced() {
      return kind == Kind.FENCED;
    }
  }

  /**
   * Logs an internal error. The member keeps running unless a {@link Leave} follows.
   *
   * @param id an error id that also appears in replies
   * @param during the kind of input being processed when the error occurred
   */
  record Failed(String id, String during, Throwable cause) implements MemberOutput {}

  /** Runs the local alert agents that are configured for this kind of event (L-36). */
  record Alert(AlertEvent event) implements MemberOutput {}

  /** Logs a decision, the end of a transition or a note, and shows it in {@code --watch}. */
  record Publish(Effect effect) implements MemberOutput {}

  /**
   * Stores the input of a decision as a file (L-12).
   *
   * @param decision the decision number
   * @param series {@code pe-input}, {@code pe-warn} or {@code pe-error}
   * @param limit the number of files to keep in the series; 0 for none, -1 for all
   * @param cib the input CIB, with the time of the decision as {@code execution-date}
   */
  record SaveInput(long decision, String series, int limit, Element cib) implements MemberOutput {}

  /** Notifies the message bus that the members or their addresses have changed. */
  record UpdateMembers(Members members) implements MemberOutput {}

  /**
   * Writes a member list to node.yaml. A member does this only once its stored CIB has the list,
   * because that file determines the voters and the term numbers of a CIB without one.
   */
  record SaveMembers(Members members) implements MemberOutput {}

  /** Applies a new cluster-wide loss detection time to the failure detector of the bus. */
  record SetLossDetection(LossDetection timeout) implements MemberOutput {}
}
