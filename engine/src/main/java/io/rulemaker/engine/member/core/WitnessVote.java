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
 * Tracks this member's lease on the witness's vote. The lease is measured from the send time of the
 * last granted request, so it expires here before the witness can grant the vote to another member.
 */
public final class WitnessVote {
  /** The cluster option that names the witness. */
  public static final String OPTION = "witness";

  private final LocalNode self;
  private final Outbox out;
  private final Disk disk;
  private final MemberView view;
  private final Quorum quorum;
  private Element asked;
  private String named;
  private String address;

  /** The witness's last response to a vote request, whether granted or refused. */
  private VoteAnswer last;

  /** The last response to a vote request or a poll; null if there is none. */
  private VoteAnswer observed;

  /** The monotonic time at which the witness may next be polled, in ms. */
  private long nextPollMs;

  /** The epoch in which this member holds the vote; 0 if it does not. */
  private long epoch;

  /** The monotonic send time of the last granted request, in ms. */
  private long grantedAtMs;

  /** The lease that the witness granted, in ms; the failure timeout may have changed since. */
  private long grantedLeaseMs;

  /** Responses to requests sent before this monotonic time, in ms, do not confirm the vote. */
  private long sinceMs;

  /**
   * The monotonic time at which this member began waiting for another to release the vote, in ms;
   * negative if it is not waiting.
   */
  private long waitingSinceMs = -1;

  private DocumentOrder keep;

  public WitnessVote(LocalNode self, Outbox out, Disk disk, MemberView view, Quorum quorum) {
    this.self = self;
    this.out = out;
    this.disk = disk;
    this.view = view;
    this.quorum = quorum;
  }

  /**
   * Returns the witness address from this member's configuration, or null if there is none. While
   * another member is absent and the vote is needed, a configured change of address is deferred: a
   * new witness can become a voter only when all members are connected.
   */
  public String address() {
    Element cib = disk.durable().cib();
    if (cib != asked) {
      asked = cib;
      named = self.options(cib).text(OPTION).filter(text -> !text.isBlank()).orElse(null);
    }
    if (!Objects.equals(named, address) && (address == null || !isNeeded())) {
      address = named;
      last = null; // that response came from the previous witness
      observed = null;
      epoch = 0;
    }
    return address;
  }

  private boolean isNeeded() {
    return quorum.voters().includesWitness()
        && !view.members().containsAll(quorum.counter().established());
  }

  /** Returns the lease duration of a vote, in ms. */
  public long leaseMs() {
    return self.lease().timeout().witnessLeaseMs();
  }

  /** Requests or renews the vote in an epoch. */
  public void ask(long inEpoch) {
    ask(inEpoch, leaseMs());
  }

  private void ask(long inEpoch, long forMs) {
    if (address() != null) {
      DocumentOrder document = disk.version();
      AskVote question = new AskVote(self.name(), inEpoch, forMs, document, keep, self.nowMs());
      out.add(new MemberOutput.AskWitness(address(), question));
    }
  }

  /** Queries the witness's state without requesting the vote, at most once per vote lease. */
  public void poll() {
    if (self.nowMs() >= nextPollMs && address() != null) {
      nextPollMs = self.nowMs() + leaseMs();
      ask(AskVote.POLL, 0);
    }
  }

  /**
   * Returns whether the witness would vote for this member if the other failed; null without a
   * witness.
   */
  public WitnessVerdict verdict() {
    if (address() == null) {
      return null;
    }
    if (!isObservedRecently()) {
      return WitnessVerdict.UNKNOWN;
    }
    if (disk.isRecovering()) {
      return WitnessVerdict.RECOVERING;
    }
    if (!quorum.voters().members().contains(Voters.witness(observed.witness()))) {
      return WitnessVerdict.NOT_A_VOTER;
    }
    boolean outdated = disk.version().compareTo(observed.kept()) < 0;
    return outdated ? WitnessVerdict.OUTDATED : WitnessVerdict.WOULD_GRANT;
  }

  /** Returns whether the witness has responded recently. */
  public boolean isObservedRecently() {
    return observed != null && self.nowMs() - observed.sentMs() <= 3 * leaseMs();
  }

  /** Returns whether the witness recently reported that another member holds its vote. */
  public boolean isHeldByAnother() {
    return isObservedRecently() && observed.heldMs() > 0 && !self.name().equals(observed.holder());
  }

  /** Releases the vote, so that the next leader need not wait for the lease to expire. */
  public void relinquish(long inEpoch) {
    keep = null;
    if (epoch == inEpoch) {
      epoch = 0;
      ask(inEpoch, 0);
    }
  }

