package io.rulemaker.engine.member.voter;

import io.rulemaker.engine.control.Effect;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.DocumentOrder;
import io.rulemaker.engine.member.MemberInput;
import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.MemberOutput;
import io.rulemaker.engine.member.Timers;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.core.Invariant;
import io.rulemaker.engine.member.election.Candidacy;
import io.rulemaker.engine.member.election.Election;
import io.rulemaker.engine.member.election.ElectionTimer;
import io.rulemaker.engine.member.election.FollowedLeader;
import io.rulemaker.engine.member.election.StalledLeaderDetector;
import io.rulemaker.engine.member.election.Takeover;
import io.rulemaker.engine.member.election.VoteRequestHandler;
import io.rulemaker.engine.member.leader.Leadership;
import io.rulemaker.engine.member.leader.PendingCommands;
import io.rulemaker.engine.member.lease.Term;
import io.rulemaker.engine.port.ClusterView;
import io.rulemaker.engine.port.MemberDocument;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A member's current role and the transitions between roles: leader ({@link Leadership}), follower
 * ({@link Follower}), or without a leader and possibly a candidate ({@link Candidacy}).
 */
final class Role {
  /** How long an isolated member waits before it applies no-quorum-policy, in leases. */
  private static final int ISOLATION_TIMEOUT_LEASES = 2;

  private final Core core;
  private final PendingCommands commands;
  private final ElectionTimer electionTimer;
  private final VoteRequestHandler vote;
  private final Follower follower;
  private final Candidacy candidacy;
  private final Recovery recovery;
  private final StalledLeaderDetector stalledLeader;
  private Leadership leading;
  private boolean gone;

  /** When this member last lost its leader, in ms. */
  private long leaderLostMs = Long.MIN_VALUE;

  /** The last heartbeat of each leader, by node name. */
  private final Map<String, MemberMessage.Heartbeat> heartbeats = new HashMap<>();

  /** Whether {@link #admit} has campaigned since the view changed or a quorum existed. */
  private boolean regrouped;

  /** The nodes whose watchdog waits were restarted by the last {@link #campaignToAdmit}. */
  private List<String> interruptedWaits = List.of();

  /**
   * Creates the role of a member without a leader; the search for one starts with the first view.
   */
  Role(Core core, PendingCommands commands, ElectionTimer electionTimer) {
    this.core = core;
    this.commands = commands;
    this.electionTimer = electionTimer;
    this.vote = new VoteRequestHandler(core);
    this.follower = new Follower(core);
    this.recovery = new Recovery(core, this::seek);
    this.stalledLeader = new StalledLeaderDetector(core);
    this.candidacy =
        new Candidacy(core, this::lead, () -> resign("not all members are ready to follow"));
  }

  /** Returns this member's leadership, or null if it is not the leader. */
  Leadership leading() {
    return leading;
  }

  /** Applies {@code work} to this member's leadership, if it is the leader. */
  void ifLeading(Consumer<Leadership> work) {
    if (leading != null) {
      work.accept(leading);
    }
  }

  /** Returns the candidate state. */
  Candidacy candidacy() {
    return candidacy;
  }

  /** Returns the follower state. */
  Follower follower() {
    return follower;
  }

  /**
   * Returns the recovery state, which withholds the vote after the disk was emptied or restored.
   */
  Recovery recovery() {
    return recovery;
  }

  /** Returns whether this member has shut down. */
  boolean gone() {
    return gone;
  }

  /**
   * Runs at the start of a step: checks that the leader's lease is still valid, as follower or as
   * leader.
   */
  void check() {
    FollowedLeader following = follower.following();
    if (following != null && core.nowMs() > following.untilMs()) {

      handleLeaderLoss();
    }
    ifLeading(lead -> lead.partition().checkLeaseValid());
  }

  /**
   * Runs at the end of a step: checks the invariants, and lets a departing leader exit once its
   * resources have stopped.
   */
  void finishStep() {
    FollowedLeader following = follower.following();
    long promised = core.disk.promised();
    Invariant.holds(
        !follower.isBound() || (leading == null && !candidacy.lasts()),
        "a member that granted a claim neither leads nor claims");
    Invariant.holds(
        following == null || following.epoch() == promised,
        "a follower obeys the epoch that it promised last");
    Invariant.holds(
        leading == null || leading.epoch() == promised || leading.term().guard().waits(),
        "a leader that promised a later epoch does nothing");
    if (leading != null && leading.isHandingOver()) {
      leave(true, "its resources are gone");
    }
  }

  void handleWitnessResponse() {
    if (candidacy.lasts()) {
      candidacy.handleWitnessResponse();
    } else {
      ifLeading(lead -> lead.partition().handleWitnessResponse());
    }
  }

