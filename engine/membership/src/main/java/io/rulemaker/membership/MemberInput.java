package io.rulemaker.membership;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.TransitionPlan;
import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.controller.port.HeldResource;
import io.rulemaker.controller.port.Message;
import io.rulemaker.rules.PolicySource;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The inputs of a member. */
public sealed interface MemberInput {

  /** The set of connected nodes has changed. */
  record ViewChanged(ClusterView view) implements MemberInput {}

  /** The bus rejects this leader's messages because its term has been superseded. */
  record Outranked(String reason) implements MemberInput {}

  /**
   * This node cannot start the process that computes decisions. The member receives this input
   * repeatedly for as long as the problem persists.
   */
  record DeciderUnavailable(String reason) implements MemberInput {}

  /** A message was received from a member, possibly this one. */
  record MessageReceived(String sender, Message message) implements MemberInput {}

  /** The witness responded to {@link MemberOutput.SendToWitness}. */
  record WitnessResponded(WitnessMessage.WitnessVoteResponse response) implements MemberInput {}

  /** The CIB of a {@link MemberOutput.Store} was persisted. */
  record Stored(long writeId) implements MemberInput {}

  /** The CIB of a {@link MemberOutput.Store} could not be persisted. */
  record StoreFailed(long writeId, String reason) implements MemberInput {}

  /** Delivers the decision requested by {@link MemberOutput.Decide}. */
  record Decided(long requestId, TransitionPlan decision) implements MemberInput {}

  /**
   * No decision could be made for {@link MemberOutput.Decide}; its snapshot is no longer in use.
   *
   * @param reason a one-line message for the operator with the problem and its remedy
   * @param file the policy file that caused the failure; null if it is unknown, as after a crash
   * @param compilerUnavailable whether the policy compiler itself failed, so that the file is not
   *     at fault
   */
  record DecisionFailed(
      long requestId, String reason, @Nullable String file, boolean compilerUnavailable)
      implements MemberInput {
    /** Creates a failure that names no policy file. */
    public DecisionFailed(long requestId, String reason) {
      this(requestId, reason, null, false);
    }
  }

  /**
   * The policy files on this node's disk were read. They apply in addition to the policies in the
   * CIB.
   *
   * @param unreadable the files and directories that cannot be read safely, each with the reason
   * @param rules the number of rules in the configured and local policies
   * @param problem why this node cannot use a configured or local policy, or null if it can
   */
  record PoliciesLoaded(
      List<PolicySource> files,
      SortedMap<String, String> unreadable,
      int rules,
      @Nullable String problem)
      implements MemberInput {
    public PoliciesLoaded {
      files = List.copyOf(files);
      unreadable = Collections.unmodifiableSortedMap(new TreeMap<>(unreadable));
    }

    /** Returns whether the local files are the same as in another input. */
    public boolean hasSameFiles(PoliciesLoaded other) {
      return files.equals(other.files) && unreadable.equals(other.unreadable);
    }
  }

  /** The response to {@link MemberOutput.CheckPolicies}; the problem is null if there is none. */
  record PoliciesChecked(long requestId, @Nullable String problem) implements MemberInput {}

  /** The result of a background analysis of a {@link MemberOutput.SaveInput}. */
  record Analyzed(Reply.Findings findings) implements MemberInput {}

  /**
   * An earlier service instance started resources on this node, and did not stop them. This input
   * must precede all messages.
   */
  record ResourcesInherited(List<HeldResource> started) implements MemberInput {}

  /** The operation runner or the fencer of this node reports an event. */
  record LocalEvent(Event event) implements MemberInput {
    /**
     * Returns the event. An operation result gets a timestamp, because it may reach the leader
     * late.
     */
    public Event dated(long wallMs) {
      return event instanceof Event.OperationFinished end
          ? new Event.OperationFinished(
              end.key(), end.node(), end.request(), end.result().endedAt(wallMs))
          : event;
    }
  }

  /** The answer to {@link MemberOutput.QueryPower}; a failure or timeout counts as not off. */
  record PowerQueried(String node, boolean off) implements MemberInput {}

  /** A client command, answered by a {@link MemberOutput.ClientResponse} with the same number. */
  record ClientRequest(long request, Command command) implements MemberInput {}

  /** The wall clock was stepped. The offset is wall-clock time minus monotonic time. */
  record ClockStepped(long offsetMs) implements MemberInput {}

  /**
   * The watchdog has a timeout and a feeding deadline; 0 means that this node cannot self-fence.
   */
  record WatchdogArmed(long timeoutMs) implements MemberInput {}

  /** A timer set by {@link MemberOutput.SetTimer} has expired. */
  record TimerFired(String timer) implements MemberInput {}
}
