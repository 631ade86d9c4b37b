package io.rulemaker.engine.member.core;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.Voters;
import io.rulemaker.engine.member.DocumentOrder;
import io.rulemaker.engine.member.MemberOutput;
import io.rulemaker.engine.member.Voting.WitnessVerdict;
import io.rulemaker.engine.member.WitnessMessage.AskVote;
import io.rulemaker.engine.member.WitnessMessage.Refusal;
import io.rulemaker.engine.member.WitnessMessage.VoteAnswer;
import java.util.Collection;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

/**
 * The vote of the cluster's witness, while this member has it. It counts from the time of the last
 * question that was answered. So it ends here before the witness may give it to another member.
 */
public final class WitnessVote {
  /** The cluster option that names the witness. */
  public static final String OPTION = "witness";

  private final Core core;
  private Element asked;
  private String named;
  private String address;

  /** The last answer of the witness, whether or not it gave its vote. */
  private VoteAnswer last;

  /** The last answer to a vote request or a poll; null if there is none. */
  private VoteAnswer observed;

  /** When this member may poll the witness again, ms since the epoch. */
  private long nextPollMs;

  /** The epoch in which this member has the vote; 0 if it does not. */
  private long epoch;

  /** When this member sent the last question by which it got the vote, ms since the epoch. */
  private long givenMs;

  /** How long the witness granted the vote, in ms; the failure timeout may have changed since. */
  private long givenForMs;

  /** Answers to questions before this time do not prove the vote, ms since the epoch. */
  private long sinceMs;

  /** Since when this member waits for the vote of another one, ms since the epoch; or negative. */
  private long waitsSinceMs = -1;

  private DocumentOrder keep;

  WitnessVote(Core core) {
    this.core = core;
  }

  /**
   * The address of the witness by this member's configuration; null for none. While another member
   * is away and the vote is needed, the address stays, whatever the configuration says: another
   * witness can have a vote only when all members were together.
   */
  public String address() {
    Element cib = core.disk.durable().cib();
    if (cib != asked) {
      asked = cib;
      named = core.options(cib).text(OPTION).filter(text -> !text.isBlank()).orElse(null);
    }
    if (!Objects.equals(named, address) && (address == null || !isNeeded())) {
      address = named;
      last = null; // that was another witness
      observed = null;
      epoch = 0;
    }
    return address;
  }

  private boolean isNeeded() {
    return core.votes.voters().haveWitness() && !core.view().containsAll(core.votes.established());
  }

  /** How long a vote is given for, in ms. */
  public long leaseMs() {
    return core.lease.timeout().witnessLeaseMs();
  }

  /** Asks for the vote in an epoch, or prolongs it. */
  public void ask(long inEpoch) {
    ask(inEpoch, leaseMs());
  }

  private void ask(long inEpoch, long forMs) {
    if (address() != null) {
      DocumentOrder document = DocumentOrder.of(core.disk.durable());
      AskVote question = new AskVote(core.node(), inEpoch, forMs, document, keep, core.nowMs());
      core.out.add(new MemberOutput.AskWitness(address(), question));
    }
  }

  /** Asks the witness for its state without requesting the vote, at most once per vote lease. */
  public void poll() {
    if (core.nowMs() >= nextPollMs && address() != null) {
      nextPollMs = core.nowMs() + leaseMs();
      ask(AskVote.POLL, 0);
    }
  }

  /** Whether the witness would vote for this member if the other failed; null without a witness. */
  public WitnessVerdict verdict() {
    if (address() == null) {
      return null;
    }
    if (!isObservedRecently()) {
      return WitnessVerdict.UNKNOWN;
    }
    if (core.isRecovering()) {
      return WitnessVerdict.RECOVERING;
    }
    if (!core.votes.voters().members().contains(Voters.witness(observed.witness()))) {
      return WitnessVerdict.NOT_A_VOTER;
    }
    boolean outdated = DocumentOrder.of(core.disk.durable()).compareTo(observed.kept()) < 0;
    return outdated ? WitnessVerdict.OUTDATED : WitnessVerdict.WOULD_GRANT;
  }

  /** Returns whether the witness has responded recently. */
  public boolean isObservedRecently() {
    return observed != null && core.nowMs() - observed.sentMs() <= 3 * leaseMs();
  }

  /** Whether the witness recently reported that another member holds its vote. */
  public boolean isHeldByAnother() {
    return isObservedRecently() && observed.heldMs() > 0 && !core.node().equals(observed.holder());
  }

