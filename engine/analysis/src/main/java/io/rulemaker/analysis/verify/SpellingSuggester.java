package io.rulemaker.analysis.verify;

import io.rulemaker.rules.check.WordSuggester;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Suggests corrections for misspelled names. */
public final class SpellingSuggester {
  private static final int MAX_TYPOS = 2;

  private SpellingSuggester() {}

  /**
   * Returns "did you mean X?" for the closest known name within an edit distance of two. Returns
   * empty if there is none, or if the name itself is known.
   */
  public static Optional<String> suggest(String name, List<String> known) {
    if (known.contains(name)) {
      return Optional.empty();
    }
    return known.stream()
        .filter(candidate -> Math.abs(name.length() - candidate.length()) <= MAX_TYPOS)
        .filter(candidate -> WordSuggester.distance(name, candidate) <= MAX_TYPOS)
        .min(Comparator.comparingInt(candidate -> WordSuggester.distance(name, candidate)))
        .map(closest -> "did you mean " + closest + "?");
  }
}
