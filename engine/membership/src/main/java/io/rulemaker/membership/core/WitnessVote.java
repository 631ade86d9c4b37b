package io.rulemaker.membership.core;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Voters;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.Invariant;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.NodeRecord;
import io.rulemaker.membership.NodeRecords;
import io.rulemaker.membership.Voting.WitnessVerdict;
import io.rulemaker.membership.WitnessMessage.Refusal;
import io.rulemaker.membership.WitnessMessage.WitnessVoteRequest;
import io.rulemaker.membership.WitnessMessage.WitnessVoteResponse;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Tracks this member's lease on the witness's vote. The lease is measured from the send time of the
 * last granted request, so the lease expires on this member before the witness can grant the vote
 * to another member.
 */
public final class WitnessVote {
  /** The cluster option that names the witness. */
  public static final String OPTION = "witness";

  private final LocalNode self;
  private final Outbox out;
  private final Disk disk;
  private final MemberView view;
  private final Quorum quorum;
  private @Nullable Element cachedCib;
  private @Nullable String configuredAddress;
  private @Nullable String address;

  /** The witness's last response to a vote request, whether granted or refused. */
  private @Nullable WitnessVoteResponse last;

  /** The last response to a vote request or a poll; null if there is none. */
  private @Nullable WitnessVoteResponse observed;

  /** The monotonic time at which the witness may next be polled, in ms. */
  private long nextPollMs;

  /** The term in which this member holds the vote; 0 if it does not. */
  private long term;

  /** The monotonic send time of the last granted request, in ms. */
  private long grantedAtMs;

  /**
   * The lease duration that the witness granted, in ms. The loss detection time may have changed
   * since then.
   */
  private long grantedLeaseMs;

  /** The latest monotonic time at which another member may have had the vote, in ms. */
  private long rivalUntilMs;

  /** Responses to requests sent before this monotonic time, in ms, do not confirm the vote. */
  private long sinceMs;

  /**
   * When this member began waiting for another member to release the vote, in ms; negative if it is
   * not waiting.
   */
  private long waitingSinceMs = -1;

  private @Nullable ConfigurationVersion minVersion;
  private @Nullable String stopDigest;

  public WitnessVote(LocalNode self, Outbox out, Disk disk, MemberView view, Quorum quorum) {
    this.self = self;
    this.out = out;
    this.disk = disk;
    this.view = view;
    this.quorum = quorum;
  }

