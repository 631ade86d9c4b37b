package io.rulemaker.analysis.verify;

import java.util.List;

/** Suggests corrections for misspelled names. */
final class SpellingSuggester {
  private static final int MAX_TYPOS = 2;

  private SpellingSuggester() {}

  /**
   * Returns the closest known name within an edit distance of two. Returns null if there is none or
   * the name itself is known.
   */
  static String nearest(String name, List<String> known) {
    if (known.contains(name)) {
      return null;
    }
    String best = null;
    int least = MAX_TYPOS + 1;
    for (String candidate : known) {
      int distance = distance(name, candidate, least);
      if (distance < least) {
        least = distance;
        best = candidate;
      }
    }
    return best;
  }

  /** Returns a suggestion for replacing an unknown name. */
  static String proposal(String name, List<String> known) {
    String suggestion = nearest(name, known);
    return suggestion == null
        ? "use one of " + String.join(" ", known)
        : "did you mean " + suggestion + "?";
  }

  /** Returns the Levenshtein distance, capped at the given bound. */
  private static int distance(String a, String b, int bound) {
    if (Math.abs(a.length() - b.length()) >= bound) {
      return bound;
    }
    int[] previous = new int[b.length() + 1];
    for (int j = 0; j <= b.length(); j++) {
      previous[j] = j;
    }
    for (int i = 1; i <= a.length(); i++) {
      int[] current = new int[b.length() + 1];
      current[0] = i;
      for (int j = 1; j <= b.length(); j++) {
        int replaced = previous[j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        current[j] = Math.min(replaced, Math.min(previous[j], current[j - 1]) + 1);
      }
      previous = current;
    }
    return Math.min(previous[b.length()], bound);
  }
}
