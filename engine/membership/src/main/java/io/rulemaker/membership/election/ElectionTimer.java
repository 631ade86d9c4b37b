package io.rulemaker.membership.election;

import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.LocalPolicies;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Quorum;

/**
 * Determines when a member without a leader starts an election. The members take turns in the order
 * in which they connected: the first starts immediately, and each further member waits half a lease
 * period longer. After startup, members wait for each other for up to {@code dc-deadtime} (L-2),
 * because a member that is missing at the first decision may be fenced.
 */
public final class ElectionTimer {

  private final LocalNode self;
  private final Disk disk;
  private final MemberView view;
  private final Quorum quorum;
  private final LocalPolicies localPolicies;
  private boolean hasSeenLeader;
  private String lostLeader;

  /**
   * When this member will start an election, in ms. A view change can make this time earlier but
   * never later.
   */
  private long dueMs = Long.MAX_VALUE;

  public ElectionTimer(MemberContext member) {
    this.self = member.self();
    this.disk = member.disk();
    this.view = member.view();
    this.quorum = member.quorum();
    this.localPolicies = member.localPolicies();
  }

  public void recordLeaderFound() {
    hasSeenLeader = true;
    lostLeader = null;
    restart();
  }

  /** Restarts the election delay, because this member has campaigned or voted. */
  public void restart() {
    dueMs = Long.MAX_VALUE;
  }

  /**
   * Records that the leader was lost, so that this member does not wait for that node to start an
   * election.
   */
  public void recordLeaderLoss(String leader) {
    lostLeader = leader;
  }

  /** Returns how long this member waits before it starts an election, in ms. */
  public long delayMs() {
    long predecessors = 0;
    for (String member : view.members()) {
      if (member.equals(self.name())) {
        break;
      }
      if (!member.equals(lostLeader)) {
        predecessors++;
      }
    }
    if (localPolicies.loaded().problem() != null) {
      // This member cannot use the custom policies, so let all other members campaign first.
      predecessors += view.members().size();
    }
    long waitMs = predecessors * self.leaseMs() / 2;
    if (!hasSeenLeader && !view.members().containsAll(quorum.counter().established())) {
      waitMs += self.remainingDeadtimeMs(disk.durable().cib());
    }
    dueMs = Math.min(dueMs, self.nowMs() + waitMs);
    return Math.max(0, dueMs - self.nowMs());
  }
}
