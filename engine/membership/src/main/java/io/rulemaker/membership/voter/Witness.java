package io.rulemaker.membership.voter;

import io.rulemaker.cib.value.Require;
import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.Invariant;
import io.rulemaker.membership.WitnessMessage.Refusal;
import io.rulemaker.membership.WitnessMessage.WitnessVoteRequest;
import io.rulemaker.membership.WitnessMessage.WitnessVoteResponse;
import io.rulemaker.membership.core.TermFilter;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The witness's vote in one cluster, which only one member can hold at a time. Like a voting
 * member, the witness rejects terms lower than the highest one in which it has voted. It also
 * rejects members whose configuration is older than the last configuration committed with its vote.
 * It stores only the version of that configuration. Performs no I/O: the caller supplies the time
 * and persists the {@link WitnessState}.
 */
public final class Witness {
  private WitnessState ballot;
  private long heldUntilMs;

  /** The latest time at which a member other than the holder may have had the vote, in ms. */
  private long rivalUntilMs;

  /**
   * The persistent state of a witness.
   *
   * @param witness the identity of the witness; a witness that lost its disk generates a new one
   * @param term the highest term in which the vote was granted
   * @param holder the member that last held the vote; null if none has
   * @param leaseMs the maximum time for which the holder may still rely on the vote, in ms
   * @param kept the version of the last configuration committed with this vote
   * @param stopDigest the digest of that configuration if it lists no member as up; otherwise null
   */
  public record WitnessState(
      String witness,
      long term,
      @Nullable String holder,
      long leaseMs,
      ConfigurationVersion kept,
      @Nullable String stopDigest) {
    public WitnessState {
      Require.name(witness, "witness");
      Require.term(term, "term");
      Require.nonNegative(leaseMs, "leaseMs");
      Require.present(kept, "kept");
    }

    /** Returns the state of a witness that has never voted. */
    public static WitnessState blank(String witness) {
      return new WitnessState(witness, 0, null, 0, ConfigurationVersion.OLDEST, null);
    }
  }

  /**
   * Creates a witness from its persisted state. The holder may still rely on the vote, so no other
   * member gets the vote until a full lease period has passed.
   *
   * @param nowMs monotonic time in ms, from the same clock as in {@link #response}
   */
  public Witness(WitnessState ballot, long nowMs) {
    this.ballot = ballot;
    this.heldUntilMs = nowMs + ballot.leaseMs();
    this.rivalUntilMs = nowMs;
  }

  /**
   * Responds to a member's vote request.
   *
   * @param disk persists the state; if it throws, the exception propagates and the vote is not
   *     granted
   */
  public WitnessVoteResponse response(
      WitnessVoteRequest request, long nowMs, Consumer<WitnessState> disk) {
    Refusal refusal = refusal(request, nowMs);
    if (refusal == null) {
      // Never shorten a lease, because the holder may miss this response and rely on the old one.
      boolean shortens = request.leaseMs() > 0 && nowMs + request.leaseMs() < heldUntilMs;
      boolean keepsLease = shortens || request.leaseMs() == 0;
      WitnessState next = afterGrant(request, keepsLease ? ballot.leaseMs() : request.leaseMs());
      checkSuccessor(next, nowMs);
      if (!next.equals(ballot)) {
        disk.accept(next);
        rivalUntilMs = request.node().equals(ballot.holder()) ? rivalUntilMs : heldUntilMs;
        ballot = next;
      }
      heldUntilMs = shortens ? heldUntilMs : nowMs + request.leaseMs();
      // A restarted witness knows only the stored lease.
      Invariant.check(
          heldUntilMs - nowMs <= ballot.leaseMs(),
          "the holder's remaining lease does not exceed the lease on disk",
          heldUntilMs - nowMs,
          ballot.leaseMs());
    }
    return new WitnessVoteResponse(
        ballot.witness(),
        request.term(),
        request.sentMs(),
        refusal,
        ballot.term(),
        ballot.holder(),
        Math.max(0, heldUntilMs - nowMs),
        ballot.kept(),
        ballot.stopDigest(),
        nowMs - rivalUntilMs);
  }

  /** Checks a state before it is persisted. */
  private void checkSuccessor(WitnessState next, long nowMs) {
    Invariant.check(
        next.term() >= ballot.term() && next.kept().compareTo(ballot.kept()) >= 0,
        "the witness never lowers its term or its configuration version",
        ballot,
        next);
    Invariant.check(
        Objects.equals(next.holder(), ballot.holder()) || nowMs >= heldUntilMs,
        "the witness changes the holder only after the lease has ended",
        ballot,
        next);
  }

  private WitnessState afterGrant(WitnessVoteRequest request, long leaseMs) {
    ConfigurationVersion version = Objects.requireNonNullElse(request.minVersion(), ballot.kept());
    boolean newer = version.compareTo(ballot.kept()) > 0;
    return new WitnessState(
        ballot.witness(),
        request.term(),
        request.node(),
        leaseMs,
        newer ? version : ballot.kept(),
        newer ? request.stopDigest() : ballot.stopDigest());
  }

  public WitnessState ballot() {
    return ballot;
  }

  private @Nullable Refusal refusal(WitnessVoteRequest request, long nowMs) {
    if (TermFilter.highestTermIn(request) > TermFilter.voterLimit(ballot.term())) {
      return Refusal.IMPLAUSIBLE;
    }
    if (!request.node().equals(ballot.holder()) && nowMs < heldUntilMs) {
      return Refusal.HELD;
    }
    if (request.version().compareTo(ballot.kept()) < 0) {
      return Refusal.OUTDATED;
    }
    return request.term() == WitnessVoteRequest.POLL || request.term() < ballot.term()
        ? Refusal.STALE_TERM
        : null;
  }
}
