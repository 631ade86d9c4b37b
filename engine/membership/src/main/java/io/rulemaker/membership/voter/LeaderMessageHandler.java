package io.rulemaker.membership.voter;

import io.rulemaker.controller.Effect;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.membership.Invariant;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberMessage.CheckPolicies;
import io.rulemaker.membership.MemberMessage.CheckPoliciesResponse;
import io.rulemaker.membership.MemberMessage.Dispatch;
import io.rulemaker.membership.MemberMessage.InitialStatus;
import io.rulemaker.membership.MemberMessage.RecallFencing;
import io.rulemaker.membership.Timers;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.LocalActions;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.LocalPolicies;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.PreferredSurvivor;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.core.Reports;
import io.rulemaker.membership.core.Watchdogs;
import io.rulemaker.membership.core.WitnessVote;
import io.rulemaker.membership.status.InitialStatuses;
import io.rulemaker.membership.status.StatusReplica;
import io.rulemaker.membership.voter.MemberState.Follower;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Handles the messages that a follower receives from its leader: it responds to heartbeats, keeps
 * copies of the configuration and the status, executes actions, and shuts down when instructed.
 */
final class LeaderMessageHandler {
  private final LocalNode self;
  private final Outbox out;
  private final Disk disk;
  private final Quorum quorum;
  private final WitnessVote witness;
  private final Watchdogs watchdog;
  private final StatusReplica replica;
  private final PreferredSurvivor survivor;
  private final Reports localReports;
  private final LocalActions localActions;
  private final LocalPolicies localPolicies;
  private final ReplicaLagMonitor lagMonitor;
  private boolean departing;

  /** The newest configuration received from a leader; null before the first. */
  private MemberMessage.@Nullable Replicate newestReplicate;

  /** The term whose full status was requested and has not arrived yet; 0 if there is none. */
  private long resyncTerm;

  LeaderMessageHandler(MemberContext member) {
    this.self = member.self();
    this.out = member.out();
    this.disk = member.disk();
    this.quorum = member.quorum();
    this.witness = member.witness();
    this.watchdog = member.watchdog();
    this.replica = member.replica();
    this.survivor = member.survivor();
    this.localReports = member.localReports();
    this.localActions = member.localActions();
    this.localPolicies = member.localPolicies();
    this.lagMonitor = new ReplicaLagMonitor(member);
  }

  /**
   * Withdraws this node's leave request. Called when this member votes for a candidate, which has
   * not seen the request.
   */
  void cancelDeparture() {
    departing = false;
    out.cancel(Timers.LEAVE_REQUEST);
  }

  /**
   * Returns whether this node has announced that it runs no resources and accepts no further
   * actions. This remains binding even if the leader is lost: the next leader neither waits for
   * this node nor fences it.
   */
  boolean isDeparting() {
    return departing;
  }

  /**
   * Responds to a heartbeat that lists this member as a follower. Returns the follower state with a
   * renewed lease.
   *
   * @param previous the state of this member; null if it is not a follower yet
   */
  Follower handleHeartbeat(
      @Nullable Follower previous, String leader, MemberMessage.Heartbeat heartbeat) {
    self.lease().use(heartbeat.lossDetection(), self.nowMs());
    boolean fenced = heartbeat.fencingTargets().contains(self.name());
    if (heartbeat.quorate() && !fenced) {
      self.lease().confirm();
    }
    watchdog.released(heartbeat.watchdogsReleased() && !fenced);

    if (previous == null || heartbeat.sentMs() >= previous.sentMs()) {
      survivor.follow(heartbeat.survivor());
    }
    long untilMs = abandonAtMs(previous, heartbeat);
    out.timer(Timers.LEADER_SILENT, untilMs - self.nowMs() + 1);
    if (heartbeat.allMembersSeen() && isUpToDate(heartbeat)) {
      quorum.counter().recordAllMembersSeen();
    }
    out.send(
        leader,
        new MemberMessage.HeartbeatResponse(
            heartbeat.term(),
            heartbeat.sentMs(),
            self.instance(),
            watchdog.promisedMs(),
            localPolicies.loaded().problem(),
            disk.isRecovering(),
            receivedIn(heartbeat.term()),
            self.nowMs()));
    witness.poll();
    lagMonitor.compare(leader, heartbeat);
    if (departing) {
      // Repeat the leave request until the leader acknowledges it.
      sendLeaveRequest(leader, heartbeat.term());
    }
    localReports
        .dueForResend(self.nowMs(), self.leaseMs() / 2)
        .forEach(report -> out.send(leader, report));
    return new Follower(
        leader,
        heartbeat.term(),
        heartbeat.sentMs(),
        untilMs,
        heartbeat.validUntilMs(self.instance()),
        heartbeat.quorate(),
        fenced);
  }

