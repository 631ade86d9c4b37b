package io.rulemaker.engine.member.voter;

import io.rulemaker.engine.member.DocumentOrder;
import io.rulemaker.engine.member.WitnessMessage.AskVote;
import io.rulemaker.engine.member.WitnessMessage.Refusal;
import io.rulemaker.engine.member.WitnessMessage.VoteAnswer;
import io.rulemaker.engine.member.core.EpochFilter;
import io.rulemaker.engine.port.Require;
import java.util.function.Consumer;

/**
 * The vote of a witness in one cluster, which one member has at a time. Like a voting member, the
 * witness obeys no lower epoch than the highest one in which it gave its vote. It refuses members
 * whose configuration is older than the last one that came into force by its vote; it stores only
 * its version. Pure: the caller passes the time, and stores the ballot.
 */
public final class Witness {
  private Ballot ballot;
  private long heldUntilMs;

  /**
   * What a witness must not forget.
   *
   * @param witness the identity of this ballot; a witness that lost its disk makes up another one
   * @param epoch the highest epoch in which the vote was given
   * @param holder the member that had the vote last; null if none had it
   * @param leaseMs the longest time for which the holder may still rely on the vote, in ms
   * @param kept the version of the configuration that came into force by this vote last
   */
  public record Ballot(
      String witness, long epoch, String holder, long leaseMs, DocumentOrder kept) {
    public Ballot {
      Require.name(witness, "witness");
      Require.epoch(epoch, "epoch");
      Require.notNegative(leaseMs, "leaseMs");
      Require.present(kept, "kept");
    }

    /** The ballot of a witness that never gave its vote. */
    public static Ballot blank(String witness) {
      return new Ballot(witness, 0, null, 0, new DocumentOrder(0, 0, 0, 0));
    }
  }

  /**
   * Starts with the ballot on disk. Its holder may still count on the vote, so that no other member
   * gets it before a whole lease is over.
   *
   * @param nowMs the time by a monotonic clock, in ms, as in {@link #answer}
   */
  public Witness(Ballot ballot, long nowMs) {
    this.ballot = ballot;
    this.heldUntilMs = nowMs + ballot.leaseMs();
  }

  /**
   * Answers a member that asks for the vote.
   *
   * @param disk stores a ballot durably; if it throws, so does this method, and the vote is not
   *     given
   */
  public VoteAnswer answer(AskVote ask, long nowMs, Consumer<Ballot> disk) {
    Refusal refusal = refusal(ask, nowMs);
    if (refusal == null) {
      // The holder may miss this answer and rely on an earlier, longer grant.
      boolean shortens = ask.leaseMs() > 0 && nowMs + ask.leaseMs() < heldUntilMs;
      boolean keepsLease = shortens || ask.leaseMs() == 0;
      Ballot next = given(ask, keepsLease ? ballot.leaseMs() : ask.leaseMs());
      if (!next.equals(ballot)) {
        disk.accept(next);
        ballot = next;
      }
      heldUntilMs = shortens ? heldUntilMs : nowMs + ask.leaseMs();
    }
    return new VoteAnswer(
        ballot.witness(),
        ask.epoch(),
        ask.sentMs(),
        refusal,
        ballot.epoch(),
        ballot.holder(),
        Math.max(0, heldUntilMs - nowMs),
        ballot.kept());
  }

  private Ballot given(AskVote ask, long leaseMs) {
    boolean newer = ask.keep() != null && ask.keep().compareTo(ballot.kept()) > 0;
    return new Ballot(
        ballot.witness(), ask.epoch(), ask.node(), leaseMs, newer ? ask.keep() : ballot.kept());
  }

  /** The ballot as it is on disk. */
  public Ballot ballot() {
    return ballot;
  }

  private Refusal refusal(AskVote ask, long nowMs) {
    if (EpochFilter.highestIn(ask) > EpochFilter.voterLimit(ballot.epoch())) {
      return Refusal.IMPLAUSIBLE;
    }
    if (!ask.node().equals(ballot.holder()) && nowMs < heldUntilMs) {
      return Refusal.HELD;
    }
    if (ask.document().compareTo(ballot.kept()) < 0) {
      return Refusal.OUTDATED;
    }
    return ask.epoch() == AskVote.POLL || ask.epoch() < ballot.epoch() ? Refusal.OUTBID : null;
  }
}
