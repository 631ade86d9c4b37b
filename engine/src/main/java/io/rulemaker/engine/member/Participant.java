package io.rulemaker.engine.member;

import io.rulemaker.engine.config.FailureTimeout;
import java.util.List;

/** A member or an executor, as a pure state machine. Not thread-safe: one step at a time. */
public interface Participant {

  /**
   * Takes an input.
   *
   * @param nowMs monotonic time in ms; also the date, until {@link MemberInput.ClockStepped}
   * @return the outputs, to be carried out in this order
   */
  List<MemberOutput> step(MemberInput input, long nowMs);

  /**
   * Returns what the cluster expects of this machine's watchdog.
   *
   * @param nowMs monotonic time, in ms
   */
  default SelfFencing selfFencing(long nowMs) {
    return SelfFencing.NEVER;
  }

  /** Returns the failure timeout that this node currently uses. */
  default FailureTimeout failureTimeout() {
    return FailureTimeout.DEFAULT;
  }

  /** Whether this node leads the cluster; a member that is cut off leads only itself. */
  boolean leads();

  /**
   * Returns whether this node leads and has had a quorum in its term. Only such a leader may make
   * the message bus reject other leaders; a minority leader would depose the real one.
   */
  default boolean supersedesOtherLeaders() {
    return leads();
  }
}
