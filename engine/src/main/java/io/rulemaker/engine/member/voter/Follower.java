package io.rulemaker.engine.member.voter;

import io.rulemaker.engine.config.FailureTimeout;
import io.rulemaker.engine.control.Effect;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.member.DocumentOrder;
import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.Timers;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.election.FollowedLeader;
import io.rulemaker.engine.port.ExecutionStatus;
import io.rulemaker.engine.port.ExitCode;
import io.rulemaker.engine.port.Message;
import io.rulemaker.engine.port.OperationResult;

/**
 * The follower role. Toward the leader that it voted for, a follower responds to heartbeats, keeps
 * copies of the configuration and the status, executes actions, and shuts down when instructed.
 */
final class Follower {
  private final Core core;
  private final ReplicaLagMonitor missed;

  /**
   * The member that last received this member's vote; null if none did or if that member is lost.
   */
  private String granted;

  /**
   * That member as the leader, from the first heartbeat that lists this follower; null until then.
   */
  private FollowedLeader following;

  /** The quorate leader that this member followed until it voted for its re-election; or null. */
  private FollowedLeader incumbent;

  private boolean departing;

  /** The newest configuration received from a leader; null before the first. */
  private MemberMessage.Replicate newestCopy;

  Follower(Core core) {
    this.core = core;
    this.missed = new ReplicaLagMonitor(core);
  }

  /** Returns the leader that this member follows, or null if there is none. */
  FollowedLeader following() {
    return following;
  }

  /**
   * Returns the leader whose rivals this member denies its vote; null if there is none. The lease
   * of a leader continues during its re-election, so that a flapping member cannot take over then.
   */
  FollowedLeader supportedLeader() {
    boolean reelecting =
        incumbent != null
            && core.nowMs() <= incumbent.untilMs()
            && core.view().contains(incumbent.leader());
    return following == null && reelecting ? incumbent : following;
  }

  /** Returns whether this member follows a leader or is waiting for its first heartbeat. */
  boolean isBound() {
    return granted != null;
  }

  /**
   * Returns whether this member voted for the given leader in this epoch and has promised no higher
   * one.
   */
  boolean isBoundTo(String leader, long epoch) {
    return leader.equals(granted) && epoch == core.disk.promised();
  }

  /**
   * Starts waiting for a candidate's heartbeat. Cancels any departure, of which the new leader is
   * unaware.
   */
  void grant(String claimant) {
    FollowedLeader before = supportedLeader();
    incumbent =
        before != null && before.quorate() && before.leader().equals(claimant) ? before : null;
    granted = claimant;
    following = null;
    departing = false;
    core.out.cancel(Timers.LEAVE_REQUEST);
  }

  /** Waits for another heartbeat, because the leader no longer lists this member as a follower. */
  void dropped() {
    following = null;
  }

  /** Forgets the leader because it was lost or has stepped down. */
  void unbind() {
    granted = null;
    following = null;
    incumbent = null;
  }

  /**
   * Returns whether this node has announced that it runs no resources and accepts no further
   * actions. This remains binding even if the leader is lost: the next leader neither waits for
   * this node nor fences it.
   */
  boolean departing() {
    return departing;
  }

  /** Responds to a heartbeat that lists this member as a follower. */
  void answer(String leader, MemberMessage.Heartbeat beat) {
    core.lease.use(new FailureTimeout(beat.leaseMs()), core.nowMs());
    boolean fenced = beat.fenced().contains(core.node());
    core.watchdogs.released(beat.watchdogsReleased() && !fenced);
    long untilMs = core.nowMs() + core.leaseMs();
    following = new FollowedLeader(leader, beat.epoch(), untilMs, beat.quorate(), fenced);
    incumbent = null;
    core.out.timer(Timers.LEASE, core.leaseMs() + 1);
    if (beat.sawAll() && DocumentOrder.of(core.disk.durable()).compareTo(beat.document()) >= 0) {
      // Requires the newest configuration: with quorum on its own, this member would otherwise
      // continue from a stale one.
      core.votes.recordAllMembersSeen();
    }
    core.out.send(
        leader,
        new MemberMessage.Alive(
            beat.epoch(),
            beat.sentMs(),
            core.settings.instance(),
            core.watchdogs.promisedMs(),
            core.policyProblem(),
            core.isRecovering()));
    core.witness.poll();
    missed.compare(leader, beat);
    if (departing) {
      sendLeaveRequest(); // repeated until the leader dismisses this node
    }
    core.reports
        .dueForResend(core.nowMs(), core.leaseMs() / 2)
        .forEach(r -> core.out.send(leader, r));
  }

  /**
   * Handles an action, replication or other message from the leader.
   *
   * @return whether the leader has dismissed this node, so that it may exit
   */
  boolean take(String sender, Message message) {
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
      core.checkPolicies(
          wish.policies(),
          problem ->
              core.out.send(
                  sender, new MemberMessage.PoliciesChecked(epoch, wish.number(), problem)));
    } else if (message instanceof Effect.PerformOperation order && order.epoch() == epoch) {
      if (!departing) {
        core.perform(order);
      }
    } else if (message instanceof Effect.FenceNode order && order.epoch() == epoch) {
      core.fence(order);
    } else if (message instanceof Effect.LetLeave order && order.epoch() == epoch) {
      if (!departing) {
        departing = true;
        core.out.timer(Timers.LEAVE_REQUEST, 2 * core.leaseMs());
      }
      sendLeaveRequest();
    } else if (message instanceof MemberMessage.Dismissed word && word.epoch() == epoch) {
      return departing && word.instance().equals(core.settings.instance());
    }
    return false;
  }

  /**
   * Rejects an action from the leader that this member voted for but is not currently following.
   * That leader would otherwise wait until the action times out. It receives the rejection as soon
   * as this member follows it again.
   */
  private void refuse(Message message) {
    if (message instanceof Effect.PerformOperation order && order.epoch() == core.disk.promised()) {
      OperationResult why =
          OperationResult.failed(
              ExitCode.ERROR, ExecutionStatus.INVALID, "this node had lost sight of the leader");
      Event refusal = new Event.OperationFinished(order.key(), order.node(), order.request(), why);
      core.reports.add(refusal, null, core.nowMs());
    }
  }

  private void sendLeaveRequest() {
    core.out.send(
        following.leader(),
        new MemberMessage.Farewell(following.epoch(), core.settings.instance()));
  }

  /** Stores a configuration, unless the message is a delayed duplicate that would roll one back. */
  private void store(String leader, MemberMessage.Replicate copy) {
    if (newestCopy != null
        && copy.epoch() == newestCopy.epoch()
        && copy.number() < newestCopy.number()) {
      return;
    }
    newestCopy = copy;
    core.disk.keep(
        copy.writtenIn(),
        copy.cib(),
        problem -> {
          core.adopt(core.disk.durable().cib(), DocumentOrder.of(core.disk.durable()));
          core.out.send(leader, new MemberMessage.StoredBy(copy.epoch(), copy.number(), problem));
        });
  }

  private void replaced(MemberMessage.StatusCopy status) {
    if (status.epoch() != core.status.epoch() || status.number() >= core.status.number()) {
      core.status.replace(status);
      core.reports.taken(core.status.taken());
    }
  }

  private void updated(String leader, MemberMessage.StatusUpdate update) {
    if (core.status.isNext(update)) {
      core.status.apply(update);
      core.reports.taken(update.taken());
    } else if (update.epoch() != core.status.epoch()
        || update.number() > core.status.number() + 1) {
      core.out.send(leader, new MemberMessage.Resync(update.epoch()));
    }
  }
}
