package io.rulemaker.controller;

import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.control.ExpectedVotes;
import io.rulemaker.rules.control.LowerExpectedVotes;
import io.rulemaker.rules.control.Partition;
import io.rulemaker.rules.control.VotesNeeded;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Counts the votes of the connected members (L-33); policies determine how many are needed. */
public final class QuorumCounter {
  private final PolicySet policies;

  private final Set<String> recovering = new HashSet<>();
  private Members members;
  private Voters voters;

  /** The members whose running service has seen all members together, as far as is known. */
  private final Set<String> sawAll = new HashSet<>();

  /** Whether the owner is fencing itself, and must therefore not have quorum alone. */
  private boolean fencingItself;

  /**
   * The members and the quorum section of a node's own file, which apply until a leader has
   * committed the {@link Members} and the {@link QuorumOptions}.
   *
   * @param votes the votes of each member ({@code quorum_votes}); usually one
   * @param twoNode whether a single vote is a quorum in a two-node cluster, once both members have
   *     seen each other
   * @param waitForAll whether quorum requires that all members have been seen together once
   * @param autoTieBreaker whether half of the votes suffice if they include the tie-breaker node
   * @param tieBreaker the tie-breaker node; null for the first by name
   * @param lastManStandingMs {@code last_man_standing_window}: the time after which the votes of
   *     lost members are no longer expected; 0 for never
   * @param allowDownscale whether the votes of members that leave gracefully are no longer expected
   */
  public record Settings(
      Map<String, Integer> votes,
      boolean twoNode,
      boolean waitForAll,
      boolean autoTieBreaker,
      @Nullable String tieBreaker,
      long lastManStandingMs,
      boolean allowDownscale) {
    public Settings {
      votes = Map.copyOf(votes);
    }

    /** Creates settings with one vote per member, in which expected votes are never lowered. */
    public Settings(
        Set<String> members,
        boolean twoNode,
        boolean waitForAll,
        boolean autoTieBreaker,
        @Nullable String tieBreaker) {
      this(
          members.stream().collect(Collectors.toMap(Function.identity(), member -> 1)),
          twoNode,
          waitForAll,
          autoTieBreaker,
          tieBreaker,
          0,
          false);
    }

    /** Creates settings in which quorum is a simple majority of the members. */
    public static Settings majorityOf(Set<String> members) {
      return new Settings(members, false, false, false, null);
    }

    public Set<String> members() {
      return votes.keySet();
    }

    public QuorumOptions options() {
      return new QuorumOptions(
          votes, waitForAll, autoTieBreaker, tieBreaker, lastManStandingMs, allowDownscale, false);
    }
  }

  public QuorumCounter(PolicySet policies, Settings settings) {
    this(
        policies,
        Members.first(settings.members(), Map.of(), settings.twoNode()),
        Voters.of(settings.members(), settings.options()));
  }

  public QuorumCounter(PolicySet policies, Members members, Voters voters) {
    this.policies = policies;
    this.members = members;
    this.voters = voters;
  }

  /** Returns the member list that was last passed to {@link #expect}, or the initial list. */
  public Members members() {
    return members;
  }

  /**
   * Returns the established members: those in state {@code MEMBER}, and those that have a vote or
   * had one before the voter change in progress.
   */
  public Set<String> established() {
    Set<String> names = new TreeSet<>(members.names(Members.State.MEMBER));
    names.addAll(voters.memberNames());
    return names;
  }

  /** Returns the sets from which the owner deletes the members that were removed long ago. */
  public List<Set<String>> memberTables() {
    return List.of(recovering, sawAll);
  }

  public Voters voters() {
    return voters;
  }

  public void expect(Members all, Voters others) {
    members = all;
    voters = others;
  }

  /**
   * Records whether a member is recovering. A recovering member still counts toward the expected
   * votes, but cannot vote.
   */
  public void setRecovering(String member, boolean isRecovering) {
    if (isRecovering) {
      recovering.add(member);
    } else {
      recovering.remove(member);
    }
  }

  /**
   * Records whether the given members include all voters, which ends {@code wait_for_all}. Two-node
   * quorum also requires the established members that have no vote.
   */
  public void recordPresence(Collection<String> present) {
    Set<String> all = usesTwoNodeQuorum() ? established() : voters.memberNames();
    if (present.containsAll(all) || sawAll(present)) {
      recordAllMembersSeen();
    }
  }

  /** Returns whether two-node quorum applies, so that each member may have quorum alone. */
  public boolean usesTwoNodeQuorum() {
    return isTwoNodeQuorum(voters.members())
        || (voters.before() != null && isTwoNodeQuorum(voters.before()));
  }

  private boolean isTwoNodeQuorum(Set<String> counted) {
    return members.isTwoNodeQuorum()
        && counted.size() == 2
        && counted.stream().noneMatch(Voters::isWitness);
  }

