package io.rulemaker.membership.election;

import io.rulemaker.membership.MemberMessage.Heartbeat;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Quorum;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Detects a leader that cannot make progress while this member could form a quorum of its own. Such
 * a leader either has no quorum, or cannot commit changes because its disk is failing. Without this
 * check, its followers would never elect another leader.
 */
public final class StalledLeaderDetector {
  /**
   * How long the leader may be stalled before this member campaigns: in leases if it has no quorum,
   * and otherwise in loss detection times, because its disk may only be slow.
   */
  private static final long WAIT_PERIODS = 3;

  /**
   * The limit of the exponential backoff between attempts. The backoff is needed because connected
   * members may be unable to vote, so that every attempt fails.
   */
  private static final int MAX_DOUBLINGS = 5;

  private final LocalNode self;
  private final Disk disk;
  private final MemberView view;
  private final Quorum quorum;
  private @Nullable Heartbeat stalledAt;
  private long sinceMs;
  private int attempts;

  public StalledLeaderDetector(MemberContext member) {
    this.self = member.self();
    this.disk = member.disk();
    this.view = member.view();
    this.quorum = member.quorum();
  }

  /** Processes a heartbeat of the leader, and returns whether this member should campaign now. */
  public boolean shouldCampaign(String leader, Heartbeat heartbeat) {
    if (!canReplaceLeader(leader, heartbeat)) {
      attempts = heartbeat.quorate() ? 0 : attempts;
      stalledAt = null;
      return false;
    }
    if (stalledAt == null
        || stalledAt.term() != heartbeat.term()
        || !stalledAt.version().equals(heartbeat.version())) {
      stalledAt = heartbeat;
      sinceMs = self.nowMs();
    }
    long periodMs = heartbeat.quorate() ? self.lossDetectionMs() : self.leaseMs();
    long waitMs = (WAIT_PERIODS * periodMs) << Math.min(attempts, MAX_DOUBLINGS);
    if (self.nowMs() - sinceMs < waitMs) {
      return false;
    }
    attempts++;
    return true;
  }

  private boolean canReplaceLeader(String leader, Heartbeat heartbeat) {
    if (heartbeat.followers().containsAll(view.members())
        || disk.isRecovering()
        || !quorum.includesSelf()) {
      return false;
    }
    if (!heartbeat.quorate()) {
      return !quorum.isQuorum(heartbeat.followers()) && quorum.isConnected();
    }
    boolean uncommitted = disk.version().compareTo(heartbeat.version()) > 0;
    List<String> rest = view.members().stream().filter(member -> !member.equals(leader)).toList();
    return uncommitted && quorum.isQuorum(rest);
  }
}
