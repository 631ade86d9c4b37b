package io.rulemaker.membership.election;

import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.Invariant;
import io.rulemaker.membership.MemberMessage.FetchResponse;
import io.rulemaker.membership.MemberMessage.StatusSnapshot;
import io.rulemaker.membership.MemberMessage.VotePending;
import io.rulemaker.membership.MemberMessage.VoteRejection;
import io.rulemaker.membership.MemberMessage.VoteRequest;
import io.rulemaker.membership.MemberMessage.VoteResponse;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.LocalActions;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.core.WitnessVote;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One vote request and the responses to it. The election ends when all connected members have
 * responded (L-3) or the timeout expires; members that did not respond do not become followers.
 */
public final class Election {
  private final LocalNode self;
  private final Outbox out;
  private final Disk disk;
  private final MemberView view;
  private final Quorum quorum;
  private final WitnessVote witness;
  private final LocalActions localActions;
  private final long term;
  private final long startedMs;
  private final VoteRequest request;
  private final StateFetcher fetcher;
  private final Map<String, VoteRejection> rejections = new LinkedHashMap<>();

  /** The members that have voted in this round, or have reported that they are about to. */
  private final Set<String> pending = new HashSet<>();

  /** The quorum that this member led when it began to campaign; empty if it led none. */
  private final List<String> incumbents;

  /** The members that were sent a vote request in this round. */
  private final Set<String> asked = new HashSet<>();

  /**
   * The members that rejected the request because they still follow a leader that this member can
   * no longer reach.
   */
  private final Set<String> loyalMembers = new HashSet<>();

  /** Whether one of the {@link #loyalMembers} has voted in this round. */
  private boolean memberDefected;

  private boolean requested;
  private long requestedMs;
  private int rounds;

  /** Whether a member became connected during this round. */
  private boolean hasLateVoteRequest;

  /**
   * Creates an election and chooses its term. Nothing is sent until {@link #requestVotes} is
   * called.
   */
  Election(MemberContext member, List<String> incumbents) {
    this.self = member.self();
    this.out = member.out();
    this.disk = member.disk();
    this.view = member.view();
    this.quorum = member.quorum();
    this.witness = member.witness();
    this.localActions = member.localActions();
    this.term = quorum.nextTerm();
    Invariant.check(
        term > disk.promised(), "a new term is higher than the last vote", term, disk.promised());
    this.startedMs = self.nowMs();
    this.request = new VoteRequest(term, disk.version(), self.instance());
    this.fetcher = new StateFetcher(member);
    this.incumbents = incumbents;
  }

  /**
   * Starts a round by sending the vote request to all members and the witness. This member's own
   * vote must already be persisted. Repeating the request also keeps members that have voted from
   * campaigning.
   */
  void requestVotes() {
    Invariant.check(
        term == disk.durable().promised(),
        "a candidate requests votes only in the term of the vote on its disk",
        term,
        disk.durable().promised());
    requestedMs = requested ? requestedMs : self.nowMs();
    requested = true;
    rounds++;
    hasLateVoteRequest = false;
    memberDefected = false;
    pending.clear();
    asked.clear();
    asked.addAll(view.others());
    out.sendAll(view.others(), request);
    fetcher.beginRound();
    witness.requestVote(term);
  }

  int rounds() {
    return rounds;
  }

  /** Excludes the current round from the round count. */
  void discountRound() {
    rounds--;
  }

  long requestedMs() {
    return requestedMs;
  }

  /** Returns the newest configuration among this member and the members that voted for it. */
  public MemberDocument newestDocument() {
    MemberDocument newest = disk.durable();
    for (FetchResponse state : fetcher.responses()) {
      ConfigurationVersion version = state.vote().version();
      if (state.cib() != null && version.compareTo(ConfigurationVersion.of(newest)) > 0) {
        newest = new MemberDocument(0, version.writtenIn(), state.cib());
      }
    }
    return newest;
  }

