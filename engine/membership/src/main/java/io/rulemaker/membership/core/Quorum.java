package io.rulemaker.membership.core;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.QuorumOptions;
import io.rulemaker.controller.Voters;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.ClusterMetadata;
import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.Invariant;
import io.rulemaker.membership.MemberMessage.VoteRequest;
import io.rulemaker.rules.PolicySet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds the members and voters of the adopted CIB, and determines whether a set of them forms a
 * quorum.
 */
public final class Quorum {
  private final LocalNode self;
  private final MemberView view;
  private final QuorumCounter counter;

  /** Whether any adopted CIB has listed this node as a member. */
  private boolean wasMember;

  /** The last request of each candidate that this service has granted. */
  private final Map<String, VoteRequest> votes = new TreeMap<>();

  public Quorum(LocalNode self, MemberView view, PolicySet rules) {
    this.self = self;
    this.view = view;
    this.counter = new QuorumCounter(rules, self.settings().quorum());
    self.tables().add(votes.keySet());
    counter.memberTables().forEach(self.tables()::add);
  }

  /** Adopts the members, voters and fenced instances of a stored CIB. */
  public void adopt(MemberDocument document) {
    ClusterMetadata metadata = metadataOf(document.requireCib());
    counter.expect(metadata.members(), metadata.voters());
    wasMember |= includesSelf();
    metadata.nodes().all().forEach(view::learnFencing);
    view.adopt(metadata.members(), ConfigurationVersion.of(document));
  }

  public ClusterMetadata metadataOf(Element cib) {
    return ClusterMetadata.read(cib, self.settings());
  }

  /**
   * Returns the vote counter. Unlike this class, the counter does not check whether this node is
   * isolated.
   */
  public QuorumCounter counter() {
    return counter;
  }

  public Members members() {
    return counter.members();
  }

  public Voters voters() {
    return counter.voters();
  }

  /** Returns whether the adopted CIB lists this node as a member. */
  public boolean includesSelf() {
    return members().all().containsKey(self.name());
  }

  /** Returns whether this node used to be a member and has been removed. */
  public boolean wasSelfRemoved() {
    return wasMember && !view.listsSelf();
  }

  /** Returns whether these voters form a quorum; always false if this member is isolated. */
  public boolean isQuorum(Collection<String> present) {
    return !view.isIsolated() && counter.enough(present);
  }

  /**
   * Remembers if all members are present, for {@code wait_for_all} and {@code two_node}. A leader
   * calls this whenever its followers or the voters change.
   */
  public void recordPresence(Collection<String> present) {
    if (counter.canAttest(self.name()) && !view.isIsolated()) {
      counter.recordPresence(present);
    }
  }

  /** Like {@link #isQuorum}, but first calls {@link #recordPresence}. */
  public boolean count(Collection<String> present) {
    recordPresence(present);
    boolean quorate = isQuorum(present);
    if (quorate && voters().before() == null) {
      checkQuorum(present);
    }
    return quorate;
  }

  /** Checks a quorum without the policies that have determined it. */
  private void checkQuorum(Collection<String> present) {
    QuorumOptions options = voters().options();
    long expected = options.votesOf(voters().members());
    long counted = options.votesOf(voters().members().stream().filter(present::contains).toList());
    if (counter.usesTwoNodeQuorum()) {
      Invariant.check(
          counted == expected || counter.sawAll(present),
          "with two_node, one voter is a quorum only after it has seen the other",
          present);
    } else {
      Invariant.check(
          2 * counted >= expected,
          "a quorum has at least half of the expected votes",
          counted,
          expected);
    }
  }

  /** Returns whether this member can tell others that all members have been seen together. */
  public boolean attestsAllMembersSeen() {
    return counter.sawAll(List.of(self.name()));
  }

  /**
   * Records a vote. With {@code two_node}, it may give the peer quorum, which a third member that
   * leads next would not know. While there is one, this member therefore waits for its peer again.
   */
  public void recordVote(String candidate, VoteRequest request) {
    votes.put(candidate, request);
    if (counter.usesTwoNodeQuorum() && members().all().size() > 2 && counter.canAttest(candidate)) {
      counter.setAllMembersSeen(self.name(), false);
    }
  }

  /**
   * Returns whether a member may have quorum alone because this member voted for it after the given
   * term. With {@code two_node}, one vote ends a candidate's wait for its peer.
   */
  public boolean mayHaveGainedQuorumAlone(String member, long term) {
    VoteRequest last = votes.get(member);
    return counter.usesTwoNodeQuorum() && last != null && last.term() > term;
  }

  /** Returns whether this member's last vote for a candidate went to the given service instance. */
  public boolean hasLastVotedFor(String member, @Nullable String instance) {
    VoteRequest last = votes.get(member);
    return last != null && instance != null && instance.equals(last.instance());
  }

  /** Returns whether the connected members form a quorum. */
  public boolean isConnected() {
    return isQuorum(view.members());
  }

  /** Returns whether the given members would form a quorum once all members have been seen. */
  public boolean isQuorumWithoutWaitForAll(Collection<String> present) {
    return isQuorumWithoutWaitForAll(present, voters());
  }

  /** Returns whether the given members would form a quorum of other voters. */
  public boolean isQuorumWithoutWaitForAll(Collection<String> present, Voters expected) {
    return counter.enoughWithoutWaitForAll(present, expected);
  }

  /** Returns whether a CIB lets a partition without quorum act as if it had quorum. */
  public boolean isIgnoredBy(Element cib) {
    return self.options(cib)
        .text("no-quorum-policy")
        .filter("ignore"::equalsIgnoreCase)
        .isPresent();
  }

  /** Allocates a term that is higher than all known terms and unique to this member. */
  public long nextTerm() {
    long round = view.highestTerm() / Members.RANK_LIMIT + 1;
    long term = round * Members.RANK_LIMIT + members().rank(self.name());
    view.observeTerm(term);
    return term;
  }
}
