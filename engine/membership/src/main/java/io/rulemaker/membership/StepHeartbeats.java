package io.rulemaker.membership;

import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.SelfFencing;
import org.jspecify.annotations.Nullable;

/**
 * Sends a leader's heartbeats during a long-running step. A decision for a large cluster may take
 * longer than the response timeout, and electing a new leader would not help. The responses are
 * processed after the step, and show whether the members still follow this leader. Heartbeats stop
 * if the step hangs.
 *
 * <p>The caller must pass every output of the {@code Member} to {@link #saw}. During a step, it
 * polls {@link #due} and broadcasts the returned heartbeats. Thread-safe, because steps run on
 * another thread.
 */
public final class StepHeartbeats {
  /** The maximum duration of a step before it is considered hung, in ms. */
  static final long MAX_STEP_DURATION_MS = 20_000;

  private MemberMessage.@Nullable Heartbeat last;
  private long startedMs;
  private boolean busy;
  private boolean selfFences;

  public synchronized void recordStepStart(long nowMs, SelfFencing.Mode mode) {
    selfFences = mode == SelfFencing.Mode.REQUIRED;
    startedMs = nowMs;
    busy = true;
  }

  /** Observes a member output to track whether the member is the leader. */
  public synchronized void saw(MemberOutput output) {
    if (output instanceof MemberOutput.Broadcast broadcast
        && broadcast.message() instanceof MemberMessage.Heartbeat heartbeat) {
      last = heartbeat;
    } else if (output instanceof MemberOutput.Send send
        && send.message() instanceof MemberMessage.Heartbeat heartbeat) {
      // A new follower's first heartbeat is not broadcast. Keep it too, because it has the latest
      // list of followers.
      last = heartbeat;
    } else if (output instanceof MemberOutput.CancelTimer timer
        && timer.timer().equals(Timers.HEARTBEAT)) {
      last = null;
    }
  }

  /** Records the end of a step; call after all its outputs have been passed on. */
  public synchronized void ended() {
    busy = false;
  }

  /**
   * Returns the heartbeat to broadcast now; call several times per lease period.
   *
   * @return null if no step is running, the step hangs, the member is not the leader, or the
   *     cluster relies on watchdogs
   */
  public synchronized @Nullable Message due(long nowMs) {
    boolean hangs = nowMs - startedMs > MAX_STEP_DURATION_MS;
    // A copy does not renew a follower's lease, because it echoes no new response. It would only
    // delay the election that must end before the followers' watchdogs expire.
    if (!busy || last == null || hangs || selfFences) {
      return null;
    }
    return new MemberMessage.Heartbeat(
        last.term(),
        nowMs,
        last.followers(),
        last.quorate(),
        last.allMembersSeen(),
        last.version(),
        last.statusNumber(),
        last.fencingTargets(),
        last.lossDetectionMs(),
        last.watchdogsReleased(),
        last.respondedMs(),
        last.survivor(),
        last.watchesExecutors());
  }
}