  /** Returns the copies of the status that were fetched from the voters. */
  List<StatusSnapshot> fetchedStatuses() {
    return fetcher.responses().stream()
        .map(FetchResponse::status)
        .filter(Objects::nonNull)
        .toList();
  }

  public long term() {
    return term;
  }

  /**
   * Returns the monotonic time at which this election began, in ms. All votes were cast after this
   * time.
   */
  public long startedMs() {
    return startedMs;
  }

  /** Returns the votes that count, with the state of each voter, by node name. */
  public Map<String, FetchResponse> votes() {
    return fetcher.complete();
  }

  /** Returns the members that voted for this candidate, including itself. */
  Set<String> followers() {
    Set<String> followers = new HashSet<>(votes().keySet());
    followers.add(self.name());
    return followers;
  }

  /** Returns whether the votes form a quorum according to {@link #newestDocument}. */
  boolean hasQuorum() {
    return hasQuorum(witness.with(followers(), term));
  }

  /** Returns whether the votes form a quorum only with the witness's vote. */
  boolean needsWitness() {
    return !hasQuorum(followers()) && hasQuorum(witness.withKnownWitness(followers()));
  }

  private boolean hasQuorum(Set<String> votes) {
    MemberDocument newest = newestDocument();
    return !view.isIsolated()
        && quorum.counter().enough(votes, quorum.metadataOf(newest.requireCib()).voters());
  }

  /**
   * Returns whether another connected leader may also have quorum. With {@code two_node}, each
   * member has quorum alone (L-33), so a member that rejoins while its peer is leading must follow
   * that peer.
   */
  boolean canRivalHaveQuorum() {
    Set<String> others = new HashSet<>(view.members());
    others.removeAll(followers());
    return otherLeader() != null && quorum.isQuorum(others);
  }

  /** Returns whether this member led a quorum when it began to campaign. */
  public boolean defendsQuorum() {
    return !incumbents.isEmpty();
  }

  /** Returns whether this is a re-election in which the whole previous quorum has voted. */
  boolean retainsQuorum() {
    return defendsQuorum() && followers().containsAll(incumbents) && hasQuorum() && !awaitsRival();
  }

  /**
   * Returns whether a re-election lacks a pending vote that is a quorum by itself, as with {@code
   * two_node}. No commit can supersede that voter's configuration.
   */
  private boolean awaitsRival() {
    Set<String> missing = new HashSet<>(pending);
    missing.removeAll(followers());
    return defendsQuorum() && quorum.isQuorum(missing);
  }

  /** Returns whether a member connected during this round, and so had less time to vote. */
  boolean hasLateVoteRequest() {
    return hasLateVoteRequest;
  }

  /**
   * Returns whether the followers of a lost leader are still switching to this candidate: at least
   * one voted in this round, and others have not voted yet.
   */
  boolean areFollowersDefecting() {
    return memberDefected && !loyalMembers.isEmpty();
  }

  public boolean requested() {
    return requested;
  }

  boolean hasPendingVotes() {
    return !followers().containsAll(pending);
  }

  /**
   * Returns whether the votes that are still being persisted or fetched could complete a quorum.
   * They may also end {@code wait_for_all}, which only the votes themselves show.
   */
  boolean needsPendingVotes() {
    Set<String> votes = witness.with(followers(), term);
    votes.addAll(pending);
    return hasPendingVotes()
        && (!hasQuorum() || awaitsRival())
        && (hasQuorum(votes) || quorum.isQuorumWithoutWaitForAll(votes));
  }

  public void handle(String sender, VotePending notice) {
    if (notice.term() == term && view.members().contains(sender)) {
      pending.add(sender);
    }
  }