  /**
   * Returns when to abandon the leader, in ms: one response timeout after it was last known to
   * receive messages. A heartbeat shows that by echoing a new response of this member, or by
   * reporting a quorum, which has responded within the last lease.
   */
  private long abandonAtMs(@Nullable Follower previous, MemberMessage.Heartbeat heartbeat) {
    long renewedMs = self.nowMs() + self.responseTimeoutMs();
    if (previous == null || previous.leaseUntilMs() != heartbeat.validUntilMs(self.instance())) {
      return renewedMs;
    }
    return heartbeat.quorate()
        ? Math.max(previous.untilMs(), renewedMs - self.leaseMs())
        : previous.untilMs();
  }

  /**
   * Returns whether this member may stop waiting for all members, and so have quorum without them.
   * With an older configuration, it would continue from that one. With {@code two_node}, it also
   * needs the status of the term, which shows that the leader no longer considers it down. It must
   * also have every change that the leader believes it to have received.
   */
  private boolean isUpToDate(MemberMessage.Heartbeat heartbeat) {
    return disk.version().compareTo(heartbeat.version()) >= 0
        && (!quorum.counter().usesTwoNodeQuorum()
            || (replica.term() == heartbeat.term()
                && receivedIn(heartbeat.term()) >= 0
                && heartbeat.respondedMs().containsKey(self.instance())));
  }

  /** Returns {@link MemberMessage.HeartbeatResponse#received}. */
  private long receivedIn(long term) {
    if (newestReplicate == null || newestReplicate.term() != term) {
      return 0;
    }
    return newestReplicate.cib() == disk.latest().cib() ? newestReplicate.number() : -1;
  }

  /**
   * Handles an action, replication or other message from the leader.
   *
   * @param following the state of this member; null if it is not a follower
   * @return the response to this node's leave request, after which the node may exit
   */
  Optional<MemberMessage.LeaveResponse> handle(
      @Nullable Follower following, String sender, Message message) {
    if (following == null || !sender.equals(following.leader())) {
      rejectAction(Dispatch.unwrap(message));
      return Optional.empty();
    }
    long term = following.term();
    Invariant.check(
        term == disk.promised(),
        "a follower obeys a leader only in the term of its last vote",
        term,
        disk.promised());
    if (message instanceof MemberMessage.FullStatus full && full.status().term() == term) {
      // A leader that has missed a restart still shows the resources of the previous instance.
      if (full.status().acknowledgements().stream()
          .filter(each -> each.node().equals(self.name()))
          .allMatch(each -> each.instance().equals(self.instance()))) {
        replaceStatus(full.status());
      }
    } else if (message instanceof InitialStatus first && first.status().term() == term) {
      InitialStatuses.restore(first, replica.copy()).ifPresent(this::replaceStatus);
    } else if (message instanceof MemberMessage.StatusUpdate update && update.term() == term) {
      updateStatus(sender, update);
    } else if (message instanceof MemberMessage.Replicate copy && copy.term() == term) {
      // The leader sends the whole CIB if a change gets no response.
      copy.resolve(newestReplicate).ifPresent(whole -> store(sender, whole));
    } else if (message instanceof MemberMessage.CheckPolicies request && request.term() == term) {
      checkPolicies(sender, request);
    } else if (message instanceof Dispatch dispatch && dispatch.action().term() == term) {
      perform(dispatch);
    } else if (message instanceof Effect.FenceNode action && action.term() == term) {
      localActions.fence(action, null);
    } else if (message instanceof RecallFencing recall && recall.action().term() == term) {
      if (localActions.receive(recall.action())) {
        localReports.add(recall.action().finished(FencingResult.lost()), null, self.nowMs());
      }
    } else if (message instanceof Effect.LetLeave permission && permission.term() == term) {
      if (!departing) {
        departing = true;
        out.timer(Timers.LEAVE_REQUEST, 2 * self.lossDetectionMs());
      }
      sendLeaveRequest(sender, term);
    } else if (message instanceof MemberMessage.LeaveResponse response && response.term() == term) {
      return Optional.of(response).filter(it -> departing && it.instance().equals(self.instance()));
    }
    return Optional.empty();
  }

