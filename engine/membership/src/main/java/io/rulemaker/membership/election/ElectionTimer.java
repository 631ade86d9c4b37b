package io.rulemaker.membership.election;

import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.LocalPolicies;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.core.Watchdogs;
import io.rulemaker.membership.status.StatusReplica;
import org.jspecify.annotations.Nullable;

/**
 * Determines when a member without a leader starts an election. The members take turns in the order
 * in which they connected: the first starts immediately, and each further member waits half a lease
 * period longer. After startup, members wait for each other for up to {@code dc-deadtime} (L-2),
 * because a member that is missing at the first decision may be fenced.
 *
 * <p>If elections keep failing, the members back off. The cause may be overload, which each further
 * election would increase.
 */
public final class ElectionTimer {

  /** How many elections in a row may fail before the members back off. */
  private static final int IMMEDIATE_ELECTIONS = 2;

  /** Limits the backoff of the most senior member to four loss detection times. */
  private static final int MAX_DOUBLINGS = 2;

  /**
   * How long a leadership must last for its election to count as successful, in loss detection
   * times.
   */
  private static final int STABLE_PERIODS = 3;

  private final LocalNode self;
  private final Disk disk;
  private final MemberView view;
  private final Quorum quorum;
  private final LocalPolicies localPolicies;
  private final Watchdogs watchdog;
  private final StatusReplica replica;
  private boolean hasSeenLeader;
  private @Nullable String lostLeader;

  /**
   * When this member will start an election, in ms. A view change can make this time earlier but
   * never later.
   */
  private long dueMs = Long.MAX_VALUE;

  private long backoffEndMs = Long.MAX_VALUE;

  /** The number of terms in which this member has voted since it last had a stable leader. */
  private int elections;

  /** When the leader of this member's last vote becomes stable, in ms. */
  private long stableMs = Long.MAX_VALUE;

  public ElectionTimer(MemberContext member) {
    this.self = member.self();
    this.disk = member.disk();
    this.view = member.view();
    this.quorum = member.quorum();
    this.localPolicies = member.localPolicies();
    this.watchdog = member.watchdog();
    this.replica = member.replica();
  }

  public void recordLeaderFound() {
    hasSeenLeader = true;
    lostLeader = null;
    stableMs = Math.min(stableMs, self.nowMs() + STABLE_PERIODS * self.lossDetectionMs());
    restart();
  }

  /**
   * Returns how long an isolated member waits before it leads itself, in ms. Its agents cannot set
   * attributes until then, so only a member that is starting waits for the brokers.
   */
  public long isolatedDelayMs() {
    return hasSeenLeader ? 0 : self.lease().timeout().isolationGraceMs();
  }

  /** Counts an election. Call before this member votes in a new term, for itself or another. */
  public void recordElection() {
    elections = failedElections() + 1;
    stableMs = Long.MAX_VALUE;
  }

  private int failedElections() {
    return self.nowMs() >= stableMs ? 0 : elections;
  }

  /**
   * Returns how much longer this member must wait although its election is due, in ms. The first
   * call after a {@link #restart} begins the wait.
   */
  public long remainingBackoffMs() {
    backoffEndMs = Math.min(backoffEndMs, self.nowMs() + backoffMs());
    return Math.max(0, backoffEndMs - self.nowMs());
  }

  /**
   * Returns the backoff, which differs between members so that they do not all campaign at once.
   * There is none if it could get healthy members reset, or delay no-quorum-policy in isolation.
   */
  private long backoffMs() {
    int doublings = Math.min(MAX_DOUBLINGS, failedElections() - IMMEDIATE_ELECTIONS - 1);
    if (doublings < 0
        || watchdog.isReliedUpon()
        || view.isIsolated()
        || view.members().size() == 1) {
      return 0;
    }
    long baseMs = self.lossDetectionMs() << doublings;
    int position = view.members().indexOf(self.name());
    return position <= 0 ? baseMs : baseMs + baseMs * position / view.members().size();
  }

  /**
   * Returns how long a member that has voted waits for its candidate, in ms. A busy candidate gets
   * the loss detection time, unless that could get healthy members reset.
   */
  public long voteTimeoutMs() {
    return Math.max(2 * self.leaseMs(), watchdog.isReliedUpon() ? 0 : self.lossDetectionMs());
  }

  /** Restarts the election delay, because this member has campaigned or voted. */
  public void restart() {
    dueMs = Long.MAX_VALUE;
    backoffEndMs = Long.MAX_VALUE;
  }

  /**
   * Records that the leader was lost, so that this member does not wait for that node to start an
   * election.
   */
  public void recordLeaderLoss(String leader) {
    lostLeader = leader;
    recordTermEnd();
    if (elections > 0 && isShuttingDown(leader)) {
      elections = 0; // However short its term was, the election did not fail.
    }
  }

  private boolean isShuttingDown(String node) {
    StatusReplica.NodeEntry entry = replica.node(node);
    return entry != null && entry.copy().toState().attribute("shutdown") != null;
  }

  /** Records that this member has stopped leading or following, which may be a failed election. */
  public void recordTermEnd() {
    elections = failedElections();
    stableMs = Long.MAX_VALUE;
  }

  /** Returns how long this member waits before it starts an election, in ms. */
  public long delayMs() {
    long predecessors =
        view.members().stream()
            .takeWhile(member -> !member.equals(self.name()))
            .filter(member -> !member.equals(lostLeader))
            .count();
    if (localPolicies.loaded().problem() != null) {
      // This member cannot use the custom policies, so let all other members campaign first.
      predecessors += view.members().size();
    }
    long waitMs = predecessors * self.leaseMs() / 2;
    if (!hasSeenLeader && !view.members().containsAll(quorum.counter().established())) {
      waitMs += self.remainingDeadtimeMs(disk.cib());
    }
    dueMs = Math.min(dueMs, self.nowMs() + waitMs);
    return Math.max(0, dueMs - self.nowMs());
  }
}
