package io.rulemaker.engine.member.voter;

import io.rulemaker.engine.config.FailureTimeout;
import io.rulemaker.engine.control.Effect;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.member.DocumentOrder;
import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.Timers;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.election.Following;
import io.rulemaker.engine.port.ExecutionStatus;
import io.rulemaker.engine.port.ExitCode;
import io.rulemaker.engine.port.Message;
import io.rulemaker.engine.port.OperationResult;

/**
 * What a member does for the leader whose claim it granted: it answers heartbeats, keeps copies of
 * the configuration and the status, obeys orders, and leaves when it is told to.
 */
final class Follower {
  private final Core core;
  private final MissedCopies missed;

  /** The member whose claim was granted last; null if none was, or if that member is lost. */
  private String granted;

  /** That member as the leader, from its first heartbeat that counts this one; null before. */
  private Following following;

  /** The quorate leader that this member followed until it voted for its re-election; or null. */
  private Following incumbent;

  private boolean departing;

  /** The newest configuration received from a leader; null before the first. */
  private MemberMessage.Replicate newestCopy;

  Follower(Core core) {
    this.core = core;
    this.missed = new MissedCopies(core);
  }

  /** The leader that this member follows; null if it follows none. */
  Following following() {
    return following;
  }

  /**
   * Returns the leader whose rivals this member denies its vote; null if there is none. The lease
   * of a leader continues during its re-election, so that a flapping member cannot take over then.
   */
  Following loyalTo() {
    boolean reelecting =
        incumbent != null
            && core.nowMs() <= incumbent.untilMs()
            && core.view().contains(incumbent.leader());
    return following == null && reelecting ? incumbent : following;
  }

  /** Whether this member follows a leader, or waits for the first heartbeat of one. */
  boolean isBound() {
    return granted != null;
  }

  /** Whether this member has promised to obey a leader in this epoch, and no higher one since. */
  boolean isBoundTo(String leader, long epoch) {
    return leader.equals(granted) && epoch == core.disk.promised();
  }

  /** Begins to wait for a claimant's heartbeat. That leader does not know of a farewell. */
  void grant(String claimant) {
    Following before = loyalTo();
    incumbent =
        before != null && before.quorate() && before.leader().equals(claimant) ? before : null;
    granted = claimant;
    following = null;
    departing = false;
    core.out.cancel(Timers.FAREWELL);
  }

  /** Waits for another heartbeat, because the leader does not count this member any more. */
  void dropped() {
    following = null;
  }

  /** Forgets the leader, because it is lost or does not lead. */
  void unbind() {
    granted = null;
    following = null;
    incumbent = null;
  }

  /**
   * Whether this node has told the leader that it runs nothing and obeys no more. It must keep to
   * that even if the leader is lost: the next leader neither waits for this node nor fences it.
   */
  boolean departing() {
    return departing;
  }

  /** Answers a heartbeat that counts this member among the followers. */
  void answer(String leader, MemberMessage.Heartbeat beat) {
    core.lease.use(new FailureTimeout(beat.leaseMs()), core.nowMs());
    boolean fenced = beat.fenced().contains(core.node());
    core.watchdogs.released(beat.watchdogsReleased() && !fenced);
    long untilMs = core.nowMs() + core.leaseMs();
    following = new Following(leader, beat.epoch(), untilMs, beat.quorate(), fenced);
    incumbent = null;
    core.out.timer(Timers.LEASE, core.leaseMs() + 1);
    if (beat.sawAll() && DocumentOrder.of(core.disk.durable()).compareTo(beat.document()) >= 0) {
      // Only with the newest configuration: alone and quorate, this member would go on with an old
      // one.
      core.votes.learnSawAll();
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
      sayFarewell(); // until the leader dismisses this node
    }
    core.reports.toSend(core.nowMs(), core.leaseMs() / 2).forEach(r -> core.out.send(leader, r));
  }

  /**
   * Takes an order or a copy.
   *
   * @return whether this node may end, because the leader has dismissed it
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
        core.out.timer(Timers.FAREWELL, 2 * core.leaseMs());
      }
      sayFarewell();
    } else if (message instanceof MemberMessage.Dismissed word && word.epoch() == epoch) {
      return departing && word.instance().equals(core.settings.instance());
    }
    return false;
  }

  /**
   * Refuses an order of the leader whose claim this member granted, if it does not follow now. That
   * leader waits for an answer until the order times out. It gets the refusal as soon as this
   * member follows again.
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

  private void sayFarewell() {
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
