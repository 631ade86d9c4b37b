package io.rulemaker.engine.member.core;

import io.rulemaker.engine.member.DocumentOrder;
import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.WitnessMessage;
import io.rulemaker.engine.port.Message;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * Rejects messages with implausibly high epochs. Epochs only grow, and promises are persistent, so
 * one such message could otherwise use up the range of epochs and prevent every later election.
 */
public final class EpochFilter {
  /** How far a voter may be ahead: 17 billion elections, or a thousandth of the range. */
  private static final long MAX_VOTER_LEAD = 1L << 40;

  /** The highest epoch to which executors may advance the members: 67 million elections. */
  private static final long MAX_EXECUTOR_EPOCH = 1L << 32;

  private final Outbox out;
  private final Set<String> reported = new HashSet<>();

  /** Creates a filter that logs the first rejected message of each sender. */
  public EpochFilter(Outbox out) {
    this.out = out;
  }

  /**
   * Returns the highest epoch to accept from a member or witness, given the highest known epoch.
   */
  public static long voterLimit(long known) {
    return known + MAX_VOTER_LEAD;
  }

  /**
   * Returns the highest epoch to accept from an executor, given the highest known epoch. Executors
   * are not trusted, so the limit is absolute: a series of messages cannot raise it step by step.
   */
  public static long executorLimit(long known) {
    return Math.max(known, MAX_EXECUTOR_EPOCH);
  }

  /** Returns whether no epoch in a message exceeds a limit. */
  public boolean accepts(String sender, Message message, long limit) {
    long epoch = highestEpochIn(message);
    if (epoch > limit && reported.add(sender)) {
      String text =
          "Ignoring messages from %s with implausible epochs: %s has %d, expected at most %d"
              .formatted(sender, message.getClass().getSimpleName(), epoch, limit);
      out.note(text);
    }
    return epoch <= limit;
  }

  /**
   * Returns the highest epoch in a message that its receiver may adopt. Epochs that are only
   * compared with the receiver's own are harmless and count as 0.
   */
  public static long highestEpochIn(Message message) {
    if (message instanceof MemberMessage.Hello hello) {
      return max(hello.promised(), of(hello.document()));
    } else if (message instanceof MemberMessage.Claim claim) {
      return max(claim.epoch(), of(claim.document()), claim.statusEpoch());
    } else if (message instanceof MemberMessage.Grant grant) {
      return max(of(grant.document()), grant.writtenIn(), grant.statusEpoch(), of(grant.status()));
    } else if (message instanceof MemberMessage.Deny denial) {
      return denial.promised();
    } else if (message instanceof MemberMessage.Heartbeat beat) {
      return max(beat.epoch(), of(beat.document()));
    } else if (message instanceof MemberMessage.Replicate copy) {
      return copy.writtenIn();
    } else if (message instanceof MemberMessage.Readmit readmission) {
      return readmission.epoch();
    } else if (message instanceof MemberMessage.Attend attendance) {
      return attendance.epoch();
    } else if (message instanceof WitnessMessage.AskVote request) {
      return max(request.epoch(), of(request.keep()));
    } else if (message instanceof WitnessMessage.VoteAnswer answer) {
      return max(answer.promised(), answer.asked(), of(answer.kept()));
    }
    return 0;
  }

  private static long of(DocumentOrder document) {
    return document == null ? 0 : document.writtenIn();
  }

  private static long of(MemberMessage.StatusCopy status) {
    return status == null ? 0 : status.epoch();
  }

  private static long max(long... epochs) {
    return LongStream.of(epochs).max().orElseThrow();
  }
}