  /** Gives the vote back, so that the next leader need not wait. */
  public void giveBack(long inEpoch) {
    keep = null;
    if (epoch == inEpoch) {
      epoch = 0;
      ask(inEpoch, 0);
    }
  }

  /**
   * Returns a vote that an earlier process of this member still holds. A follower must do so, or
   * its leader would lose quorum if the follower failed again.
   */
  public void returnAbandonedVote(VoteAnswer answer) {
    if (core.node().equals(answer.holder())
        && answer.heldMs() > 0
        && answer.asked() == AskVote.POLL) {
      ask(answer.promised(), 0);
    }
  }

  /** Processes an answer of the witness, and returns whether it answers a vote request. */
  public boolean answered(VoteAnswer answer) {
    core.heardOf(answer.promised());
    if (observed == null || answer.sentMs() >= observed.sentMs()) {
      observed = answer;
    }
    if (answer.asked() == AskVote.POLL) {
      return false;
    }
    if (last != null && isOlder(answer, last)) {
      return true;
    }
    last = answer;
    if (answer.refusal() == null) {
      epoch = answer.asked();
      givenMs = answer.sentMs();
      givenForMs = answer.heldMs();
    } else if (answer.asked() >= epoch) {
      epoch = 0;
    }
    return true;
  }

  /** A re-elected leader returns the old vote and requests the new one at the same instant. */
  private static boolean isOlder(VoteAnswer answer, VoteAnswer other) {
    return answer.sentMs() == other.sentMs()
        ? answer.asked() < other.asked()
        : answer.sentMs() < other.sentMs();
  }

  /** Notes that the vote is needed now: only later answers prove that it is given. */
  public void prove() {
    sinceMs = core.nowMs();
  }

  /** Whether this member has the vote in an epoch. */
  private boolean counts(long inEpoch) {
    return epoch == inEpoch && core.nowMs() - givenMs <= givenForMs;
  }

  /** Whether the vote was given since it is needed. */
  public boolean isProven() {
    return givenMs >= sinceMs;
  }

  /** These members, and the witness if this member has its vote in an epoch. */
  public Set<String> with(Collection<String> members, long inEpoch) {
    Set<String> all = new HashSet<>(members);
    if (counts(inEpoch)) {
      all.add(Voters.witness(last.witness()));
    }
    return all;
  }

  /** These members, and the witness, whether or not it gives its vote. */
  public Set<String> withAny(Collection<String> members) {
    Set<String> all = new HashSet<>(members);
    if (observed != null) {
      all.add(Voters.witness(observed.witness()));
    }
    return all;
  }

  /**
   * Whether the witness has stored that this configuration came into force by its vote, which it
   * gave in this epoch. If it has not, it is asked to.
   */
  public boolean keeps(DocumentOrder order, long inEpoch) {
    if (!order.equals(keep)) {
      keep = order;
      ask(inEpoch);
    }
    return counts(inEpoch) && last.kept().compareTo(order) >= 0;
  }

  /** Whether the witness gives its vote in a higher epoch only. */
  public boolean isOutbid(long inEpoch) {
    return hasAnswered(inEpoch) && last.refusal() == Refusal.OUTBID;
  }

  /** Whether the witness refuses its vote for a document that no write in this epoch supersedes. */
  public boolean keepsLaterHistory(long inEpoch) {
    return hasAnswered(inEpoch)
        && last.refusal() == Refusal.OUTDATED
        && last.kept().writtenIn() >= inEpoch;
  }

  /** Whether the witness has answered a question in this epoch. */
  public boolean hasAnswered(long inEpoch) {
    return last != null && last.asked() == inEpoch;
  }

  /**
   * How long to wait until the witness can take its vote from the member that has it, in ms.
   *
   * @return 0 if no other member has the vote, or if that one prolonged it during an earlier wait
   */
  public long waitMs() {
    if (last == null || last.refusal() != Refusal.HELD) {
      return 0;
    }
    waitsSinceMs = waitsSinceMs < 0 ? core.nowMs() : waitsSinceMs;
    return core.nowMs() - waitsSinceMs < leaseMs() ? last.heldMs() + 1 : 0;
  }

  /** Ends the waiting for the holder of the vote. */
  public void endWait() {
    waitsSinceMs = -1;
  }

  /** The witness that should vote: the configured one if it answers, else the present one. */
  public Set<String> voters(Set<String> before) {
    if (address() == null) {
      return Set.of();
    }
    return last == null ? before : Set.of(Voters.witness(last.witness()));
  }
}