  /** Counts a vote, unless it is from a rebooted node on which this member's device is acting. */
  public void handle(String sender, VoteResponse vote) {
    if (localActions.isFencingPredecessorOf(sender, vote.instance(), disk.cib())) {
      pending.remove(sender);
    } else if (vote.term() == term && view.members().contains(sender)) {
      rejections.remove(sender);
      pending.add(sender);
      fetcher.handleVote(sender, vote);
      memberDefected |= loyalMembers.remove(sender);
    }
  }

  /** Handles the state of a voter, unless a rejection has overtaken it. */
  public void handle(String sender, FetchResponse state) {
    boolean withdrawn = rejections.containsKey(sender) || loyalMembers.contains(sender);
    if (state.vote().term() == term && view.members().contains(sender) && !withdrawn) {
      fetcher.handleResponse(sender, state);
    }
  }

  /**
   * Handles a rejection. The rejection is ignored if the sender still follows a leader that this
   * member has lost: the sender will soon detect the failure and send {@code Hello}, and the
   * request is then repeated.
   */
  public void handle(String sender, VoteRejection rejection) {
    if (rejection.term() == term && view.members().contains(sender)) {
      view.observeTerm(rejection.votedTerm());
      fetcher.removeIf(sender::equals);
      pending.remove(sender);
      if (rejection.votedTerm() > term || !followsLostLeader(rejection)) {
        rejections.put(sender, rejection);
      } else {
        loyalMembers.add(sender);
      }
    }
  }

  private boolean followsLostLeader(VoteRejection rejection) {
    String leader = rejection.leader();
    return leader != null && !leader.equals(self.name()) && !view.members().contains(leader);
  }

  /**
   * Resends the vote request to a member that sent {@code Hello} and has not voted. That member may
   * have ignored the first request because this candidate was not in its view yet, or it may have
   * lost its leader since then.
   */
  public void handleHello(String member) {
    if (requested && view.members().contains(member) && !votes().containsKey(member)) {
      out.send(member, request);
    }
  }

  /** Drops the responses of disconnected members, and asks newly connected members to vote. */
  public void handleViewChange() {
    fetcher.removeIf(voter -> !view.members().contains(voter));
    rejections.keySet().retainAll(view.members());
    pending.retainAll(view.members());
    asked.retainAll(view.members());
    loyalMembers.retainAll(view.members());
    for (String member : view.others()) {
      if (requested && asked.add(member)) {
        hasLateVoteRequest = true;
        out.send(member, request);
      }
    }
  }

  /**
   * Returns whether all connected members have responded. The witness must also have responded if
   * its vote matters.
   */
  boolean isComplete() {
    Set<String> awaited = new HashSet<>(view.others());
    awaited.removeAll(votes().keySet());
    awaited.removeIf(this::isRejectionFinal);
    return requested
        && awaited.isEmpty()
        && (witness.hasResponded(term) || isDecidedWithoutWitness());
  }

  /**
   * Returns whether a member has rejected the request and is not expected to change its response.
   * If the member named another leader, the rejection is final only once that leader has also
   * rejected the request. Until then, the leader may have failed without the member noticing.
   * Ending the election at that point would leave the member out, and it would be fenced.
   */
  private boolean isRejectionFinal(String member) {
    VoteRejection rejection = rejections.get(member);
    return rejection != null
        && (rejection.leader() == null || rejections.containsKey(rejection.leader()));
  }

  /** Returns whether the witness's vote cannot affect the result. */
  private boolean isDecidedWithoutWitness() {
    return witness.address() == null || hasQuorum(followers());
  }

  /** Returns a connected leader that another member follows, or null if there is none. */
  @Nullable String otherLeader() {
    for (VoteRejection rejection : rejections.values()) {
      String leader = rejection.leader();
      if (leader != null && !leader.equals(self.name()) && view.members().contains(leader)) {
        return leader;
      }
    }
    return null;
  }

  /** Returns whether a member or the witness has voted in a higher term. */
  boolean hasHigherVote() {
    return witness.hasVotedInHigherTerm(term)
        || rejections.values().stream().anyMatch(rejection -> rejection.votedTerm() > term);
  }
}
