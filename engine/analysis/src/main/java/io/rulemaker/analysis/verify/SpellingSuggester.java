package io.rulemaker.analysis.verify;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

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
        .filter(candidate -> distance(name, candidate) <= MAX_TYPOS)
        .min(Comparator.comparingInt(candidate -> distance(name, candidate)))
        .map(closest -> "did you mean " + closest + "?");
  }

  /** Returns the Levenshtein distance, or a lower bound if it exceeds {@code MAX_TYPOS}. */
  private static int distance(String a, String b) {
    if (Math.abs(a.length() - b.length()) > MAX_TYPOS) {
      return MAX_TYPOS + 1;
    }
    int[] previous = IntStream.rangeClosed(0, b.length()).toArray();
    for (int i = 1; i <= a.length(); i++) {
      int[] current = new int[b.length() + 1];
      current[0] = i;
      for (int j = 1; j <= b.length(); j++) {
        int replaced = previous[j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        current[j] = Math.min(replaced, Math.min(previous[j], current[j - 1]) + 1);
      }
      previous = current;
    }
    return previous[b.length()];
  }
}
