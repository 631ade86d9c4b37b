package io.rulemaker.engine.member;

import io.rulemaker.engine.port.Message;
import io.rulemaker.engine.port.Require;

/** The messages between members and their witness, on connections of their own. */
public sealed interface WitnessMessage extends Message {

  /**
   * Asks the witness for its vote, prolongs it, or gives it back.
   *
   * @param node the member
   * @param epoch the epoch in which it leads or claims, or {@link #POLL}
   * @param leaseMs how long no other member gets the vote, in ms; 0 to give it back
   * @param document the version of the member's configuration
   * @param keep the oldest configuration with which a member may get the vote later; null for no
   *     change
   * @param sentMs by the member's clock; comes back in the answer
   */
  record AskVote(
      String node,
      long epoch,
      long leaseMs,
      DocumentOrder document,
      DocumentOrder keep,
      long sentMs)
      implements WitnessMessage {
    /** In place of an epoch: the member only asks for the witness's state, and gets no vote. */
    public static final long POLL = 0;

    public AskVote {
      Require.name(node, "node");
      Require.epoch(epoch, "epoch");
      Require.notNegative(leaseMs, "leaseMs");
      Require.present(document, "document");
    }
  }

  /**
   * The answer of the witness.
   *
   * @param witness the identity of the witness, which is lost with its disk
   * @param asked the epoch that was asked for
   * @param sentMs of the question
   * @param refusal null if the vote is given, and that is on the witness's disk
   * @param promised the highest epoch in which it was given
   * @param holder the member that had it last; null for none
   * @param heldMs how long the holder still has it, in ms; 0 if another member could get it
   * @param kept the oldest configuration with which a member may get the vote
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

  /** Why a vote is not given. */
  enum Refusal {
    /** Another member has it. */
    HELD,
    /** The member's configuration is older than one that came into force by this vote. */
    OUTDATED,
    /** It was given in a higher epoch. */
    OUTBID,
    /** The request contains an epoch that no cluster can have reached. */
    IMPLAUSIBLE
  }
}
