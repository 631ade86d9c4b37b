package io.rulemaker.membership.leader;

import io.rulemaker.controller.TransitionPlan.ObservedNode;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.Command.FenceNow;
import io.rulemaker.membership.core.Handover;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.lease.Term;
import org.jspecify.annotations.Nullable;

/** Determines whether a leader that must be fenced lets another member do that. */
record Succession(MemberContext member, Term term, LeaderController control) {
  /** Only causes a step, at whose end the leader resigns. */
  private static final String TIMER = "handover";

  Succession(LeaderContext leader) {
    this(leader.member(), leader.term(), leader.control());
  }

  /**
   * Begins a {@link Handover} if the target is this leader and another member can take over.
   * Returns whether it has, in which case the fencing must not begin.
   */
  boolean handsOver(String target, @Nullable FenceNow command) {
    boolean begun =
        target.equals(member.self().name())
            && term.hasConfirmedQuorum()
            && NodeState.unwritable(control.cib(), term.followers().names()).isEmpty()
            && term.followers().others().stream().anyMatch(this::canLead)
            && member.handover().tryBegin(command, member.self().nowMs());
    if (begun) {
      member.out().timer(TIMER, Handover.DELAY_MS);
    }
    return begun;
  }

  private boolean canLead(String follower) {
    ObservedNode observed =
        control.controller().decision() == null ? null : control.controller().plan().node(follower);
    return member.quorum().voters().memberNames().contains(follower)
        && !control.nodesShuttingDown().contains(follower)
        && observed != null
        && !observed.unclean();
  }
}
