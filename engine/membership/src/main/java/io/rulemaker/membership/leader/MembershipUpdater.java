package io.rulemaker.membership.leader;

import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.Hold;
import io.rulemaker.membership.core.LocalActions;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.fencing.FencingCoordinator;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.leader.replication.MemberChanges;
import io.rulemaker.membership.leader.replication.Replication;
import io.rulemaker.membership.leader.replication.VoterChanges;
import io.rulemaker.membership.lease.LeaderWork;
import io.rulemaker.membership.lease.Term;
import java.util.List;

/**
 * Keeps the voters, the member list and the node records up to date, and releases the actions and
 * the leaving nodes that wait for them.
 */
final class MembershipUpdater {
  private final LocalNode self;
  private final Outbox out;
  private final LocalActions localActions;
  private final Term term;
  private final NodeRegistry registry;

  private final FencingCoordinator fencings;
  private final ActionDispatcher dispatcher;
  private final Replication replication;
  private final MemberChanges memberChanges;
  private final VoterChanges voterChanges;

  MembershipUpdater(
      LeaderContext leader,
      ActionDispatcher dispatcher,
      Replication replication,
      MemberChanges memberChanges) {
    this.self = leader.member().self();
    this.out = leader.member().out();
    this.localActions = leader.member().localActions();
    this.term = leader.term();
    this.registry = leader.registry();

    this.fencings = leader.fencings();
    this.dispatcher = dispatcher;
    this.replication = replication;
    this.memberChanges = memberChanges;
    this.voterChanges = new VoterChanges(leader, replication, memberChanges);
  }

  /**
   * Performs the next voter change. If none is due, advances member removals and allows waiting
   * nodes to leave.
   */
  void advance() {
    if (voterChanges.advance()) {
      return;
    }
    if (term.hasConfirmedQuorum()) {
      for (String member : memberChanges.removals()) {
        memberChanges.advanceRemoval(member).ifPresent(this::submit);
      }
    }
    for (Effect.LetLeave permission : registry.leaveRequests().drainPermissions()) {
      if (permission.node().equals(self.name())) {
        handleLeaveRequest(self.name(), self.instance(), localActions.announceLeave());
      } else {
        out.send(permission.node(), permission);
      }
    }
  }

  /** Handles a follower's request to leave, which it repeats until it gets a response. */
  void handleLeaveRequest(String node, String instance, List<Hold> holds) {
    if (term.followers().has(node, instance) && !registry.leaveRequests().has(node)) {
      registry.recordLeft(node, holds);
      registry.leaveRequests().add(node);
      term.whenLeaseValid(LeaderWork.Update.STATUS);
    }
    updateRegistry();
  }

  /**
   * Starts a commit of any changed records, and releases the actions and leave requests that were
   * waiting for it.
   */
  void updateRegistry() {
    if (term.hasConfirmedQuorum()) {
      replication.writeRecords();
    }

    dispatcher.releaseDeferred();
    registry
        .leaveRequests()
        .releaseUnlisted(replication.isSoleWriter(), replication.idle(), this::isLeaveCommitted);
    dispatcher.resumeExpired().ifPresent(this::submit);
  }

  /**
   * Returns whether neither this leader nor a later one relies on the self-fencing of a leaving
   * node to stop the resources that it leaves running.
   */
  boolean isLeaveCommitted(String node) {
    return registry.versionsOf(node).isLeaveRecorded() && !fencings.targets().contains(node);
  }

  private void submit(Event event) {
    term.whenLeaseValid(new LeaderWork.RunController(List.of(event)));
  }
}
