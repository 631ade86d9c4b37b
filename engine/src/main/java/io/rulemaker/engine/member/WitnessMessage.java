package io.rulemaker.engine.member;

import io.rulemaker.engine.port.Message;
import io.rulemaker.engine.port.Require;

/** The messages between members and their witness, sent over dedicated connections. */
public sealed interface WitnessMessage extends Message {

  /**
   * Requests, renews or releases the witness's vote.
   *
   * @param node the requesting member
   * @param epoch the epoch in which it is leader or candidate, or {@link #POLL}
   * @param leaseMs how long the vote is reserved for this member, in ms; 0 releases it
   * @param document the version of the member's configuration
   * @param keep the minimum configuration version required for future votes; null to leave it
   *     unchanged
   * @param sentMs the send time on the member's clock; echoed in the response
   */
  record AskVote(
      String node,
      long epoch,
      long leaseMs,
      DocumentOrder document,
      DocumentOrder keep,
      long sentMs)
      implements WitnessMessage {
    /** Special epoch value that queries the witness's state without requesting its vote. */
    public static final long POLL = 0;

    public AskVote {
      Require.name(node, "node");
      Require.epoch(epoch, "epoch");
      Require.nonNegative(leaseMs, "leaseMs");
      Require.present(document, "document");
    }
  }

  /**
   * The witness's response.
   *
   * @param witness the identity of the witness, which changes if its disk is lost
   * @param asked the requested epoch
   * @param sentMs the send time from the request
   * @param refusal why the vote was refused; null if it was granted and persisted
   * @param promised the highest epoch in which the vote was granted
   * @param holder the member that last held the vote; null if none
   * @param heldMs the holder's remaining lease, in ms; 0 if another member could get the vote
   * @param kept the minimum configuration version required to get the vote
   */
  record VoteAnswer(
      String witness,
      long asked,
      long sentMs,
      Refusal refusal,
      long promised,
      String holder,
      long heldMs,
      DocumentOrder kept)
      implements WitnessMessage {
    public VoteAnswer {
      Require.name(witness, "witness");
      Require.epoch(promised, "promised");
      Require.present(kept, "kept");
    }
  }

  /** The reason the witness refused its vote. */
  enum Refusal {
    /** Another member holds the vote. */
    HELD,
    /** The member's configuration is older than one that was committed with the witness's vote. */
    OUTDATED,
    /** The vote was already granted in a higher epoch. */
    OUTBID,
    /** The request contains an epoch that no cluster can have reached. */
    IMPLAUSIBLE
  }
}