  /**
   * Releases a vote that an earlier process of this member still holds. A follower must do so, or
   * its leader would lose quorum if the follower failed again.
   */
  public void releaseAbandonedVote(VoteAnswer answer) {
    if (self.name().equals(answer.holder())
        && answer.heldMs() > 0
        && answer.asked() == AskVote.POLL) {
      ask(answer.promised(), 0);
    }
  }

  /**
   * Processes a response from the witness. Returns true if it answers a vote request rather than a
   * poll.
   */
  public boolean answered(VoteAnswer answer) {
    view.observeTerm(answer.promised());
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
      grantedAtMs = answer.sentMs();
      grantedLeaseMs = answer.heldMs();
    } else if (answer.asked() >= epoch) {
      epoch = 0;
    }
    return true;
  }

  /**
   * Orders responses by send time, then by epoch: a re-elected leader releases the old vote and
   * requests the new one at the same instant.
   */
  private static boolean isOlder(VoteAnswer answer, VoteAnswer other) {
    return answer.sentMs() == other.sentMs()
        ? answer.asked() < other.asked()
        : answer.sentMs() < other.sentMs();
  }

  /** Requires a fresh confirmation of the vote: only requests sent from now on count. */
  public void prove() {
    sinceMs = self.nowMs();
  }

  /** Returns whether this member holds an unexpired vote in an epoch. */
  private boolean counts(long inEpoch) {
    return epoch == inEpoch && self.nowMs() - grantedAtMs <= grantedLeaseMs;
  }

  /** Returns whether the vote has been granted since the last call to {@code prove}. */
  public boolean isReconfirmed() {
    return grantedAtMs >= sinceMs;
  }

  /** Returns the given members, plus the witness if this member holds its vote in the epoch. */
  public Set<String> with(Collection<String> members, long inEpoch) {
    Set<String> all = new HashSet<>(members);
    if (counts(inEpoch)) {
      all.add(Voters.witness(last.witness()));
    }
    return all;
  }

  /**
   * Returns the given members, plus the witness if it is known, whether or not it grants its vote.
   */
  public Set<String> withKnownWitness(Collection<String> members) {
    Set<String> all = new HashSet<>(members);
    if (observed != null) {
      all.add(Voters.witness(observed.witness()));
    }
    return all;
  }

  /**
   * Returns whether the witness has granted its vote in this epoch and persisted this configuration
   * version as the minimum for future votes. The first call for a version sends the request.
   */
  public boolean keeps(DocumentOrder order, long inEpoch) {
    if (!order.equals(keep)) {
      keep = order;
      ask(inEpoch);
    }
    return counts(inEpoch) && last.kept().compareTo(order) >= 0;
  }

  /** Returns whether the witness refused because it has already voted in a higher epoch. */
  public boolean hasVotedInHigherEpoch(long inEpoch) {
    return hasResponded(inEpoch) && last.refusal() == Refusal.OUTBID;
  }

  /**
   * Returns whether the witness refused because it has recorded a CIB version that no write in this
   * epoch can supersede.
   */
  public boolean hasNewerCibVersion(long inEpoch) {
    return hasResponded(inEpoch)
        && last.refusal() == Refusal.OUTDATED
        && last.kept().writtenIn() >= inEpoch;
  }

  /** Returns whether the witness has responded to a request in this epoch. */
  public boolean hasResponded(long inEpoch) {
    return last != null && last.asked() == inEpoch;
  }

  /**
   * Returns how long to wait for the current holder's lease on the vote to expire, in ms.
   *
   * @return 0 if no other member holds the vote, or if the holder has kept renewing it during
   *     earlier waits
   */
  public long waitMs() {
    if (last == null || last.refusal() != Refusal.HELD) {
      return 0;
    }
    waitingSinceMs = waitingSinceMs < 0 ? self.nowMs() : waitingSinceMs;
    boolean holderIsSilent = last.heldMs() < leaseMs() / 2;
    long limitMs = holderIsSilent ? 3 * leaseMs() : leaseMs();
    return last.sentMs() - waitingSinceMs < limitMs ? last.heldMs() + 1 : 0;
  }

  /** Stops waiting for the holder of the vote. */
  public void endWait() {
    waitingSinceMs = -1;
  }

  /**
   * Returns the witness that should be a voter: the configured one if it has responded, otherwise
   * the current one.
   */
  public Set<String> voters(Set<String> before) {
    if (address() == null) {
      return Set.of();
    }
    return last == null ? before : Set.of(Voters.witness(last.witness()));
  }
}
