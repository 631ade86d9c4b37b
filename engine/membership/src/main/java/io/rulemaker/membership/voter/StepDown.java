package io.rulemaker.membership.voter;

import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Timers;
import io.rulemaker.membership.core.ClientRequests;
import io.rulemaker.membership.core.LocalActions;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.election.ElectionTimer;

/** Ends this member's leadership, or shuts the member down. */
final class StepDown {
  private final LocalNode self;
  private final Outbox out;
  private final Quorum quorum;
  private final LocalActions localActions;

  private final ClientRequests requests;
  private final QuorumState state;
  private final ElectionTimer timer;
  private boolean stopped;

  StepDown(MemberContext member, QuorumState state, ElectionTimer timer) {
    this.self = member.self();
    this.out = member.out();
    this.quorum = member.quorum();
    this.localActions = member.localActions();

    this.requests = member.requests();
    this.state = state;
    this.timer = timer;
  }

  /** Steps down if this member is the leader, and notifies its followers. */
  void resign(String reason) {
    if (state.leadership() != null) {
      state.leadership().announceResignation(reason);
      out.note("Stepped down as leader: " + reason);
      endLeadership(reason);
      out.timer(Timers.ELECTION, 2 * self.leaseMs());
    }
  }

  /**
   * Steps down if this member is the leader and has another follower that can take over. This
   * member still votes, so the quorum is unchanged.
   */
  void resignIfReplaceable(String reason) {
    if (state.leadership() != null && !state.leadership().term().followers().others().isEmpty()) {
      resign(reason);
    }
  }

  /** Ends the leadership without notifying the followers. */
  void endLeadership(String reason) {
    state.ifLeading(leader -> leader.end(reason));
    state.endLeadership();
    timer.recordTermEnd();
    requests.handleLeaderLoss();
  }

  /** Shuts down if this node was removed from the cluster. Returns true if it was removed. */
  boolean stopIfRemoved() {
    if (quorum.wasSelfRemoved()) {
      stop(localActions.runsNothing(), "this node is no longer a member");
    }
    return quorum.wasSelfRemoved();
  }

  /**
   * Shuts down after the leader has let this node leave, and reports what it leaves running.
   *
   * @param committed whether a quorum has stored what it leaves running
   */
  void stopGracefully(boolean committed, String circumstance) {
    stop(MemberOutput.Leave.graceful(localActions.holdings(), committed, circumstance));
  }

  /** Shuts down this member; {@code clean} means that no resources are running. */
  void stop(boolean clean, String reason) {
    stop(new MemberOutput.Leave(clean, reason));
  }

  void stop(MemberOutput.Leave exit) {
    if (state.leadership() != null) {
      state.leadership().announceResignation(exit.reason());
      endLeadership(exit.reason());
    }
    stopped = true;
    out.add(exit);
  }

  boolean isStopped() {
    return stopped;
  }
}