  /**
   * Performs an action only if this member has the status of its term. The next leader would
   * otherwise take this node's history from an earlier term, in which the action is not pending.
   */
  private void perform(Dispatch dispatch) {
    Effect.PerformOperation action = dispatch.action();
    if (replica.term() != action.term()
        || !self.instance().equals(dispatch.instance())
        || (!departing && !localActions.perform(action))) {
      rejectAction(action);
    }
  }

  /**
   * Rejects an action, if it belongs to the term that this member voted in. Otherwise the leader
   * would wait until the action times out. The rejection is sent after the next heartbeat that
   * lists this member as a follower.
   */
  private void rejectAction(Message message) {
    if (message instanceof Effect.PerformOperation action
        && action.term() == disk.promised()
        && localActions.receive(action)) {
      localReports.add(action.finished(OperationResult.missed()), null, self.nowMs());
    }
  }

  private void sendLeaveRequest(String leader, long term) {
    out.send(
        leader,
        new MemberMessage.LeaveRequest(term, self.instance(), localActions.announceLeave()));
  }

  private void checkPolicies(String leader, CheckPolicies request) {
    localPolicies.check(
        request.policies(),
        problem ->
            out.send(leader, new CheckPoliciesResponse(request.term(), request.number(), problem)));
  }

  /**
   * Stores a replicated configuration, unless the message was delayed and a newer configuration has
   * already arrived.
   */
  private void store(String leader, MemberMessage.Replicate copy) {
    if (newestReplicate != null
        && copy.term() == newestReplicate.term()
        && copy.number() < newestReplicate.number()) {
      return;
    }
    newestReplicate = copy;
    disk.store(
        copy.cibTerm(),
        copy.requireCib(),
        problem -> {
          quorum.adopt(disk.durable());
          out.send(
              leader,
              new MemberMessage.ReplicateResponse(
                  copy.term(), copy.number(), problem, copy.requireCib().contentHash()));
        });
  }

  private void replaceStatus(MemberMessage.StatusSnapshot status) {
    if (status.term() != replica.term() || status.number() >= replica.number()) {
      replica.replace(status);
      resyncTerm = 0;
      localReports.acknowledged(replica.acknowledgements());
    }
  }

  private void updateStatus(String leader, MemberMessage.StatusUpdate update) {
    if (replica.isNext(update)) {
      replica.apply(update);
      localReports.acknowledged(update.acknowledgements());
    } else if (update.term() != replica.term() || update.number() > replica.number() + 1) {
      requestStatus(leader, update.term());
    }
  }

  /** Requests the full status once. If it does not arrive, {@link ReplicaLagMonitor} asks again. */
  private void requestStatus(String leader, long term) {
    if (resyncTerm != term) {
      resyncTerm = term;
      out.send(leader, new MemberMessage.Resync(term));
    }
  }
}
