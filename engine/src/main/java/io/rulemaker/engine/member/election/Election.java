package io.rulemaker.engine.member.election;

import io.rulemaker.engine.member.DocumentOrder;
import io.rulemaker.engine.member.MemberMessage.Claim;
import io.rulemaker.engine.member.MemberMessage.Deny;
import io.rulemaker.engine.member.MemberMessage.Grant;
import io.rulemaker.engine.member.MemberMessage.VotePending;
import io.rulemaker.engine.member.core.Disk;
import io.rulemaker.engine.member.core.LocalNode;
import io.rulemaker.engine.member.core.MemberView;
import io.rulemaker.engine.member.core.Outbox;
import io.rulemaker.engine.member.core.Quorum;
import io.rulemaker.engine.member.core.WitnessVote;
import io.rulemaker.engine.member.status.StatusReplica;
import io.rulemaker.engine.port.MemberDocument;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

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
  private final long epoch;
  private final long beganMs;
  private final Claim claim;
  private final Map<String, Grant> grants = new LinkedHashMap<>();
  private final Map<String, Deny> denials = new LinkedHashMap<>();

  /** The members that have reported in this round that they are persisting their vote. */
  private final Set<String> pending = new HashSet<>();

  /** The quorum that this member led when it began to campaign; empty if it led none. */
  private final List<String> incumbents;

  /** The members that were asked in this round. */
  private final Set<String> asked = new HashSet<>();

  /** The members that denied their vote for a leader that this member has lost. */
  private final Set<String> loyal = new HashSet<>();

  /** Whether one of them has voted in this round. */
  private boolean converted;

  private boolean requested;
  private long requestedMs;
  private int rounds;

  /** Whether a member became connected during this round. */
  private boolean hasLateVoteRequest;

  /** Chooses the epoch; nothing is sent before {@link #requestVotes}. */
  Election(
      LocalNode self,
      Outbox out,
      Disk disk,
      MemberView view,
      Quorum quorum,
      WitnessVote witness,
      StatusReplica replica,
      List<String> incumbents) {
    this.self = self;
    this.out = out;
    this.disk = disk;
    this.view = view;
    this.quorum = quorum;
    this.witness = witness;
    this.incumbents = incumbents;
    this.epoch = quorum.nextTerm();
    this.beganMs = self.nowMs();

    claim = new Claim(epoch, disk.version(), replica.epoch(), replica.number());
  }

  /**
   * Starts a round by sending the vote request to all members and the witness. This member's own
   * vote must already be persisted. Repeating the request also keeps members that have voted from
   * campaigning.
   */
  void requestVotes() {
    requestedMs = requested ? requestedMs : self.nowMs();
    requested = true;
    rounds++;
    hasLateVoteRequest = false;
    converted = false;
    pending.clear();
    asked.clear();
    asked.addAll(view.others());
    out.sendAll(view.others(), claim);
    witness.ask(epoch);
  }

  int rounds() {
    return rounds;
  }

  /** Excludes the current round from the number of rounds. */
  void discountRound() {
    rounds--;
  }

  /** Returns when the votes were first requested. */
  long requestedMs() {
    return requestedMs;
  }

  /** Returns the newest configuration among this member and the members that voted for it. */
  public MemberDocument newestDocument() {
    MemberDocument newest = disk.durable();
    for (Grant grant : grants.values()) {
      if (grant.newer() != null && grant.document().compareTo(DocumentOrder.of(newest)) > 0) {
        newest = new MemberDocument(0, grant.writtenIn(), grant.newer());
      }
    }
    return newest;
  }

  public long epoch() {
    return epoch;
  }

  /** Returns when this election began, in ms. No vote in it can be older. */
  public long beganMs() {
    return beganMs;
  }

  public Map<String, Grant> grants() {
    return grants;
  }

  /** Returns the members that voted for this candidate, including itself. */
  Set<String> followers() {
    Set<String> followers = new HashSet<>(grants.keySet());
    followers.add(self.name());
    return followers;
  }

  /**
   * Returns whether the votes form a quorum according to the newest configuration among the voters.
   */
  boolean enough() {
    return enough(witness.with(followers(), epoch));
  }

  /** Returns whether the votes form a quorum only with the witness's vote. */
  boolean needsWitness() {
    return !enough(followers()) && enough(witness.withKnownWitness(followers()));
  }

  private boolean enough(Set<String> votes) {
    MemberDocument newest = newestDocument();
    return !view.isIsolated() && quorum.counter().enough(votes, quorum.votersOf(newest.cib()));
  }

  /**
   * Returns whether another connected leader may also have quorum. With {@code two_node}, each
   * member has quorum alone (L-33), so a member that comes back and finds its peer leading must
   * follow it.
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
    return defendsQuorum() && followers().containsAll(incumbents) && enough();
  }

  /** Returns whether a member had less than a whole round to respond. */
  boolean hasLateVoteRequest() {
    return hasLateVoteRequest;
  }

  /**
   * Returns whether some, but not all, followers of a lost leader have just noticed its failure.
   */
  boolean areFollowersDefecting() {
    return converted && !loyal.isEmpty();
  }

  /** Returns whether the vote request has been sent. */
  public boolean requested() {
    return requested;
  }

  /** Returns whether a connected member is still persisting its vote. */
  boolean hasPendingVotes() {
    return !pending.isEmpty();
  }

  /** Returns whether the votes that are still being persisted would complete a quorum. */
  boolean needsPendingVotes() {
    Set<String> votes = witness.with(followers(), epoch);
    votes.addAll(pending);
    return !enough() && enough(votes);
  }

  public void take(String sender, VotePending notice) {
    if (notice.epoch() == epoch && view.members().contains(sender) && !grants.containsKey(sender)) {
      pending.add(sender);
    }
  }

  public void take(String sender, Grant grant) {
    if (grant.epoch() == epoch && view.members().contains(sender)) {
      denials.remove(sender);
      pending.remove(sender);
      grants.put(sender, grant);
      converted |= loyal.remove(sender);
    }
  }

  /**
   * Handles a rejection. It is ignored if the sender still follows a leader that this member has
   * lost: the sender will soon detect the failure and send {@code Hello}, and the request is then
   * repeated.
   */
  public void take(String sender, Deny denial) {
    if (denial.epoch() == epoch && view.members().contains(sender)) {
      view.observeTerm(denial.promised());
      grants.remove(sender);
      pending.remove(sender);
      if (denial.promised() > epoch || !followsLostLeader(denial)) {
        denials.put(sender, denial);
      } else {
        loyal.add(sender);
      }
    }
  }

  private boolean followsLostLeader(Deny denial) {
    String leader = denial.leader();
    return leader != null && !leader.equals(self.name()) && !view.members().contains(leader);
  }

  /**
   * Resends the vote request to a member that sent {@code Hello} and has not voted. It may have
   * ignored the request because it did not see this member yet, or may have lost its leader since.
   */
  public void sees(String member) {
    if (requested && view.members().contains(member) && !grants.containsKey(member)) {
      out.send(member, claim);
    }
  }

  /** Drops the responses of disconnected members, and asks newly connected ones. */
  public void viewed() {
    grants.keySet().retainAll(view.members());
    denials.keySet().retainAll(view.members());
    pending.retainAll(view.members());
    asked.retainAll(view.members());
    loyal.retainAll(view.members());
    for (String member : view.others()) {
      if (requested && asked.add(member)) {
        hasLateVoteRequest = true;
        out.send(member, claim);
      }
    }
  }

  /**
   * Returns whether all connected members have responded, as well as the witness if its vote
   * matters.
   */
  boolean complete() {
    Set<String> open = new HashSet<>(view.members());
    open.remove(self.name());
    open.removeAll(grants.keySet());
    open.removeIf(this::hasFinallyDenied);
    return requested
        && open.isEmpty()
        && (witness.hasResponded(epoch) || isDecidedWithoutWitness());
  }

  /**
   * A rejection in favor of another leader is provisional until that leader has also responded. The
   * sender may not have detected the leader's failure yet, and would otherwise be fenced.
   */
  private boolean hasFinallyDenied(String member) {
    Deny denial = denials.get(member);
    return denial != null && (denial.leader() == null || denials.containsKey(denial.leader()));
  }

  /** Returns whether the witness's vote cannot affect the result. */
  private boolean isDecidedWithoutWitness() {
    return witness.address() == null || enough(followers());
  }

  /**
   * Returns a connected leader that another member follows and this candidate must wait for, or
   * null.
   */
  String otherLeader() {
    for (Deny denial : denials.values()) {
      String leader = denial.leader();
      if (leader != null && !leader.equals(self.name()) && view.members().contains(leader)) {
        return leader;
      }
    }
    return null;
  }

  /** Returns whether a member or the witness has promised a higher epoch. */
  boolean isHigherEpochPromised() {
    return witness.hasVotedInHigherEpoch(epoch)
        || denials.values().stream().anyMatch(denial -> denial.promised() > epoch);
  }
}
