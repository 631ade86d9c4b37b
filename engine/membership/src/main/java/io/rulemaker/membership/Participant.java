package io.rulemaker.membership;

import io.rulemaker.controller.port.SelfFencing;
import io.rulemaker.scheduler.config.LossDetection;
import java.util.List;
import java.util.Optional;

/** A member or an executor, as a pure state machine. Not thread-safe. */
public interface Participant {

  /**
   * Processes an input.
   *
   * @param nowMs monotonic time in ms; also used as wall-clock time until a {@link
   *     MemberInput.ClockStepped} arrives
   * @return the outputs, to be executed in order
   */
  List<MemberOutput> step(MemberInput input, long nowMs);

  /** Returns the state that controls this node's watchdog at the given monotonic time. */
  default SelfFencing selfFencing(long nowMs) {
    return SelfFencing.NEVER;
  }

  /**
   * Sets how far the wall clock is ahead of the monotonic time, in ms. Unlike {@link
   * MemberInput.ClockStepped}, this causes no decision; a simulation uses it to skip idle periods.
   */
  default void setWallOffsetMs(long offsetMs) {}

  /** Returns the loss detection time that this node currently uses. */
  default LossDetection lossDetection() {
    return LossDetection.DEFAULT;
  }

  /** Returns the leader that this member is or follows; empty during an election. */
  default Optional<String> currentLeader() {
    return Optional.empty();
  }

  /** Returns whether this node is a member whose partition has quorum. */
  default boolean isQuorate() {
    return false;
  }

  /** Returns whether this node is a leader that is connected to the message bus. */
  boolean leads();

  /** Returns the results of the leader's background analyses, as far as this node has them. */
  default Reply.Findings findings() {
    return Reply.Findings.NONE;
  }

  /**
   * Returns whether this node is the leader and has had quorum at some point in its term. Only such
   * a leader may tell the message bus to reject other leaders. Otherwise the leader of a minority
   * could depose the leader of the majority.
   */
  default boolean supersedesOtherLeaders() {
    return leads();
  }

  /** Returns only the mode of {@link #selfFencing}, which can be cheaper. */
  default SelfFencing.Mode selfFencingMode(long nowMs) {
    return selfFencing(nowMs).mode();
  }
}
