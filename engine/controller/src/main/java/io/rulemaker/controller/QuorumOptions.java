package io.rulemaker.controller;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * How the votes of the {@link Voters} are counted (L-33). The option {@code two_node} belongs to
 * the {@link Members}.
 *
 * @param votes the members that do not have exactly one vote ({@code quorum_votes})
 * @param waitForAll whether quorum requires that all members have been seen together once
 * @param autoTieBreaker whether half of the votes suffice if they include the tie-breaker node
 * @param tieBreaker the tie-breaker node; null for the first by name
 * @param lastManStandingMs the time after which the votes of lost members are no longer expected; 0
 *     for never
 * @param allowDownscale whether the votes of members that leave gracefully are no longer expected
 * @param provisional whether these options come from one member's own file. The other files may
 *     differ, so quorum then also requires a majority of the voters.
 */
public record QuorumOptions(
    Map<String, Integer> votes,
    boolean waitForAll,
    boolean autoTieBreaker,
    @Nullable String tieBreaker,
    long lastManStandingMs,
    boolean allowDownscale,
    boolean provisional) {
  public static final QuorumOptions DEFAULT =
      new QuorumOptions(Map.of(), false, false, null, 0, false, false);

  public static final int MAX_VOTES = 100;

  /** The default of {@code last_man_standing_window}, in ms. */
  public static final long LAST_MAN_STANDING_MS = 10_000;

  public QuorumOptions {
    Map<String, Integer> weighted = new TreeMap<>(votes);
    weighted.values().removeIf(number -> number == 1);
    votes = Collections.unmodifiableMap(weighted);
  }

  /** Returns the options on which all files agree, with the default for each that differs. */
  public static QuorumOptions agreedBy(Collection<QuorumOptions> files) {
    QuorumOptions tie = common(files, each -> Arrays.asList(each.autoTieBreaker, each.tieBreaker));
    return new QuorumOptions(
        common(files, QuorumOptions::votes).votes,
        files.stream().anyMatch(QuorumOptions::waitForAll), // It can only withhold quorum.
        tie.autoTieBreaker,
        tie.tieBreaker,
        common(files, QuorumOptions::lastManStandingMs).lastManStandingMs,
        common(files, QuorumOptions::allowDownscale).allowDownscale,
        false);
  }

  private static QuorumOptions common(
      Collection<QuorumOptions> files, Function<QuorumOptions, Object> option) {
    return files.stream().map(option).distinct().count() == 1 ? files.iterator().next() : DEFAULT;
  }

  public QuorumOptions asProvisional() {
    return new QuorumOptions(
        votes, waitForAll, autoTieBreaker, tieBreaker, lastManStandingMs, allowDownscale, true);
  }

  /** Returns a copy that names only the given members. */
  public QuorumOptions limitedTo(Collection<String> members) {
    Map<String, Integer> kept = new TreeMap<>(votes);
    kept.keySet().retainAll(members);
    String breaker = tieBreaker != null && members.contains(tieBreaker) ? tieBreaker : null;
    return new QuorumOptions(
        kept, waitForAll, autoTieBreaker, breaker, lastManStandingMs, allowDownscale, provisional);
  }

  /** Returns whether every quorum is a majority of the voters, and every majority is a quorum. */
  public boolean countsMajority() {
    return votes.isEmpty() && !autoTieBreaker;
  }

  /** Sums the votes of the given voters. */
  public int votesOf(Collection<String> voters) {
    return votes.isEmpty()
        ? voters.size()
        : voters.stream().mapToInt(name -> votes.getOrDefault(name, 1)).sum();
  }

  /** Returns the voter whose half wins an even split; empty if there is none. */
  public Optional<String> tieBreakerAmong(Set<String> voters) {
    if (!autoTieBreaker) {
      return Optional.empty();
    }
    return tieBreaker != null && voters.contains(tieBreaker)
        ? Optional.of(tieBreaker)
        : voters.stream().filter(name -> !Voters.isWitness(name)).min(Comparator.naturalOrder());
  }
}