  /** Returns whether a partition need no longer wait for all members. */
  public boolean sawAll(Collection<String> present) {
    return usesTwoNodeQuorum()
        ? !fencingItself && present.stream().filter(this::canAttest).anyMatch(sawAll::contains)
        : !sawAll.isEmpty();
  }

  /**
   * Returns whether a member can attest that all members have been seen. Under two-node quorum,
   * only the two voters can. A third member could otherwise give quorum to a voter that has
   * rebooted, while its peer still considers it fenced and continues alone.
   */
  public boolean canAttest(String member) {
    return Stream.of(voters.members(), voters.before())
        .filter(counted -> counted != null && isTwoNodeQuorum(counted))
        .allMatch(pair -> pair.contains(member));
  }

  /** Records that all members have been seen together, or that the absent ones are down. */
  public void recordAllMembersSeen() {
    sawAll.addAll(members.names());
    sawAll.addAll(voters.members());
  }

  /**
   * Records whether a member has seen all members since its service started. Call with each new
   * follower's vote before that vote is counted.
   */
  public void setAllMembersSeen(String member, boolean seen) {
    if (seen) {
      sawAll.add(member);
    } else {
      sawAll.remove(member);
    }
  }

  public boolean isFencingItself() {
    return fencingItself;
  }

  /**
   * Suspends or resumes two-node quorum. A member that is fencing itself takes no votes, so it
   * would otherwise lead alone, beside a peer that does the same.
   */
  public void setFencingItself(boolean fencing) {
    fencingItself = fencing;
  }

  /** Returns whether the given members would have quorum. */
  public boolean enough(Collection<String> present) {
    return enough(present, voters);
  }

  /** Returns whether the present members would have quorum among the expected voters. */
  public boolean enough(Collection<String> present, Voters expected) {
    return enough(present, expected.members(), expected.options())
        && (expected.before() == null
            || enough(present, expected.before(), expected.optionsBefore()));
  }

  /** Returns whether members would have quorum if all had been seen, and none were recovering. */
  public boolean enoughWithoutWaitForAll(Collection<String> present, Voters expected) {
    QuorumCounter unrestricted = new QuorumCounter(policies, members, expected);
    unrestricted.recordAllMembersSeen();
    return unrestricted.enough(present);
  }

  private boolean enough(Collection<String> present, Set<String> counted, QuorumOptions settings) {
    if (settings.provisional()
        && !settings.countsMajority()
        && !enough(present, counted, QuorumOptions.DEFAULT)) {
      return false;
    }
    Set<String> seen = new HashSet<>(present);
    seen.retainAll(counted);
    seen.removeAll(recovering);
    int expected = settings.votesOf(counted);
    if (expected == 0) {
      return false;
    }
    Partition partition =
        new Partition(
            isTwoNodeQuorum(counted),
            settings.waitForAll(),
            sawAll(present),
            settings.tieBreakerAmong(counted).filter(seen::contains).isPresent());
    VotesNeeded needed = policies.askOne(Phase.CONTROL, partition, VotesNeeded.class);
    int votes =
        switch (needed.rule()) {
          case MAJORITY -> expected / 2 + 1;
          case ONE_OF_TWO -> 1;
          case HALF_WITH_TIE_BREAKER -> (expected + 1) / 2;
          case ALL_FIRST -> expected;
        };
    return settings.votesOf(seen) >= votes;
  }

  /**
   * Returns the members whose votes a quorate partition should expect from now on. Returning and
   * new members are included once they have caught up. Lost members are excluded under {@code
   * last_man_standing}, and leaving members under {@code allow_downscale}. Witnesses are not
   * included.
   *
   * @param present the members in this partition
   * @param leaving the present members that were asked to leave
   * @param stableMs how long the membership has been unchanged, in ms
   */
  public Set<String> wanted(Collection<String> present, Collection<String> leaving, long stableMs) {
    QuorumOptions settings = voters.options();
    Set<String> connected = new TreeSet<>(present);
    connected.retainAll(members.names());
    Set<String> staying = new TreeSet<>(connected);
    staying.removeAll(leaving);
    Set<String> expected = new TreeSet<>(voters.members());
    expected.removeIf(Voters::isWitness);
    (settings.allowDownscale() ? staying : connected)
        .stream().filter(name -> !recovering.contains(name)).forEach(expected::add);
    Set<String> counted = new TreeSet<>(connected);
    counted.retainAll(expected);
    ExpectedVotes situation =
        new ExpectedVotes(
            settings.lastManStandingMs() > 0,
            settings.allowDownscale(),
            settings.autoTieBreaker(),
            stableMs >= settings.lastManStandingMs(),
            settings.votesOf(expected),
            settings.votesOf(counted),
            settings.votesOf(counted.stream().filter(staying::contains).toList()));
    for (LowerExpectedVotes lower :
        policies.ask(Phase.CONTROL, situation, LowerExpectedVotes.class)) {
      switch (lower.whose()) {
        case ABSENT -> expected.retainAll(connected);
        case LEAVING -> expected.removeAll(leaving);
      }
    }
    return expected;
  }
}
