package io.rulemaker.membership.leader;

import io.rulemaker.controller.Effects;
import io.rulemaker.controller.Event;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberMessage.VoteResponse;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.fencing.FencingCoordinator;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.leader.registry.WatchdogPromises;
import io.rulemaker.membership.leader.replication.MemberChanges;
import io.rulemaker.membership.leader.replication.Replication;
import io.rulemaker.membership.lease.CommittedCib;
import io.rulemaker.membership.lease.Followers;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.membership.status.StatusReplica;
import java.util.ArrayList;
import java.util.List;

/** Admits a node as a follower of an established leader. */
public final class FollowerAdmission {
  private final LocalNode self;
  private final Outbox out;
  private final Disk disk;
  private final Quorum quorum;
  private final StatusReplica replica;
  private final Term term;
  private final CommittedCib committed;
  private final Replication replication;
  private final MemberChanges memberChanges;
  private final FencingCoordinator fencings;
  private final NodeRegistry registry;
  private final WatchdogPromises promises;
  private final ControlLoop loop;
  private final Partition partition;
  private final ReportHandler reports;

  /** Whether a node is assumed to be down only because of {@code startup-fencing=false}. */
  private final boolean assumesNodesDown;

  FollowerAdmission(
      LeaderContext leader,
      Replication replication,
      MemberChanges memberChanges,
      ControlLoop loop,
      Partition partition,
      ReportHandler reports) {
    this.self = leader.member().self();
    this.out = leader.member().out();
    this.disk = leader.member().disk();
    this.quorum = leader.member().quorum();
    this.replica = leader.member().replica();
    this.term = leader.term();
    this.committed = leader.committed();
    this.replication = replication;
    this.memberChanges = memberChanges;
    this.fencings = leader.fencings();
    this.registry = leader.registry();
    this.promises = leader.promises();
    this.loop = loop;
    this.partition = partition;
    this.reports = reports;
    this.assumesNodesDown = !leader.start().assumedDown().isEmpty();
  }

  /** Admits a node whose vote arrives after the election has ended. */
  public void admit(String node, VoteResponse vote) {
    // Do not admit a member whose removal is almost complete, because it would then be lost and
    // fenced.
    if (vote.term() != term.number() || !term.isActive() || memberChanges.isRemovalFinal(node)) {
      return;
    }
    if (vote.instance().equals(term.followers().instance(node))) {
      // The node is a follower already. If its status is from this term, it had lost contact with
      // this leader. Otherwise it has answered a repeated vote request, and the status is on its
      // way.
      if (vote.statusTerm() == term.number() && vote.statusNumber() < replica.number()) {
        sendStatus(node);
      }
      return;
    }
    if (!term.followers().has(node) && fencings.isQuarantined(node)) {
      // The node votes again after each heartbeat, so it is admitted once the quarantine ends.
      return;
    }
    JoinEvaluation joining =
        new JoinEvaluation(
            self, disk, quorum, replica, term, committed.version(), assumesNodesDown, node, vote);
    if (joining.lacksStatus()) {
      term.heartbeats().invite(node, vote.instance());
      return;
    }
    if (joining.needsNewTerm(fencings.targets())
        || replication.holdsExpiredGrants(vote.instance())) {
      partition.requestNewTerm();
      return;
    }
    if (term.followers().has(node)) {
      fencings.abandon(node, term.followers().names()).forEach(loop::submit);
    }
    term.followers().add(node, vote.instance(), Followers.LONG_AGO_MS);
    fencings.recordInstanceUp(node, vote.instance());
    registry.forget(node);
    registry.admit(node, vote);
    quorum.counter().setAllMembersSeen(node, vote.allMembersSeen());
    partition.count();
    // If quorum depends on the new follower, defer work until its first heartbeat response.
    term.checkLease();
    reports.recordProcessedReports(node, vote);
    out.send(node, term.heartbeats().create(term.hasConfirmedQuorum()));
    term.guard().beginAdmission();
    term.whenLeaseValid(() -> completeAdmission(node, joining, vote));
  }

  private void completeAdmission(String node, JoinEvaluation joining, VoteResponse vote) {
    if (!vote.instance().equals(term.followers().instance(node))) {
      return; // The node was lost while this leader's lease was in doubt.
    }
    List<Event> events = new ArrayList<>();
    events.add(joining.membership(term.quorate()));
    if (vote.leaving()) {
      events.add(new Event.ShutdownRequested(node));
    }
    events.addAll(reports.unprocessedEvents(node, vote.reports()));
    Effects effects = loop.step(events);
    loop.publish();
    introduce(node);
    loop.execute(effects);
    replication.progress().sendCibIfStale(node, vote.version());
    replication.requestHousekeeping();
  }

  /**
   * Sends the status to a new follower once the status includes that node's own history. A status
   * sent earlier could describe the node's previous service instance, and the node would use that
   * stale data if it became leader.
   */
  private void introduce(String node) {
    term.followers().markIntroduced(node);
    promises.collectFromNewFollowers();
    sendStatus(node);
  }

  void sendStatus(String node) {
    if (term.followers().isIntroduced(node)) {
      out.send(node, new MemberMessage.FullStatus(replica.copy()));
    }
  }
}