  /**
   * Steps down after a failed step. The leader's state may be inconsistent, so it is discarded; the
   * next leader starts from the followers' copy of the status.
   */
  void failed(MemberInput input) {
    candidacy.abandon();
    try {
      resign("an internal error occurred");
    } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
      core.out.failed(core.settings.instance(), input, e);
      leading = null;
      commands.leaderLost();
    }
    core.out.timer(Timers.ELECTION, 2 * core.leaseMs());
  }

  void viewed(ClusterView view) {
    List<String> members = view.members();
    List<String> voters = core.view();
    List<String> executors = core.executors();
    core.see(members);
    boolean turned = core.cutOff() != view.cutOff();
    if (!turned && core.view().equals(voters) && !core.executors().equals(executors)) {
      List<String> came = new ArrayList<>(core.executors());
      came.removeAll(executors);
      core.broadcastHello(came); // they may not have the newest member list
      ifLeading(lead -> lead.executors().viewed());
      return; // only the set of executors changed
    }
    regrouped = false;
    if (turned) {
      core.setIsolated(view.cutOff());
      candidacy.abandon();
      resign(core.cutOff() ? "it is cut off from the others" : "it is in touch again");
    }
    core.broadcastHello();
    FollowedLeader following = follower.following();
    if (following != null && !members.contains(following.leader())) {
      handleLeaderLoss();
    }
    if (leading != null) {
      leading.partition().viewed();
      leading.executors().viewed();
    }
    candidacy.viewed();
    recovery.announce();
    seek();
  }

  void timer(String name) {
    switch (name) {
      case Timers.HEARTBEAT -> ifLeading(Leadership::beat);
      case Timers.LEASE -> {} // check() verifies the lease in every step
      case Timers.ELECTION -> {
        if (follower.isBound() && core.disk.promised() > core.disk.durable().promised()) {
          core.out.timer(Timers.ELECTION, core.leaseMs()); // its vote is still being persisted
        } else if (follower.following() == null) {
          follower.unbind(); // the candidate that it voted for did not become leader
          claim();
        }
      }
      case Timers.RECOVERY -> recovery.announce();
      case Timers.VOTE_REQUEST -> candidacy.onTimeout();
      case Timers.CONFIRM_LEASE -> {
        if (leading != null && leading.term().guard().timeOut()) {
          resign("no quorum answered in time");
        }
      }
      case Timers.LEAVE_REQUEST -> {
        if (follower.departing() || (leading != null && leading.isReadyToLeave())) {
          leave(true, "its resources are gone, and no leader confirmed that it may go");
        }
      }
      case Timers.ESCALATION -> leave(false, "its resources were not gone in time");
      default -> ifLeading(lead -> lead.timer(name));
    }
  }

  /** Starts or continues following a leader whose heartbeat lists this member. */
  void follow(String leader, MemberMessage.Heartbeat beat) {
    if (follower.following() == null) {
      electionTimer.recordLeaderFound();
      candidacy.over();
      if (core.leaving()) {
        core.out.send(
            leader,
            new MemberMessage.Forward(
                -1, new Command.Happen(new Event.ShutdownRequested(core.node()))));
      }
    }
    follower.answer(leader, beat);
    regrouped &= !beat.quorate();
    if (stalledLeader.shouldCampaign(leader, beat) && !follower.departing()) {
      handleLeaderLoss();
      claim();
    }
  }

  /** Stops following a leader that has dropped this member, and waits for its vote request. */
  void dropped() {
    if (follower.following() != null) {
      follower.dropped();
      core.broadcastHello(); // prompts a candidate that this member rejected to retry

      core.out.timer(Timers.ELECTION, 2 * core.leaseMs());
      commands.leaderLost();
    }
  }

  /** Handles a vote request. After granting it, the member waits for the candidate's heartbeat. */
  void claimed(String sender, MemberMessage.Claim claim) {
    boolean leadsQuorum =
        leading != null && (leading.term().hasConfirmedQuorum() || candidacy.isReelection());
    FollowedLeader following = follower.supportedLeader();
    String objection = vote.findRejectionReason(sender, claim, leadsQuorum, following);
    if (objection == null && isPrematureMinority(sender, claim)) {
      objection = "a quorum is connected";
    }
    if (objection != null) {
      String known = following == null ? null : following.leader();
      vote.deny(sender, claim, leading != null ? core.node() : known, objection);
      return;
    }
    resign(sender + " leads");
    candidacy.abandon();
    electionTimer.restart();
    follower.grant(sender);
    commands.leaderLost();
    core.out.timer(Timers.ELECTION, 2 * core.leaseMs());
    recovery.handleVoteRequest(claim);
    vote.grant(sender, claim);
  }

  /** Records a heartbeat of any leader. */
  void observe(String leader, MemberMessage.Heartbeat beat) {
    heartbeats.put(leader, beat);
  }

  /**
   * Returns whether a request comes from the leader of a minority, which would stop this member's
   * resources, while the connected quorum has had no time to replace its leader.
   */
  private boolean isPrematureMinority(String sender, MemberMessage.Claim claim) {
    MemberMessage.Heartbeat beat = heartbeats.get(sender);
    if (beat == null
        || beat.epoch() != claim.epoch()
        || beat.quorate()
        || leaderLostMs < core.nowMs() - core.leaseMs()) {
      return false;
    }
    List<String> joined = new ArrayList<>(beat.followers());
    joined.add(core.node());
    return !core.enough(Set.copyOf(joined)) && core.enough(core.view());
  }

  /**
   * Starts an election when it is this member's turn, unless it has a leader or is waiting for one.
   */
  void seek() {
    if (leading == null && !candidacy.lasts() && !follower.isBound()) {
      long delayMs =
          core.cutOff() ? ISOLATION_TIMEOUT_LEASES * core.leaseMs() : electionTimer.delayMs();
      if (delayMs == 0) {
        claim();
      } else {
        core.out.timer(Timers.ELECTION, delayMs);
      }
    }
  }

  /**
   * Starts an election in a new epoch. If this member is already the leader, its other work is
   * suspended.
   */
  void claim() {
    electionTimer.restart();
    if (candidacy.lasts() || follower.following() != null || !core.view().contains(core.node())) {
      return;
    }
    if (!core.isMember() || core.isRecovering()) {
      return; // wait to be added or readmitted
    }
    if (core.cutOff() && electionTimer.ignoresQuorum()) {
      // As leader it would start resources that other members run; its own keep running without a
      // leader.
      return;
    }
    boolean leadsQuorum = leading != null && leading.term().hasConfirmedQuorum();
    ifLeading(lead -> lead.term().guard().freeze());
    candidacy.begin(leadsQuorum ? leading.term().followers().names() : List.of());
  }

  /**
   * Campaigns again to admit a member that has voted in a higher epoch. A new epoch restarts every
   * watchdog wait, so a wait is not interrupted twice: a flapping member would block it forever.
   */
  void campaignToAdmit() {
    List<String> waits = leading.fencings().watchdogTargets();
    if (!leading.term().hasConfirmedQuorum() || Collections.disjoint(waits, interruptedWaits)) {
      interruptedWaits = waits;
      claim();
    }
  }

  /**
   * Processes a vote that arrives after the election. If this member leads a minority and further
   * members are connected, it campaigns again instead: admitting them one by one would stop the
   * resources of the first, and fence the last.
   */
  void admit(String voter, MemberMessage.Grant grant) {
    Term term = leading.term();
    boolean more =
        core.others().stream()
            .anyMatch(other -> !other.equals(voter) && !term.followers().has(other));
    if (!term.quorate()
        && !regrouped
        && (more || term.guard().waits())
        && core.enough(core.view())
        && grant.epoch() == term.epoch()) {
      regrouped = true;
      claim();
    } else {
      leading.joined(voter, grant);
    }
  }

  private void lead(Election won) {
    MemberDocument newest = Takeover.newest(core, won.grants());
    List<String> asked = core.view();
    core.adopt(newest.cib(), DocumentOrder.of(newest));
    if (shutDownIfRemoved()) {
      return;
    }
    if (!asked.containsAll(core.view()) || !core.view().containsAll(won.grants().keySet())) {
      claim(); // the newest member list adds members that were not asked, or removes voters
      return;
    }
    if (leading != null) {
      endLeadership("it had to be elected anew");
    }
    electionTimer.recordLeaderFound();
    Takeover start = new Takeover(core, won.grants());
    leading = new Leadership(core, won, start, this::claim);
    leading.begin(start, won.grants());
    regrouped &= !leading.quorate();
  }

  /** Shuts down if this node was removed from the cluster; returns whether it was. */
  boolean shutDownIfRemoved() {
    if (core.wasRemoved()) {
      leave(core.runsNothing(), "it was removed from the cluster");
    }
    return core.wasRemoved();
  }

  /** Steps down if this member is the leader, and notifies its followers. */
  void resign(String why) {
    if (leading == null) {
      return;
    }
    core.out.sendAll(
        leading.term().followers().others(), new MemberMessage.Resign(leading.epoch(), why));
    core.out.add(new MemberOutput.Tell(new Effect.Note("leads no more: " + why)));
    endLeadership(why);
    core.out.timer(Timers.ELECTION, 2 * core.leaseMs());
  }

  private void endLeadership(String why) {
    leading.end(why);
    leading = null;
    commands.leaderLost();
  }

  /** Stops following a lost leader and looks for a new one. */
  void handleLeaderLoss() {
    leaderLostMs = core.nowMs();
    electionTimer.lost(follower.following().leader());
    follower.unbind();
    core.broadcastHello(); // prompts a candidate that this member rejected to retry
    core.out.cancel(Timers.LEASE);
    commands.leaderLost();
    if (follower.departing()) {
      leave(true, "its resources are gone, and its leader may know");
      return;
    }
    seek();
  }

  /**
   * Shuts down this member.
   *
   * @param clean whether no resources are running on this node
   */
  void leave(boolean clean, String why) {
    if (leading != null) {
      core.out.sendAll(
          leading.term().followers().others(), new MemberMessage.Resign(leading.epoch(), why));
      endLeadership(why);
    }
    gone = true;
    core.out.add(new MemberOutput.Leave(clean, why));
  }
}
