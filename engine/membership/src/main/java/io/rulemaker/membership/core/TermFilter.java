package io.rulemaker.membership.core;

import static java.lang.Math.max;

import io.rulemaker.controller.port.Message;
import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.WitnessMessage;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Rejects messages with implausibly high terms. Terms only increase and are persisted, so a single
 * such message could exhaust the range of terms and prevent all later elections.
 */
public final class TermFilter {
  /**
   * The maximum amount by which a voter's term may exceed the highest known term. The margin covers
   * 17 billion elections, yet is only a thousandth of the term range.
   */
  private static final long MAX_VOTER_LEAD = 1L << 40;

  /** The highest new term that is accepted from an executor; enough for 67 million elections. */
  private static final long MAX_EXECUTOR_TERM = 1L << 32;

  private final Outbox out;
  private final Set<String> reported = new HashSet<>();

  /** Creates a filter that logs the first rejected message of each sender. */
  public TermFilter(Outbox out) {
    this.out = out;
  }

  /** Returns the senders that are not logged again until they are removed from this set. */
  public Set<String> reportedSenders() {
    return reported;
  }

  /** Returns the highest term to accept from a member or witness, given the highest known term. */
  public static long voterLimit(long known) {
    return known + MAX_VOTER_LEAD;
  }

  /**
   * Returns the highest term to accept from an executor, given the highest known term. Executors
   * are not trusted, so the limit is absolute: a series of messages cannot raise it step by step.
   */
  public static long executorLimit(long known) {
    return Math.max(known, MAX_EXECUTOR_TERM);
  }

  /** Returns whether no term in a message exceeds a limit. */
  public boolean accepts(String sender, Message message, long limit) {
    long term = highestTermIn(message);
    if (term > limit && reported.add(sender)) {
      out.note(
          "Ignoring messages from %s with implausible terms: %s has %d, expected at most %d"
              .formatted(sender, message.getClass().getSimpleName(), term, limit));
    }
    return term <= limit;
  }

  /**
   * Returns the highest term that a receiver could adopt from a message, or 0 if there is none.
   * Terms that the receiver only compares with its own term are ignored.
   */
  public static long highestTermIn(Message message) {
    if (message instanceof MemberMessage.Hello hello) {
      return max(hello.votedTerm(), of(hello.version()));
    } else if (message instanceof MemberMessage.VoteRequest request) {
      return max(request.term(), of(request.version()));
    } else if (message instanceof MemberMessage.VoteResponse vote) {
      return max(of(vote.version()), vote.statusTerm());
    } else if (message instanceof MemberMessage.FetchResponse state) {
      return max(highestTermIn(state.vote()), of(state.status()));
    } else if (message instanceof MemberMessage.VoteRejection rejection) {
      return rejection.votedTerm();
    } else if (message instanceof MemberMessage.Heartbeat heartbeat) {
      return max(heartbeat.term(), of(heartbeat.version()));
    } else if (message instanceof MemberMessage.Replicate copy) {
      return copy.cibTerm();
    } else if (message instanceof MemberMessage.Readmit readmission) {
      return readmission.term();
    } else if (message instanceof MemberMessage.RegisterExecutor registration) {
      return registration.term();
    } else if (message instanceof WitnessMessage.WitnessVoteRequest request) {
      return max(request.term(), of(request.minVersion()));
    } else if (message instanceof WitnessMessage.WitnessVoteResponse response) {
      return max(max(response.votedTerm(), response.term()), of(response.minVersion()));
    }
    return 0;
  }

  private static long of(@Nullable ConfigurationVersion version) {
    return version == null ? 0 : version.writtenIn();
  }

  private static long of(MemberMessage.@Nullable StatusSnapshot status) {
    return status == null ? 0 : status.term();
  }
}
