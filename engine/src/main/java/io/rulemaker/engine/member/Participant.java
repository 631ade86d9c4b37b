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

  /** Whether the cluster counts on this node, as far as the node knows (L-32). */
  enum Standing {
    /** A quorate leader counts on it, or the cluster does not rely on its watchdog. */
    COUNTED_ON,
    /** No quorate leader counts on it, so that its resources may be started elsewhere. */
    ALONE,
    /** It is being fenced. */
    FENCED
  }

  /**
   * Whether the watchdog of this machine may be fed.
   *
   * @param nowMs monotonic time, in ms
   */
  default Standing standing(long nowMs) {
    return Standing.COUNTED_ON;
  }

  /** Returns the failure timeout that this node currently uses. */
  default FailureTimeout failureTimeout() {
    return FailureTimeout.DEFAULT;
  }

  /** Whether this node leads the cluster; a member that is cut off leads only itself. */
  boolean leads();
}
