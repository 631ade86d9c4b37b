package io.rulemaker.engine.member.voter;

import io.rulemaker.engine.config.FailureTimeout;
import io.rulemaker.engine.control.Effect;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.Timers;
import io.rulemaker.engine.member.core.Disk;
import io.rulemaker.engine.member.core.LocalActions;
import io.rulemaker.engine.member.core.LocalNode;
import io.rulemaker.engine.member.core.LocalPolicies;
import io.rulemaker.engine.member.core.Outbox;
import io.rulemaker.engine.member.core.Quorum;
import io.rulemaker.engine.member.core.Reports;
import io.rulemaker.engine.member.core.Watchdogs;
import io.rulemaker.engine.member.core.WitnessVote;
import io.rulemaker.engine.member.status.StatusReplica;
import io.rulemaker.engine.member.voter.MemberState.Follower;
import io.rulemaker.engine.port.ExecutionStatus;
import io.rulemaker.engine.port.ExitCode;
import io.rulemaker.engine.port.Message;
import io.rulemaker.engine.port.OperationResult;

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
  private final Reports localReports;
  private final LocalActions localActions;
  private final LocalPolicies localPolicies;
  private final ReplicaLagMonitor missed;
  private boolean departing;

  /** The newest configuration received from a leader; null before the first. */
  private MemberMessage.Replicate newestCopy;

  LeaderMessageHandler(
      LocalNode self,
      Outbox out,
      Disk disk,
      Quorum quorum,
      WitnessVote witness,
      Watchdogs watchdog,
      StatusReplica replica,
      Reports localReports,
      LocalActions localActions,
      LocalPolicies localPolicies) {
    this.self = self;
    this.out = out;
    this.disk = disk;
    this.quorum = quorum;
    this.witness = witness;
    this.watchdog = watchdog;
    this.replica = replica;
    this.localReports = localReports;
    this.localActions = localActions;
    this.localPolicies = localPolicies;
    this.missed = new ReplicaLagMonitor(self, out, disk, replica);
  }

  /** Cancels any departure, because the member that received this one's vote is unaware of it. */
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

  /** Responds to a heartbeat that lists this member as a follower; returns the new lease. */
  Follower handleHeartbeat(String leader, MemberMessage.Heartbeat beat) {
    self.lease().use(new FailureTimeout(beat.leaseMs()), self.nowMs());
    boolean fenced = beat.fenced().contains(self.name());
    watchdog.released(beat.watchdogsReleased() && !fenced);
    out.timer(Timers.LEASE, self.leaseMs() + 1);
    if (beat.sawAll() && disk.version().compareTo(beat.document()) >= 0) {
      // Requires the newest configuration: with quorum on its own, this member would otherwise
      // continue from a stale one.
      quorum.counter().recordAllMembersSeen();
    }
    out.send(
        leader,
        new MemberMessage.Alive(
            beat.epoch(),
            beat.sentMs(),
            self.instance(),
            watchdog.promisedMs(),
            localPolicies.loaded().problem(),
            disk.isRecovering()));
    witness.poll();
    missed.compare(leader, beat);
    if (departing) {
      sendLeaveRequest(leader, beat.epoch()); // repeated until the leader dismisses this node
    }
    localReports
        .dueForResend(self.nowMs(), self.leaseMs() / 2)
        .forEach(report -> out.send(leader, report));
    return new Follower(
        leader, beat.epoch(), self.nowMs() + self.leaseMs(), beat.quorate(), fenced);
  }

  /**
   * Handles an action, replication or other message from the leader.
   *
   * @param following the state of this member; null if it is not a follower
   * @return whether the leader has dismissed this node, so that it may exit
   */
  boolean handle(Follower following, String sender, Message message) {
    if (following == null || !sender.equals(following.leader())) {
      refuse(message);
      return false;
    }
    long epoch = following.epoch();
    if (message instanceof MemberMessage.StatusFull full && full.status().epoch() == epoch) {
      replaced(full.status());
    } else if (message instanceof MemberMessage.StatusUpdate update && update.epoch() == epoch) {
      updated(sender, update);
    } else if (message instanceof MemberMessage.Replicate copy && copy.epoch() == epoch) {
      store(sender, copy);
    } else if (message instanceof MemberMessage.CheckPolicies wish && wish.epoch() == epoch) {
      localPolicies.check(
          wish.policies(),
          problem ->
              out.send(sender, new MemberMessage.PoliciesChecked(epoch, wish.number(), problem)));
    } else if (message instanceof Effect.PerformOperation order && order.epoch() == epoch) {
      if (!departing) {
        localActions.perform(order);
      }
    } else if (message instanceof Effect.FenceNode order && order.epoch() == epoch) {
      localActions.fence(order, null);
    } else if (message instanceof Effect.LetLeave order && order.epoch() == epoch) {
      if (!departing) {
        departing = true;
        out.timer(Timers.LEAVE_REQUEST, 2 * self.leaseMs());
      }
      sendLeaveRequest(sender, epoch);
    } else if (message instanceof MemberMessage.Dismissed word && word.epoch() == epoch) {
      return departing && word.instance().equals(self.instance());
    }
    return false;
  }

  /**
   * Rejects an action from the leader that this member voted for but is not currently following.
   * That leader would otherwise wait until the action times out. It receives the rejection as soon
   * as this member follows it again.
   */
  private void refuse(Message message) {
    if (message instanceof Effect.PerformOperation order && order.epoch() == disk.promised()) {
      OperationResult why =
          OperationResult.failed(
              ExitCode.ERROR, ExecutionStatus.INVALID, "this node had lost sight of the leader");
      Event refusal = new Event.OperationFinished(order.key(), order.node(), order.request(), why);
      localReports.add(refusal, null, self.nowMs());
    }
  }

  private void sendLeaveRequest(String leader, long epoch) {
    out.send(leader, new MemberMessage.Farewell(epoch, self.instance()));
  }

  /** Stores a configuration, unless the message is a delayed duplicate that would roll one back. */
  private void store(String leader, MemberMessage.Replicate copy) {
    if (newestCopy != null
        && copy.epoch() == newestCopy.epoch()
        && copy.number() < newestCopy.number()) {
      return;
    }
    newestCopy = copy;
    disk.keep(
        copy.writtenIn(),
        copy.cib(),
        problem -> {
          quorum.adopt(disk.durable());
          out.send(leader, new MemberMessage.StoredBy(copy.epoch(), copy.number(), problem));
        });
  }

  private void replaced(MemberMessage.StatusCopy status) {
    if (status.epoch() != replica.epoch() || status.number() >= replica.number()) {
      replica.replace(status);
      localReports.taken(replica.taken());
    }
  }

  private void updated(String leader, MemberMessage.StatusUpdate update) {
    if (replica.isNext(update)) {
      replica.apply(update);
      localReports.taken(update.taken());
    } else if (update.epoch() != replica.epoch() || update.number() > replica.number() + 1) {
      out.send(leader, new MemberMessage.Resync(update.epoch()));
    }
  }
}
