package io.rulemaker.engine.member.election;

import io.rulemaker.engine.control.Effect;
import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.MemberOutput;
import io.rulemaker.engine.member.Timers;
import io.rulemaker.engine.member.core.Core;
import java.util.List;
import java.util.function.Consumer;

/**
 * A member's attempts to become leader. It requests votes, retries if it is rejected, and then
 * leads the members that voted for it.
 */
public final class Candidacy {
  private static final int ATTEMPTS = 3;

  /**
   * How long a candidate waits for members with slow disks whose votes it needs for quorum, in ms.
   */
  private static final long MAX_DISK_WAIT_MS = 30_000;

  private final Core core;
  private final Consumer<Election> lead;
  private final Runnable giveUp;
  private Election election;
  private int attempts;
  private int rounds;
  private int viewSize;

  /** When a member last appeared in the view, in ms. */
  private long viewGrewMs = Long.MIN_VALUE;

  /** When the votes were first requested in this election, in ms. */
  private long requestedMs;

  /** How long this member took to persist its last vote for itself, in ms. */
  private long persistMs;

  /**
   * Creates a candidacy with no election in progress.
   *
   * @param lead makes this member the leader of the members that voted for it
   * @param giveUp ends any leadership that this member held before the election
   */
  public Candidacy(Core core, Consumer<Election> lead, Runnable giveUp) {
    this.core = core;
    this.lead = lead;
    this.giveUp = giveUp;
  }

  /** Returns whether this member is being re-elected by the quorum that it leads. */
  public boolean isReelection() {
    return election != null && election.isReelection();
  }

  /** Returns whether an election is in progress. */
  public boolean lasts() {
    return election != null;
  }

  /**
   * Starts an election in a new epoch. The vote for itself is persisted first, so a member whose
   * disk fails sends nothing and cannot keep the others from electing a leader.
   *
   * @param incumbents the quorum that this member leads; empty if it leads none
   */
  public void begin(List<String> incumbents) {
    core.out.cancel(Timers.ELECTION);
    core.out.timer(Timers.VOTE_REQUEST, core.leaseMs());
    Election started = new Election(core, incumbents);
    election = started;
    long startedMs = core.nowMs();
    core.disk.vote(
        started.epoch(),
        problem -> {
          persistMs = core.nowMs() - startedMs;
          if (election == started) {
            persisted(problem);
          }
        });
  }

  private void persisted(String problem) {
    if (problem != null) {
      core.out.add(
          new MemberOutput.Tell(
              new Effect.Note("Cannot persist the vote, so this node cannot lead: " + problem)));
      retryAfter(core.leaseMs());
      return;
    }
    rounds = 0;
    requestedMs = core.nowMs();
    requestVotes();
    if (election.isReelection()) {
      // The cluster is without a leader meanwhile, so other members only get a short first round.
      rounds = 0;
      core.out.timer(Timers.VOTE_REQUEST, core.lease.timeout().heartbeatMs());
    }
    conclude(false);
  }

  private void requestVotes() {
    rounds++;
    core.out.timer(Timers.VOTE_REQUEST, core.leaseMs());
    election.requestVotes();
  }

  /** Handles a view change. */
  public void viewed() {
    if (core.view().size() > viewSize) {
      viewGrewMs = core.nowMs();
    }
    viewSize = core.view().size();
    if (election != null) {
      election.viewed();
      conclude(false);
    }
  }

  /** Handles a {@code Hello}, which shows that its sender is connected. */
  public void sees(String member) {
    if (election != null) {
      election.sees(member);
    }
  }

  public void take(String sender, MemberMessage.Grant grant) {
    election.take(sender, grant);
    conclude(false);
  }

  public void take(String sender, MemberMessage.Deny denial) {
    election.take(sender, denial);
    conclude(false);
  }

  /** Records that a member is persisting its vote; ignored if there is no election. */
  public void take(String sender, MemberMessage.VotePending notice) {
    if (election != null) {
      election.take(sender, notice);
    }
  }

  /** Handles a response from the witness. */
  public void handleWitnessResponse() {
    conclude(false);
  }

  /**
   * Handles the timeout of a round. Members that have not responded do not become followers, unless
   * they are still persisting their vote.
   */
  public void onTimeout() {
    if (election == null) {
      return;
    }
    if (!election.requested()) {
      giveUp.run(); // the followers of a leader with a slow disk are free to elect another one
    } else if (!election.retainsQuorum() && needsAnotherRound()) {
      requestVotes();
    } else {
      conclude(true);
    }
  }

  /**
   * A round takes one lease. A witness gets two, and the second renews its vote. That time is
   * doubled for a member that is slow or was asked late, which spares it fencing, and before this
   * member leads a minority although a quorum is connected. Slow disks that quorum depends on get
   * even longer.
   */
  private boolean needsAnotherRound() {
    int usual = core.witness.address() == null ? 1 : 2;
    boolean promising =
        election.hasPendingVotes()
            || election.hasLateVoteRequest()
            || (!election.enough() && core.enough(core.view()));
    return rounds < (promising ? 2 * usual : usual)
        || election.isLeaderFailing()
        || (election.needsPendingVotes() && core.nowMs() - requestedMs < MAX_DISK_WAIT_MS);
  }

  private void conclude(boolean timeIsOver) {
    if (election == null || (!timeIsOver && (!election.complete() || mayMissMembers()))) {
      return;
    }
    boolean again = election.isHigherEpochPromised() || election.otherLeader() != null;
    boolean enough = election.enough() && !election.canRivalHaveQuorum();
    long waitMs = again || enough || !election.needsWitness() ? 0 : core.witness.waitMs();
    if (waitMs > 0) {
      retryAfter(waitMs);
      return;
    }
    // A winner retries once for a rival with a higher epoch, which it would otherwise fence.
    boolean rival = election.isHigherEpochPromised() && !election.isReelection() && attempts == 0;
    if (again && (!enough || rival) && attempts < ATTEMPTS) {
      attempts++;
      // A competing candidate needs about as long as this one to persist its vote.
      retryAfter(election.otherLeader() != null ? core.leaseMs() : core.leaseMs() / 8 + persistMs);
      return;
    }
    Election won = election;
    over();
    lead.accept(won);
  }

  /**
   * Returns whether more members may be about to appear. A member that has just reconnected
   * discovers the others one at a time. It must not lead the first few as a minority, and stop
   * their resources, before the rest have had time to appear.
   */
  private boolean mayMissMembers() {
    return viewGrewMs > core.nowMs() - core.leaseMs()
        && !election.grants().isEmpty()
        && !election.enough();
  }

  private void retryAfter(long delayMs) {
    giveUp.run();
    abandon();
    core.out.timer(Timers.ELECTION, delayMs);
  }

  /** Abandons the current election; late responses are ignored. */
  public void abandon() {
    election = null;
    core.out.cancel(Timers.VOTE_REQUEST);
    core.out.cancel(Timers.ELECTION);
  }

  /** Ends the candidacy because this or another member has become leader. */
  public void over() {
    attempts = 0;
    core.witness.endWait();
    abandon();
  }
}
