package io.rulemaker.membership.election;

import io.rulemaker.cib.Element;
import io.rulemaker.membership.Timers;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.core.WitnessVote;
import io.rulemaker.scheduler.config.LossDetection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides when an election is over, and whether the candidate leads or retries. Holds the state
 * that carries over from one {@link Election} to the next.
 */
public final class Candidacy {
  private static final int MAX_RETRIES = 3;
  private static final long DEFAULT_FENCING_TIMEOUT_MS = 60_000;

  /**
   * The maximum time to wait for members to persist their votes if quorum depends on those votes,
   * in ms.
   */
  private static final long MAX_DISK_WAIT_MS = 30_000;

  private final MemberContext member;
  private final LocalNode self;
  private final Outbox out;
  private final MemberView view;
  private final Quorum quorum;
  private final WitnessVote witness;
  private final CampaignRules rules;
  private final ElectionTimer timer;
  private int retries;
  private int viewSize;

  /** The monotonic time at which the view last gained a member, in ms. */
  private long viewGrewMs = Long.MIN_VALUE;

  /** How long this member took to persist its last vote for itself, in ms. */
  private long persistMs;

  /** What the candidate does next. */
  public sealed interface Outcome {
    /** The election continues. */
    record Wait() implements Outcome {}

    /** The candidate abandons this election, and starts another one after a delay. */
    record Retry(long delayMs) implements Outcome {}

    /** The candidate leads the members that voted for it, even if they are not a quorum. */
    record Lead() implements Outcome {}
  }

  public Candidacy(MemberContext member) {
    this.member = member;
    this.self = member.self();
    this.out = member.out();
    this.view = member.view();
    this.quorum = member.quorum();
    this.witness = member.witness();
    this.rules = new CampaignRules(member);
    this.timer = new ElectionTimer(member);
  }

  public CampaignRules rules() {
    return rules;
  }

  public ElectionTimer timer() {
    return timer;
  }

  /**
   * Creates an election in a new term. The caller must persist its own vote before anything is
   * sent, so that a member whose disk fails cannot keep the others from electing a leader.
   *
   * @param incumbents the members of the quorum that this member currently leads; empty if it leads
   *     none
   */
  public Election begin(List<String> incumbents) {
    timer.recordElection();
    out.cancel(Timers.ELECTION);
    out.timer(Timers.VOTE_REQUEST, self.leaseMs());
    return new Election(member, incumbents);
  }

  /** Records how long the write of this member's own vote took, even in an abandoned election. */
  public void recordPersistTime(Election election) {
    persistMs = self.nowMs() - election.startedMs();
  }

  /**
   * Handles the result of persisting this member's own vote. If the write succeeded, requests the
   * other members' votes.
   *
   * @param problem why the write failed; null if it succeeded
   */
  public Outcome handleVotePersisted(Election election, @Nullable String problem) {
    if (problem != null) {
      out.note("Cannot persist the vote, so this node cannot lead: " + problem);
      return new Outcome.Retry(self.leaseMs());
    }
    startRound(election);
    if (election.defendsQuorum()) {
      // Keep the first round short, because the cluster has no active leader during a re-election.
      election.discountRound();
      out.timer(Timers.VOTE_REQUEST, self.lease().timeout().heartbeatMs());
    }
    return evaluate(election);
  }

  private void startRound(Election election) {
    out.timer(Timers.VOTE_REQUEST, self.leaseMs());
    election.requestVotes();
  }

  public void handleViewChange() {
    if (view.members().size() > viewSize) {
      viewGrewMs = self.nowMs();
    }
    viewSize = view.members().size();
  }

  /** Evaluates an election after a response or a view change. */
  public Outcome evaluate(Election election) {
    return !election.isComplete() || mayMissMembers(election)
        ? new Outcome.Wait()
        : decide(election);
  }

  /**
   * Handles the timeout of a voting round by starting another round or concluding the election.
   * Members that have not responded by the end do not become followers.
   */
  public Outcome handleTimeout(Election election) {
    if (!election.retainsQuorum() && needsAnotherRound(election)) {
      startRound(election);
      return new Outcome.Wait();
    }
    return decide(election);
  }

