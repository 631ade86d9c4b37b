package io.rulemaker.membership;

import io.rulemaker.scheduler.config.FailureTimeout;
import java.util.List;

/** A member or an executor, as a pure state machine. Not thread-safe: one step at a time. */
public interface Participant {

  /**
   * Processes an input.
   *
   * @param nowMs monotonic time in ms; also used as wall-clock time until a {@link
   *     MemberInput.ClockStepped} arrives
   * @return the outputs, to be executed in order
   */
  List<MemberOutput> step(MemberInput input, long nowMs);

  /** Returns what the cluster expects of this machine's watchdog at a monotonic time. */
  default SelfFencing selfFencing(long nowMs) {
    return SelfFencing.NEVER;
  }

  /** Returns the failure timeout that this node currently uses. */
  default FailureTimeout failureTimeout() {
    return FailureTimeout.DEFAULT;
  }

  /** Returns whether this node is the cluster leader. An isolated member leads only itself. */
  boolean leads();

  /**
   * Returns whether this node leads and has had a quorum in its term. Only such a leader may make
   * the message bus reject other leaders; a minority leader would depose the real one.
   */
  default boolean supersedesOtherLeaders() {
    return leads();
  }
}