  /**
   * Returns the witness address from this member's configuration, or null if there is none. An
   * address change is deferred while another member is absent and the witness's vote is needed,
   * because a new witness can become a voter only when all members are connected.
   */
  public @Nullable String address() {
    Element cib = disk.cib();
    if (cib != cachedCib) {
      cachedCib = cib;
      configuredAddress =
          self.options(cib).text(OPTION).filter(text -> !text.isBlank()).orElse(null);
    }
    if (!Objects.equals(configuredAddress, address) && (address == null || !isNeeded())) {
      address = configuredAddress;
      last = null; // Discard the responses of the previous witness.
      observed = null;
      term = 0;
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

  /** Requests or renews the vote in a term. */
  public void requestVote(long inTerm) {
    Invariant.check(
        inTerm <= disk.durable().promised(),
        "a term is requested from the witness only after the vote is on disk",
        inTerm,
        disk.durable().promised());
    requestVote(inTerm, leaseMs());
  }

  private void requestVote(long inTerm, long forMs) {
    if (address() != null) {

      // A leader has what it wrote in this term, even if only its follower could store it.
      boolean own = forMs > 0 && disk.latest().writtenIn() == inTerm;
      ConfigurationVersion version = own ? ConfigurationVersion.of(disk.latest()) : version();
      WitnessVoteRequest request =
          new WitnessVoteRequest(
              self.name(), inTerm, forMs, version, minVersion, self.nowMs(), stopDigest);
      out.add(new MemberOutput.SendToWitness(address(), request));
    }
  }

  /**
   * Queries the witness's state without requesting its vote, at most once per witness lease period.
   */
  public void poll() {
    if (self.nowMs() >= nextPollMs && address() != null) {
      nextPollMs = self.nowMs() + leaseMs();
      requestVote(WitnessVoteRequest.POLL, 0);
    }
  }

  /** Returns the newest version of the CIB whose content this member has. */
  private ConfigurationVersion version() {
    return observed != null && confirmsStopAfter(disk.durable())
        ? observed.minVersion()
        : disk.version();
  }

  /** Returns whether the witness's CIB differs from an older one only in that no member is up. */
  public boolean confirmsStopAfter(MemberDocument older) {
    if (observed == null
        || observed.stopDigest() == null
        || ConfigurationVersion.of(older).compareTo(observed.minVersion()) >= 0) {
      return false;
    }
    Element cib = older.requireCib();
    NodeRecords nodes = quorum.metadataOf(cib).nodes();
    // This member may also have missed the fencing of an earlier incarnation of its own.
    NodeRecords fenced =
        nodes.with(
            Set.of(self.name()),
            own -> own.isIncarnationOf(self.instance()) ? own : own.fencedByDevice());
    return List.of(digestOf(cib, nodes), digestOf(cib, fenced)).contains(observed.stopDigest());
  }

  /** Digests the root of a CIB, which identifies its configuration, without the member states. */
  private String digestOf(Element cib, NodeRecords nodes) {
    Element root = cib.copyWithoutChildren().set("num_updates", null);
    nodes
        .with(
            quorum.metadataOf(cib).members().names(),
            known ->
                known.fenced() || !known.leftRunning().isEmpty()
                    ? known
                    : NodeRecord.NONE.withWatchdog(known.watchdog()))
        .writeTo(root);
    Map<String, String> sorted = new TreeMap<>();
    root.forEachAttribute(sorted::put);
    return UUID.nameUUIDFromBytes(sorted.toString().getBytes(StandardCharsets.UTF_8)).toString();
  }

  /** Returns how the witness would vote if the other member failed; null without a witness. */
  public @Nullable WitnessVerdict verdict() {
    if (address() == null) {
      return null;
    }
    if (observed == null || !isObservedRecently()) {
      return WitnessVerdict.UNKNOWN;
    }
    if (disk.isRecovering()) {
      return WitnessVerdict.RECOVERING;
    }
    if (!quorum.voters().members().contains(Voters.witness(observed.witness()))) {
      return WitnessVerdict.NOT_A_VOTER;
    }
    boolean outdated = version().compareTo(observed.minVersion()) < 0;
    return outdated ? WitnessVerdict.OUTDATED : WitnessVerdict.WOULD_GRANT;
  }

  public boolean isObservedRecently() {
    return observed != null && self.nowMs() - observed.sentMs() <= 3 * leaseMs();
  }

  /** Returns whether the witness has not responded within the response timeout. */
  public boolean isLost() {
    return observed == null || self.nowMs() - observed.sentMs() > self.responseTimeoutMs();
  }

  /** Returns whether the witness recently reported that another member holds its vote. */
  public boolean isHeldByAnother() {
    return observed != null
        && isObservedRecently()
        && observed.heldMs() > 0
        && !self.name().equals(observed.holder());
  }

  /** Releases the vote, so that the next leader need not wait for the lease to expire. */
  public void relinquish(long inTerm) {
    minVersion = null;
    if (term == inTerm) {
      term = 0;
      requestVote(inTerm, 0);
    }
  }

  /**
   * Releases the witness's vote if a poll shows that this member still holds it from before a
   * restart. Otherwise, if this member failed again, the leader could not obtain the vote and would
   * lose quorum.
   */
  public void releaseAbandonedVote(WitnessVoteResponse response) {
    if (self.name().equals(response.holder())
        && response.heldMs() > 0
        && response.term() == WitnessVoteRequest.POLL) {
      requestVote(response.votedTerm(), 0);
    }
  }

  /** Processes a witness response. Returns true if it answers a vote request rather than a poll. */
  public boolean handleResponse(WitnessVoteResponse response) {
    view.observeTerm(response.votedTerm());
    if (observed == null || response.sentMs() >= observed.sentMs()) {
      observed = response;
    }
    if (response.term() == WitnessVoteRequest.POLL) {
      return false;
    }
    if (last != null && isOlder(response, last)) {
      return true;
    }
    last = response;
    if (response.refusal() == null) {
      term = response.term();
      grantedAtMs = response.sentMs();
      grantedLeaseMs = response.heldMs();
      rivalUntilMs = self.nowMs() - response.exclusiveMs();
    } else if (response.term() >= term) {
      term = 0;
    }
    return true;
  }

  /**
   * Returns whether a response is older than another, by send time and then by term. The term is
   * needed because a re-elected leader releases its old vote and requests a new one at the same
   * instant.
   */
  private static boolean isOlder(WitnessVoteResponse response, WitnessVoteResponse other) {
    return response.sentMs() == other.sentMs()
        ? response.term() < other.term()
        : response.sentMs() < other.sentMs();
  }

  /** Makes {@link #isReconfirmed} false until the witness grants a new request. */
  public void requireReconfirmation() {
    sinceMs = self.nowMs();
  }

  /**
   * Returns whether this member holds the witness's vote in the given term, with an unexpired
   * lease.
   */
  private boolean holdsVote(long inTerm) {
    return term == inTerm && self.nowMs() - grantedAtMs <= grantedLeaseMs;
  }

  /** Returns the monotonic time at which the last granted vote expires, in ms. */
  public long expiryMs() {
    return grantedAtMs + grantedLeaseMs;
  }

  /** Returns by when the vote of every other member had expired, while this one has it; in ms. */
  public long rivalExpiryMs() {
    return rivalUntilMs;
  }

  /** Returns whether the vote was granted after the last {@link #requireReconfirmation}. */
  public boolean isReconfirmed() {
    return grantedAtMs >= sinceMs;
  }

  /** Returns the given members, plus the witness if this member holds its vote in the term. */
  public Set<String> with(Collection<String> members, long inTerm) {
    Set<String> all = new HashSet<>(members);
    if (last != null && holdsVote(inTerm)) {
      all.add(Voters.witness(last.witness()));
    }
    return all;
  }

  /**
   * Returns the given members plus the witness, even if this member does not hold the witness's
   * vote. Omits a witness that has never responded.
   */
  public Set<String> withKnownWitness(Collection<String> members) {
    Set<String> all = new HashSet<>(members);
    if (observed != null) {
      all.add(Voters.witness(observed.witness()));
    }
    return all;
  }

  /** Asks the witness to store the version of a CIB, unless it was asked already. */
  public void requestStorage(Element cib, long inTerm) {
    ConfigurationVersion version = ConfigurationVersion.of(new MemberDocument(0, inTerm, cib));
    if (!version.equals(minVersion)) {
      minVersion = version;
      Set<String> members = quorum.metadataOf(cib).members().names();
      NodeRecords nodes = quorum.metadataOf(cib).nodes();
      stopDigest =
          members.stream().map(nodes::get).noneMatch(NodeRecord::mayRun)
              ? digestOf(cib, nodes)
              : null;
      requestVote(inTerm);
    }
  }

  /** Returns whether the witness has stored the version of the last {@link #requestStorage}. */
  public boolean hasStoredRequestedVersion(long inTerm) {
    return last != null
        && minVersion != null
        && holdsVote(inTerm)
        && last.minVersion().compareTo(minVersion) >= 0;
  }

  /** Returns whether the witness refused because it has already voted in a higher term. */
  public boolean hasVotedInHigherTerm(long inTerm) {
    return last != null && last.term() == inTerm && last.refusal() == Refusal.STALE_TERM;
  }

  /**
   * Returns whether the witness refused its vote because it requires a newer CIB that was written
   * in this term or a later one.
   */
  public boolean hasNewerCibVersion(long inTerm) {
    return last != null
        && last.term() == inTerm
        && last.refusal() == Refusal.OUTDATED
        && last.minVersion().writtenIn() >= inTerm;
  }

  public boolean hasResponded(long inTerm) {
    return last != null && last.term() == inTerm;
  }

  /**
   * Returns how long to wait for another member's lease on the witness's vote to expire, in ms.
   *
   * @return 0 if no other member holds the vote, or if this member has already waited too long
   *     because the holder keeps renewing its lease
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

  public void endWait() {
    waitingSinceMs = -1;
  }

  /**
   * Returns a set with the voter name of the configured witness. Returns {@code before} until that
   * witness has responded, and an empty set if no witness is configured.
   */
  public Set<String> voters(Set<String> before) {
    if (address() == null) {
      return Set.of();
    }
    return last == null ? before : Set.of(Voters.witness(last.witness()));
  }
}
