package io.rulemaker.engine.member.election;

import io.rulemaker.engine.config.ClusterProperties;
import io.rulemaker.engine.member.core.Core;

/**
 * Determines when a member without a leader starts an election. The most senior member starts
 * immediately, and each of the others half a lease after the previous one. After startup, members
 * wait for each other for up to {@code dc-deadtime} (L-2), because a member that is missing at the
 * first decision may be fenced.
 */
public final class ElectionTimer {
  private static final long ESCALATION_TIMEOUT_MS = 20 * 60_000L;

  private final Core core;
  private boolean hasSeenLeader;
  private String lost;

  /** When this member campaigns, in ms. View changes may advance this time but not postpone it. */
  private long dueMs = Long.MAX_VALUE;

  public ElectionTimer(Core core) {
    this.core = core;
  }

  /** Records that a leader has been found. */
  public void recordLeaderFound() {
    hasSeenLeader = true;
    lost = null;
    restart();
  }

  /** Starts a new wait, because this member has campaigned or voted. */
  public void restart() {
    dueMs = Long.MAX_VALUE;
  }

  /** Records that the leader was lost, so that this member does not wait for it to campaign. */
  public void lost(String leader) {
    lost = leader;
  }

  /**
   * Returns how long this member waits before starting an election, in ms; 0 to start immediately.
   */
  public long delayMs() {
    long before = 0;
    for (String member : core.view()) {
      if (member.equals(core.node())) {
        break;
      }
      if (!member.equals(lost)) {
        before++;
      }
    }
    if (core.policyProblem() != null) {
      before += core.view().size(); // a member that can use the policies should lead
    }
    long waitMs = before * core.leaseMs() / 2;
    if (!hasSeenLeader && !core.view().containsAll(core.votes.established())) {
      waitMs += core.remainingDeadtimeMs();
    }
    dueMs = Math.min(dueMs, core.nowMs() + waitMs);
    return Math.max(0, dueMs - core.nowMs());
  }

  /**
   * Returns the maximum time that a node waits for its resources to stop during shutdown, in ms.
   */
  public long escalationMs() {
    return options().durationMs("shutdown-escalation", ESCALATION_TIMEOUT_MS);
  }

  /**
   * Returns whether {@code no-quorum-policy=ignore} lets a node without quorum act as if it had
   * quorum.
   */
  public boolean ignoresQuorum() {
    return options().text("no-quorum-policy").filter("ignore"::equalsIgnoreCase).isPresent();
  }

  private ClusterProperties options() {
    return core.options(core.disk.durable().cib());
  }
}
