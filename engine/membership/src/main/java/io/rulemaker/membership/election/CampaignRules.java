package io.rulemaker.membership.election;

import io.rulemaker.membership.MemberMessage.VoteResponse;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.lease.Term;
import java.util.Collections;
import java.util.List;

/**
 * The rules that permit, forbid or require an election. {@link ElectionTimer} determines when it
 * starts.
 */
public final class CampaignRules {
  private final LocalNode self;
  private final Disk disk;
  private final MemberView view;
  private final Quorum quorum;

  /**
   * Whether {@link #tryRegroup} has triggered an election since the view last changed or this
   * member last had quorum.
   */
  private boolean regrouped;

  /** The nodes whose watchdog resets this leader was waiting for at its last re-election. */
  private List<String> interruptedWaits = List.of();

  public CampaignRules(MemberContext member) {
    this.self = member.self();
    this.disk = member.disk();
    this.view = member.view();
    this.quorum = member.quorum();
  }

  /**
   * Returns whether this member may be a candidate, which requires that it has a vote. An isolated
   * member with {@code no-quorum-policy=ignore} may not campaign, because it would start resources
   * that are running on other nodes.
   */
  public boolean mayCampaign() {
    return view.members().contains(self.name())
        && quorum.includesSelf()
        && !disk.isRecovering()
        && !(view.isIsolated() && quorum.isIgnoredBy(disk.cib()));
  }

  /**
   * Returns whether a leader without quorum should start a new election instead of admitting a
   * member whose vote arrived late. If members were admitted one at a time, the first ones would
   * stop their resources for lack of quorum, and the last ones would be fenced as soon as quorum is
   * reached. After returning true, this method returns false until {@link #allowRegrouping} is
   * called.
   */
  public boolean tryRegroup(Term term, String voter, VoteResponse vote) {
    boolean moreConnected =
        view.others().stream()
            .anyMatch(other -> !other.equals(voter) && !term.followers().has(other));
    boolean regroup =
        !term.quorate()
            && !regrouped
            && (moreConnected || term.guard().isLeaseInDoubt())
            && quorum.isConnected()
            && vote.term() == term.number();
    regrouped |= regroup;
    return regroup;
  }

  /**
   * Allows {@link #tryRegroup} to trigger another election. Call when the view changes or this
   * member has quorum.
   */
  public void allowRegrouping() {
    regrouped = false;
  }

  /**
   * Returns whether a leader may start a re-election to admit a member that has voted in a higher
   * term. A new term restarts every wait for a watchdog reset. A leader with quorum may therefore
   * interrupt each wait only once; otherwise a flapping member could delay watchdog fencing
   * forever.
   *
   * @param waits the nodes whose watchdog resets the leader is waiting for
   */
  public boolean tryInterruptWaits(Term term, List<String> waits) {
    boolean allowed = !term.hasConfirmedQuorum() || Collections.disjoint(waits, interruptedWaits);
    if (allowed) {
      interruptedWaits = waits;
    }
    return allowed;
  }
}
