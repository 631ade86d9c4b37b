package io.rulemaker.membership.voter;

import io.rulemaker.membership.Invariant;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberMessage.FetchRequest;
import io.rulemaker.membership.MemberMessage.FetchResponse;
import io.rulemaker.membership.MemberMessage.Heartbeat;
import io.rulemaker.membership.MemberMessage.StatusScope;
import io.rulemaker.membership.MemberMessage.StatusSnapshot;
import io.rulemaker.membership.MemberMessage.VoteRequest;
import io.rulemaker.membership.MemberMessage.VoteResponse;
import io.rulemaker.membership.Timers;
import io.rulemaker.membership.core.Contacts;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.LocalActions;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.core.Reports;
import io.rulemaker.membership.election.ElectionTimer;
import io.rulemaker.membership.status.StatusReplica;
import io.rulemaker.membership.voter.MemberState.Follower;
import io.rulemaker.membership.voter.MemberState.Voted;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a member grants its vote. The member responds only after persisting the vote, so
 * that it rejects lower terms even after a restart.
 */
final class VoteRequestHandler {
  private final LocalNode self;
  private final Outbox out;
  private final Disk disk;
  private final MemberView view;
  private final Contacts contacts;
  private final Quorum quorum;
  private final StatusReplica replica;
  private final Reports localReports;
  private final LocalActions localActions;
  private final QuorumState state;
  private final ElectionTimer timer;

  /** The last heartbeat of each leader, by node name. */
  private final Map<String, Heartbeat> heartbeats = new HashMap<>();

  private long leaderLostMs = Long.MIN_VALUE;

  VoteRequestHandler(MemberContext member, QuorumState state, ElectionTimer timer) {
    this.timer = timer;
    this.self = member.self();
    this.out = member.out();
    this.disk = member.disk();
    this.view = member.view();
    this.contacts = member.contacts();
    this.quorum = member.quorum();
    this.replica = member.replica();
    this.localReports = member.localReports();
    this.localActions = member.localActions();
    this.state = state;
    self.tables().add(heartbeats.keySet());
  }

  void recordHeartbeat(String leader, Heartbeat heartbeat) {
    heartbeats.put(leader, heartbeat);
  }

  void recordLeaderLoss() {
    leaderLostMs = self.nowMs();
  }

  /** Rejects a vote request that this member must not grant, and returns whether it did so. */
  boolean rejectIfForbidden(String candidate, VoteRequest request) {
    Follower supported = supportedLeader();
    String reason;
    if (request.term() < disk.promised()) {
      reason = "this member has voted in a higher term";
    } else if (leadsQuorum()) {
      reason = "this member leads a quorum";
    } else if (supported != null && !supported.leader().equals(candidate)) {
      reason = "this member follows another leader";
    } else if (isPrematureMinority(candidate, request)) {
      reason = "a quorum is connected";
    } else {
      return false;
    }
    String leader = supported == null ? null : supported.leader();
    reject(candidate, request, state.leadership() != null ? self.name() : leader, reason);
    return true;
  }

  /** Returns whether this member leads a quorum, including while that quorum is re-electing it. */
  private boolean leadsQuorum() {
    return state.leadership() != null
        && (state.leadership().term().hasConfirmedQuorum()
            || (state.election() != null && state.election().defendsQuorum()));
  }

  /**
   * Returns this member's follower state, or null if it has no leader. While the leader is being
   * re-elected, returns the previous follower state until that times out, so that a flapping member
   * cannot take over during the re-election.
   */
  private @Nullable Follower supportedLeader() {
    if (state.current() instanceof Voted voted && voted.incumbent() != null) {
      Follower incumbent = voted.incumbent();
      boolean valid =
          self.nowMs() <= incumbent.untilMs() && view.members().contains(incumbent.leader());
      return valid ? incumbent : null;
    }
    return state.follower();
  }

