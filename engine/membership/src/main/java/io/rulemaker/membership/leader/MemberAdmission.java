package io.rulemaker.membership.leader;

import io.rulemaker.controller.Event;
import io.rulemaker.membership.MemberMessage.FetchRequest;
import io.rulemaker.membership.MemberMessage.FetchResponse;
import io.rulemaker.membership.MemberMessage.ReportAck;
import io.rulemaker.membership.MemberMessage.StatusScope;
import io.rulemaker.membership.MemberMessage.VoteResponse;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.registry.WatchdogPromises;
import io.rulemaker.membership.leader.replication.ReplicationProgress;
import io.rulemaker.membership.lease.LeaderWork;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.membership.status.StatusPublisher;
import io.rulemaker.membership.status.StatusReplica;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Admits a member whose vote reaches an established leader. */
public final class MemberAdmission {
  private final Outbox out;
  private final StatusReplica replica;
  private final Term term;
  private final StatusPublisher publisher;
  private final WatchdogPromises promises;
  private final ReplicationProgress progress;
  private final JoinEvaluation joining;
  private final Partition partition;
  private final FollowerAdmission admission;

  /** The number of the unanswered request for each member's status. */
  private final Map<String, Long> statusRequests = new HashMap<>();

  /** For each member, a number above those of all requests before its last admission. */
  private final Map<String, Long> admissions = new HashMap<>();

  MemberAdmission(
      LeaderContext leader,
      ReplicationProgress progress,
      JoinEvaluation joining,
      Partition partition,
      FollowerAdmission admission) {
    this.out = leader.member().out();
    this.replica = leader.member().replica();
    this.term = leader.term();
    this.publisher = leader.publisher();
    this.promises = leader.promises();
    this.progress = progress;
    this.joining = joining;
    this.partition = partition;
    this.admission = admission;
    leader.member().self().tables().addForTerm(admissions.keySet());
    leader.member().self().tables().addForTerm(statusRequests.keySet());
    term.followers().others().forEach(node -> admissions.put(node, out.nextRequestId()));
  }

  /** Requests the state of a member whose vote arrives after the election has ended. */
  public void handleVote(String node, VoteResponse vote) {
    joining.recordVote(node, vote);
    if (joining.isAdmissible(node, vote)) {
      fetch(node, vote);
    } else if (vote.statusTerm() == term.number() && vote.statusNumber() < replica.number()) {
      sendStatus(node); // A follower had lost contact with this leader.
    }
  }

  /** Requests a voter's state, but its status only if that is not in flight already. */
  private void fetch(String node, VoteResponse vote) {
    long number = out.nextRequestId();
    boolean inFlight = statusRequests.putIfAbsent(node, number) != null;
    StatusScope scope = inFlight ? StatusScope.NONE : JoinEvaluation.requiredStatus(vote);
    out.send(node, new FetchRequest(term.number(), number, /* configuration= */ false, scope));
  }

  /**
   * Admits a member, unless its state was requested before an earlier admission. The request
   * follows all actions on the bus, so the state includes every action that will ever run there.
   */
  public void admit(String node, FetchResponse state) {
    VoteResponse vote = state.vote();
    if (state.number() < admissions.getOrDefault(node, 0L) || !joining.isAdmissible(node, vote)) {
      return;
    }
    statusRequests.computeIfPresent(
        node, (name, number) -> number > state.number() ? number : null);

    if (state.status() == null && JoinEvaluation.requiredStatus(vote) != StatusScope.NONE) {
      if (!statusRequests.containsKey(node)) {
        fetch(node, vote);
      }
      return;
    }
    if (joining.needsNewTerm(node, state)) {
      partition.requestNewTerm();
      return;
    }
    partition.addMember(node, state);
    admissions.put(node, out.nextRequestId());
    statusRequests.remove(node);
    publisher.acknowledge(new ReportAck(node, vote.instance(), state.acknowledged()));
    out.send(node, term.heartbeats().create(term.hasConfirmedQuorum()));
    admission.begin(node, vote.instance(), new LeaderWork.AdmitMember(node, state));
  }

  void complete(String node, FetchResponse state) {
    VoteResponse vote = state.vote();
    if (!term.followers().has(node, vote.instance())) {
      return; // It was lost while the admission was deferred.
    }
    List<Event> events =
        admission.eventsOf(node, joining.history(node, state), vote.leaving(), state.reports());
    admission.introduce(
        node,
        events,
        () -> {
          promises.collectFromNewFollowers();
          sendStatus(node);
        });
    progress.sendCibIfStale(node, vote.version());
    admission.finish();
  }

  void sendStatus(String node) {
    if (term.followers().isIntroduced(node)) {
      term.snapshots().sendStatus(node, replica.fullStatus());
    }
  }
}
