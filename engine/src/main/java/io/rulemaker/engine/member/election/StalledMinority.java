package io.rulemaker.engine.member.election;

import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.core.Core;

/**
 * Detects that this member follows a leader without quorum although it could lead a quorum itself.
 * Two minority leaders that cannot reach each other would otherwise keep their followers forever.
 */
public final class StalledMinority {
  /** How long the leader gets to assemble a quorum, in leases. */
  private static final long WAIT_LEASES = 3;

  /** The wait doubles with each attempt, because connected members may be unable to vote. */
  private static final int MAX_DOUBLINGS = 5;

  private final Core core;
  private long epoch;
  private long sinceMs;
  private int attempts;

  public StalledMinority(Core core) {
    this.core = core;
  }

  /** Processes a heartbeat of the leader, and returns whether this member should campaign now. */
  public boolean shouldCampaign(MemberMessage.Heartbeat beat) {
    attempts = beat.quorate() ? 0 : attempts;
    if (beat.epoch() != epoch || !couldDoBetterThan(beat)) {
      epoch = beat.epoch();
      sinceMs = core.nowMs();
    }
    long waitMs = (WAIT_LEASES * core.leaseMs()) << Math.min(attempts, MAX_DOUBLINGS);
    if (core.nowMs() - sinceMs < waitMs) {
      return false;
    }
    attempts++;
    return true;
  }

  private boolean couldDoBetterThan(MemberMessage.Heartbeat beat) {
    return !beat.quorate()
        && !core.isRecovering()
        && core.isMember()
        && !core.enough(beat.followers())
        && core.enough(core.view());
  }
}
