package io.rulemaker.engine.member.election;

import io.rulemaker.engine.control.Effect;
import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.MemberOutput;
import io.rulemaker.engine.member.Timers;
import io.rulemaker.engine.member.core.Core;
import java.util.List;
import java.util.function.Consumer;

/**
 * A member's attempts to lead. It claims, again if refused, and then leads the members that
 * granted.
 */
public final class Candidacy {
  private static final int ATTEMPTS = 3;

  /** How long a candidate waits for slow disks without which it has no quorum, in ms. */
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
   * Creates a candidacy without a claim.
   *
   * @param lead takes the lead of the members that granted the claim
   * @param giveUp ends the leadership that this member had before the claim, if any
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

  /** Whether a claim waits for answers. */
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
    core.out.timer(Timers.CLAIM, core.leaseMs());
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
      core.out.timer(Timers.CLAIM, core.lease.timeout().heartbeatMs());
    }
    conclude(false);
  }

  private void requestVotes() {
    rounds++;
    core.out.timer(Timers.CLAIM, core.leaseMs());
    election.requestVotes();
  }

  /** Takes a change of the view. */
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

  /** Takes a member's {@code Hello}, by which that member shows that it is in touch. */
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

  /** Notes that a member is persisting its vote; ignored if there is no election. */
  public void take(String sender, MemberMessage.VotePending notice) {
    if (election != null) {
      election.take(sender, notice);
    }
  }

  /** Takes an answer of the witness. */
  public void witnessAnswered() {
    conclude(false);
  }

  /** Ends a round: members that have not answered will not follow, unless their disk is slow. */
  public void timeIsOver() {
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
            || election.askedLate()
            || (!election.enough() && core.enough(core.view()));
    return rounds < (promising ? 2 * usual : usual)
        || (election.needsPendingVotes() && core.nowMs() - requestedMs < MAX_DISK_WAIT_MS);
  }

  private void conclude(boolean timeIsOver) {
    if (election == null || (!timeIsOver && (!election.complete() || mayMissMembers()))) {
      return;
    }
    boolean again = election.outbid() || election.otherLeader() != null;
    boolean enough = election.enough() && !election.othersAreEnough();
    long waitMs = again || enough || !election.needsWitness() ? 0 : core.witness.waitMs();
    if (waitMs > 0) {
      retryAfter(waitMs);
      return;
    }
    if (again && !enough && attempts < ATTEMPTS) {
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
   * A member that has just reconnected sees the others one by one. It must not lead the first as a
   * minority, and stop their resources, before the rest had time to appear.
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

  /** Gives up the claim; answers that still come are ignored. */
  public void abandon() {
    election = null;
    core.out.cancel(Timers.CLAIM);
    core.out.cancel(Timers.ELECTION);
  }

  /** Ends the candidacy, because there is a leader: another member or this one. */
  public void over() {
    attempts = 0;
    core.witness.endWait();
    abandon();
  }
}