  /**
   * Returns whether the election needs another voting round. A round lasts one lease period. An
   * election normally has one round, or two with a witness so that the witness's vote is renewed.
   *
   * <p>The number of rounds doubles if a quorum is connected but has not voted yet, or if a member
   * is slow or was asked late and would otherwise be fenced. Further rounds follow while the
   * followers of a failed leader are still switching over, or while votes needed for quorum are
   * being persisted, or while the missing votes may only be delayed by a disturbance.
   */
  private boolean needsAnotherRound(Election election) {
    int usual = witness.address() == null ? 1 : 2;
    boolean promising =
        election.hasPendingVotes()
            || election.hasLateVoteRequest()
            || (!election.hasQuorum() && quorum.isConnected());
    return election.rounds() < (promising ? 2 * usual : usual)
        || election.areFollowersDefecting()
        || mayQuorumBeDisturbed(election)
        || (election.needsPendingVotes()
            && self.nowMs() - election.requestedMs() < MAX_DISK_WAIT_MS);
  }

  /** Returns whether leading now would apply no-quorum-policy before the voters count as lost. */
  private boolean mayQuorumBeDisturbed(Election election) {
    boolean awaitsWitness =
        election.needsWitness() && !witness.hasResponded(election.term()) && !witness.isLost();
    long brokerMs =
        view.isBrokered() ? LossDetection.remainingBrokerFailoverMs(self.responseTimeoutMs()) : 0;
    return (awaitsWitness || (!election.hasQuorum() && quorum.isConnected()))
        && self.nowMs() - election.requestedMs()
            < Math.max(brokerMs, self.responseTimeoutMs() - self.leaseMs());
  }

  /**
   * Returns whether more members may be about to appear in the view. A member that has just
   * reconnected discovers the others one at a time. If it became leader before discovering a
   * quorum, it would stop its followers' resources unnecessarily.
   */
  private boolean mayMissMembers(Election election) {
    return viewGrewMs > self.nowMs() - self.leaseMs()
        && !election.votes().isEmpty()
        && !election.hasQuorum();
  }

  private Outcome decide(Election election) {
    boolean contested = election.hasHigherVote() || election.otherLeader() != null;
    boolean won = election.hasQuorum() && !election.canRivalHaveQuorum();
    long waitMs = contested || won || !election.needsWitness() ? 0 : witness.waitMs();
    if (waitMs > 0) {
      return new Outcome.Retry(waitMs);
    } else if (election.votes().isEmpty() && mayStillBeFenced()) {
      return new Outcome.Retry(self.leaseMs());
    }
    // Even with a quorum of votes, retry once if another member has voted in a higher term. That
    // member would otherwise be left out and fenced.
    boolean rival = election.hasHigherVote() && !election.defendsQuorum() && retries == 0;
    if (contested && (!won || rival) && retries < MAX_RETRIES) {
      retries++;
      // A competing candidate needs about as long as this one to persist its vote.
      return new Outcome.Retry(
          election.otherLeader() != null ? self.leaseMs() : self.leaseMs() / 8 + persistMs);
    }
    return new Outcome.Lead();
  }

  /**
   * Returns whether this member has rebooted while a device was acting on it, and could fence its
   * peer without quorum. The device would then cause a loss that the peer answers in the same way.
   */
  private boolean mayStillBeFenced() {
    Element cib = member.disk().cib();
    return member.replica().term() == 0
        && quorum.isIgnoredBy(cib)
        && member
            .contacts()
            .wasTargetedWithin(
                2 * self.options(cib).durationMs("stonith-timeout", DEFAULT_FENCING_TIMEOUT_MS));
  }

  /** Resets the retry state, because this member or another member has become leader. */
  public void reset() {
    retries = 0;
    witness.endWait();
    cancelTimers();
  }

  public void cancelTimers() {
    out.cancel(Timers.VOTE_REQUEST);
    out.cancel(Timers.ELECTION);
  }
}
