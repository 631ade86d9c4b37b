package io.rulemaker.membership;

import io.rulemaker.cib.value.Require;
import io.rulemaker.controller.port.Message;
import org.jspecify.annotations.Nullable;

/** The messages between members and their witness, sent over dedicated connections. */
public sealed interface WitnessMessage extends Message {

  /**
   * Requests, renews or releases the witness's vote.
   *
   * @param node the requesting member
   * @param term the term in which it is leader or candidate, or {@link #POLL}
   * @param leaseMs how long the vote is reserved for this member, in ms; 0 releases it
   * @param version the version of the member's configuration
   * @param minVersion the minimum configuration version required for future votes; null to leave it
   *     unchanged
   * @param sentMs the send time on the member's clock; echoed in the response
   * @param stopDigest the digest of {@code minVersion} if it lists no member as up; otherwise null
   */
  record WitnessVoteRequest(
      String node,
      long term,
      long leaseMs,
      ConfigurationVersion version,
      @Nullable ConfigurationVersion minVersion,
      long sentMs,
      @Nullable String stopDigest)
      implements WitnessMessage {
    /** Special term value that queries the witness's state without requesting its vote. */
    public static final long POLL = 0;

    public WitnessVoteRequest {
      Require.name(node, "node");
      Require.term(term, "term");
      Require.nonNegative(leaseMs, "leaseMs");
      Require.present(version, "version");
      Require.nameOrNull(stopDigest, "stopDigest");
    }
  }

  /**
   * The witness's response.
   *
   * @param witness the identity of the witness, which changes if its disk is lost
   * @param term the requested term
   * @param sentMs the send time from the request
   * @param refusal why the vote was refused; null if it was granted and persisted
   * @param votedTerm the highest term in which the vote was granted
   * @param holder the member that last held the vote; null if none
   * @param heldMs the holder's remaining lease, in ms; 0 if another member could get the vote
   * @param minVersion the minimum configuration version required to get the vote
   * @param stopDigest the digest that was stored with {@code minVersion}, or null
   * @param exclusiveMs for how long no member but {@code holder} has had the vote, in ms
   */
  record WitnessVoteResponse(
      String witness,
      long term,
      long sentMs,
      @Nullable Refusal refusal,
      long votedTerm,
      @Nullable String holder,
      long heldMs,
      ConfigurationVersion minVersion,
      @Nullable String stopDigest,
      long exclusiveMs)
      implements WitnessMessage {
    public WitnessVoteResponse {
      Require.name(witness, "witness");
      Require.term(votedTerm, "votedTerm");
      Require.present(minVersion, "minVersion");
    }
  }

  /** The reason the witness refused its vote. */
  enum Refusal {
    /** Another member holds the vote. */
    HELD,
    /** The member's configuration is older than one that was committed with the witness's vote. */
    OUTDATED,
    /** The vote was already granted in a higher term. */
    STALE_TERM,
    /** The request contains an implausibly high term. */
    IMPLAUSIBLE
  }
}
