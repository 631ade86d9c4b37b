package io.rulemaker.membership.voter;

import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.membership.Timers;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.ReconnectGrace;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Reacts to changes of the connected nodes, and announces this member to them. */
final class ViewHandler {
  private final LocalNode self;
  private final Outbox out;
  private final MemberView view;
  private final ReconnectGrace grace;
  private final QuorumState state;
  private final ElectionHandler elections;
  private final Campaigner campaigner;
  private final Recovery recovery;
  private final Role role;

  /** The earliest time of the next broadcast that a view change may cause, in ms. */
  private long nextAnnouncementMs = Long.MIN_VALUE;

  ViewHandler(
      MemberContext member,
      QuorumState state,
      ElectionHandler elections,
      Recovery recovery,
      Role role) {
    this.self = member.self();
    this.out = member.out();
    this.view = member.view();
    this.grace = member.grace();
    this.state = state;
    this.elections = elections;
    this.campaigner = elections.campaigner();
    this.recovery = recovery;
    this.role = role;
  }

  void handleView(ClusterView next) {
    List<String> members = view.members();
    List<String> executors = view.executors();
    view.update(next.members());
    Set<String> added = new LinkedHashSet<>(next.members());
    members.forEach(added::remove);
    executors.forEach(added::remove);
    grace.update(next);
    boolean isolationChanged = view.isIsolated() != next.cutOff();
    view.setBrokerState(next);
    if (!isolationChanged
        && view.members().equals(members)
        && !view.executors().equals(executors)) {

      view.sendHello(added); // The new executors may not have the newest member list.
      state.ifLeading(leader -> leader.partition().dropDisconnected());
      return;
    }
    elections.candidacy().rules().allowRegrouping();
    if (isolationChanged) {
      campaigner.abandonElection();
      elections
          .stepDown()
          .resign(view.isIsolated() ? "this node is isolated" : "this node is no longer isolated");
    }
    if (state.follower() != null && !next.members().contains(state.follower().leader())) {
      role.handleLeaderLoss();
    } else {
      state.ifLeading(leader -> leader.partition().dropDisconnected());
      announceView(added);
    }
    elections.handleViewChange();
    recovery.announce();
    campaigner.seekLeader();
  }

  /**
   * Broadcasts a Hello and, on the leader, a heartbeat. The view changes within one heartbeat
   * interval share the next broadcast, but the nodes that they add are greeted immediately.
   */
  void announceView(Collection<String> added) {
    if (self.nowMs() < nextAnnouncementMs) {
      view.sendHello(added);
      out.timer(Timers.ANNOUNCEMENT, nextAnnouncementMs - self.nowMs());
      return;
    }
    nextAnnouncementMs = self.nowMs() + self.lease().timeout().heartbeatMs();
    view.broadcastHello();
    state.ifLeading(leader -> leader.term().broadcastHeartbeat());
  }
}
