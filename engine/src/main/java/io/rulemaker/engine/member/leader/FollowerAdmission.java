package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.MemberMessage.Grant;
import io.rulemaker.engine.member.configuration.Replication;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.election.Takeover;
import io.rulemaker.engine.member.fencing.FencingCoordinator;
import io.rulemaker.engine.member.lease.Followers;
import io.rulemaker.engine.member.lease.Term;
import java.util.ArrayList;
import java.util.List;

/** Admits a node as a follower of an established leader. */
public final class FollowerAdmission {
  private final Core core;
  private final Term term;
  private final ControlLoop control;
  private final Replication replication;
  private final FencingCoordinator fencings;
  private final NodeRegistry registry;
  private final boolean assumes;
  private final Partition partition;
  private final ReportHandler reports;

  FollowerAdmission(
      Core core,
      Term term,
      ControlLoop control,
      Replication replication,
      FencingCoordinator fencings,
      NodeRegistry registry,
      Partition partition,
      ReportHandler reports,
      Takeover start) {
    this.core = core;
    this.term = term;
    this.control = control;
    this.replication = replication;
    this.fencings = fencings;
    this.registry = registry;
    // If a node is assumed to be down only because of startup-fencing=false, a joining node with
    // more information takes precedence.
    this.assumes = !start.assumedDown().isEmpty();
    this.partition = partition;
    this.reports = reports;
  }

  /**
   * Handles a {@code Grant} from a node that was not a follower or had lost contact with this
   * leader.
   */
  void joined(String node, Grant grant) {
    if (grant.instance().equals(term.followers().instance(node))) {
      sendStatus(node);
      return; // an existing follower that had lost contact with this leader
    }
    if (!term.followers().has(node) && fencings.isQuarantined(node)) {
      return; // each heartbeat prompts it to try again
    }
    JoinEvaluation joining =
        new JoinEvaluation(core, term, replication.order(), assumes, node, grant);
    if (joining.lacksStatus()) {
      partition.sees(node, grant.instance());
      return;
    }
    if (joining.needsNewEpoch(fencings.targets())
        || replication.holdsExpiredGrants(grant.instance())) {
      partition.claimAgain().run();
      return;
    }
    if (term.followers().has(node)) {
      fencings.abandon(node, term.followers().names()).forEach(control::take);
    }
    term.followers().add(node, grant.instance(), Followers.LONG_AGO_MS);
    fencings.recordInstanceUp(node, grant.instance());
    registry.forget(node);
    if (grant.sawAll()) {
      core.votes.recordAllMembersSeen();
    }
    partition.count();
    partition
        .checkLeaseValid(); // a quorum that needs this node waits for its first heartbeat response
    reports.recordProcessedReports(node, grant);
    core.out.send(node, term.followers().sign(term.hasConfirmedQuorum(), replication.order()));
    term.whenSure(() -> begins(node, joining, grant));
  }

  private void begins(String node, JoinEvaluation joining, Grant grant) {
    if (!grant.instance().equals(term.followers().instance(node))) {
      return; // the node was lost while this leader's lease was in doubt
    }
    List<Event> events = new ArrayList<>();
    events.add(joining.membership(term.quorate()));
    if (grant.leaving()) {
      events.add(new Event.ShutdownRequested(node));
    }
    events.addAll(reports.fresh(node, grant.reports()));
    control.run(events, () -> introduce(node));
    replication.copies().sendCibIfStale(node, grant.document());
    replication.settle();
  }

  /**
   * Sends the status to a new follower, now that it includes that node's own history. Before that,
   * it may describe a previous run of the node's service, and the node could become leader with
   * stale data.
   */
  private void introduce(String node) {
    term.followers().introduce(node);
    WatchdogPromises.collectNewPromises(core);
    sendStatus(node);
  }

  /** Sends the full status to a follower. */
  void sendStatus(String node) {
    if (term.followers().isIntroduced(node)) {
      core.out.send(node, new MemberMessage.StatusFull(core.status.copy()));
    }
  }
}