  /**
   * Returns whether to reject an inquorate leader's request because this member has only just lost
   * its own leader and can still reach a quorum. Joining the inquorate partition would stop this
   * member's resources.
   */
  private boolean isPrematureMinority(String candidate, VoteRequest request) {
    Heartbeat heartbeat = heartbeats.get(candidate);
    if (heartbeat == null
        || heartbeat.term() != request.term()
        || heartbeat.quorate()
        || leaderLostMs < self.nowMs() - self.leaseMs()) {
      return false;
    }
    Set<String> joined = new HashSet<>(heartbeat.followers());
    joined.add(self.name());
    return !quorum.isQuorum(joined) && quorum.isConnected();
  }

  /** Returns the state that this member enters by voting for a candidate. */
  Voted stateAfterVoting(String candidate) {
    Follower supported = supportedLeader();
    boolean reelects =
        supported != null && supported.quorate() && supported.leader().equals(candidate);
    return new Voted(candidate, reelects ? supported : null);
  }

  /** Persists the vote and then grants it, unless this member has voted in a higher term since. */
  void grant(String candidate, VoteRequest request) {
    Invariant.check(
        state.current() instanceof Voted voted && voted.candidate().equals(candidate),
        "a member stops leading, campaigning and following before it votes");
    quorum.recordVote(candidate, request);
    if (request.term() == disk.durable().promised()) {
      out.send(candidate, response(request.term()));
      return;
    }
    out.send(candidate, new MemberMessage.VotePending(request.term()));
    if (request.term() == disk.promised() && disk.isBusy()) {
      return; // One write for each repeated request would never let a slow disk become idle.
    }
    disk.vote(
        request.term(),
        problem -> {
          if (problem != null && !followWithoutVote(candidate, request.term())) {
            reject(candidate, request, null, problem);
          } else if (disk.promised() == request.term()) {
            out.send(candidate, response(request.term()));
            out.timer(Timers.ELECTION, timer.voteTimeoutMs());
          }
        });
  }

  /** A leader that has a quorum already needs no vote, but must control this member's resources. */
  private boolean followWithoutVote(String leader, long term) {
    Heartbeat last = heartbeats.get(leader);
    boolean follows =
        last != null
            && last.term() == term
            && last.quorate()
            && leader.equals(state.current().votedFor())
            && !disk.isBusy()
            && term >= disk.promised();
    if (follows) {
      disk.acceptWithoutVote(term);
      out.timer(Timers.RECOVERY, self.leaseMs());
    }
    return follows;
  }

  private void reject(
      String candidate, VoteRequest request, @Nullable String leader, String reason) {
    out.send(
        candidate,
        new MemberMessage.VoteRejection(request.term(), disk.promised(), leader, reason));
  }

  /** Sends this member's state to the candidate or leader for which its vote is on disk. */
  void sendState(String candidate, FetchRequest request) {
    out.send(
        candidate,
        new FetchResponse(
            request.number(),
            response(request.term()),
            request.configuration() ? disk.cib() : null,
            status(request.status()),
            localReports.acknowledged(),
            localReports.unacknowledged(),
            localActions.pendingKeys(),
            localActions.fenceCalls(),
            localActions.holdings().all(),
            self.settings().quorum(),
            contacts.silencesMs()));
  }

  private @Nullable StatusSnapshot status(StatusScope scope) {
    return switch (scope) {
      case NONE -> null;
      case OWN_HISTORIES ->
          replica
              .copy()
              .mapNodes(
                  node -> node.name().equals(self.name()) ? node : node.withHistories(List.of()));
      case ALL -> replica.copy();
    };
  }

  private VoteResponse response(long term) {
    Invariant.check(
        term == disk.durable().promised() && term == disk.promised(),
        "a vote is sent only if it is the vote on disk and the last vote",
        term,
        disk.durable().promised(),
        disk.promised());
    return new VoteResponse(
        term,
        self.instance(),
        quorum.attestsAllMembersSeen(),
        self.isLeaving(),
        disk.version(),
        replica.term(),
        replica.number(),
        disk.isRecovering(),
        self.nowMs());
  }
}
