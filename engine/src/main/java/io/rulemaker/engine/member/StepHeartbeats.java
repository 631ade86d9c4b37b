package io.rulemaker.engine.member;

import io.rulemaker.engine.member.voter.Member;
import io.rulemaker.engine.port.Message;

/**
 * Sends a leader's heartbeats while one of its steps lasts. A decision for a large cluster may take
 * longer than a lease, and another leader would need as long. After the step, the leader finds out
 * from the answers whether its members still followed. Heartbeats end if a step does not.
 *
 * <p>The caller that runs a {@link Member} passes all outputs to this class, asks it for heartbeats
 * while a step lasts, and broadcasts them. Thread-safe: steps last on another thread.
 */
public final class StepHeartbeats {
  /** How long a step may take before it counts as hanging, in ms. */
  static final long LONGEST_STEP_MS = 20_000;

  private MemberMessage.Heartbeat last;
  private long beganMs;
  private boolean busy;

  /** Notes that a step begins. */
  public synchronized void began(long nowMs) {
    beganMs = nowMs;
    busy = true;
  }

  /** Takes an output of the member, which may show that it leads, or does no more. */
  public synchronized void saw(MemberOutput output) {
    if (output instanceof MemberOutput.Broadcast cast
        && cast.message() instanceof MemberMessage.Heartbeat beat) {
      last = beat;
    } else if (output instanceof MemberOutput.Send send
        && send.message() instanceof MemberMessage.Heartbeat beat) {
      last = beat; // the first one to a new follower, which it names
    } else if (output instanceof MemberOutput.CancelTimer timer
        && timer.timer().equals(Timers.HEARTBEAT)) {
      last = null;
    }
  }

  /** Notes that the step has ended, after all its outputs were passed on. */
  public synchronized void ended() {
    busy = false;
  }

  /**
   * Returns the message to broadcast now; to be called a few times per lease.
   *
   * @return null if no step lasts, or the member does not lead
   */
  public synchronized Message due(long nowMs) {
    boolean hangs = nowMs - beganMs > LONGEST_STEP_MS;
    if (!busy || last == null || hangs) {
      return null;
    }
    return new MemberMessage.Heartbeat(
        last.epoch(),
        nowMs,
        last.followers(),
        last.quorate(),
        last.sawAll(),
        last.document(),
        last.status(),
        last.fenced(),
        last.leaseMs(),
        last.watchdogsReleased());
  }
}
