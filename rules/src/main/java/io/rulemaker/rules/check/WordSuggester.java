package io.rulemaker.rules.check;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Suggests the closest known word for a misspelled one. */
public final class WordSuggester {
  private WordSuggester() {}

  /**
   * Returns {@code did you mean 'x'} if a known word is close enough, or the fallback text if none
   * is.
   */
  public static String proposal(String word, Collection<String> known, String otherwise) {
    return of(word, known).map(other -> "did you mean '" + other + "'").orElse(otherwise);
  }

  /** Returns the closest known word, if any is close enough. */
  public static Optional<String> of(String word, Collection<String> known) {
    String wanted = word.toLowerCase(Locale.ROOT);
    return known.stream()
        .filter(other -> isSimilar(wanted, other.toLowerCase(Locale.ROOT)))
        .min(
            Comparator.comparingInt((String other) -> rank(wanted, other.toLowerCase(Locale.ROOT)))
                .thenComparing(Comparator.naturalOrder()));
  }

  private static boolean isSimilar(String wanted, String other) {
    return distance(wanted, other) <= Math.max(1, Math.min(wanted.length(), other.length()) / 3)
        || isSuffix(wanted, other)
        || other.length() > 3 && wanted.startsWith(other)
        || wanted.length() > 3 && other.startsWith(wanted);
  }

  private static int rank(String wanted, String other) {
    return wanted.equals(other) ? 0 : isSuffix(wanted, other) ? 1 : 1 + distance(wanted, other);
  }

  /** Returns whether {@code wanted} is a suffix of {@code other}, as "node" is of "clusternode". */
  private static boolean isSuffix(String wanted, String other) {
    return wanted.length() > 3 && other.endsWith(wanted);
  }

  /**
   * Returns the edit distance between two strings, counting insertions, deletions, substitutions
   * and transpositions.
   */
  public static int distance(String a, String b) {
    int[][] cost = new int[a.length() + 1][b.length() + 1];
    for (int i = 0; i <= a.length(); i++) {
      for (int j = 0; j <= b.length(); j++) {
        if (i == 0 || j == 0) {
          cost[i][j] = i + j;
          continue;
        }
        int change = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
        cost[i][j] =
            Math.min(cost[i - 1][j - 1] + change, Math.min(cost[i - 1][j], cost[i][j - 1]) + 1);
        if (i > 1
            && j > 1
            && a.charAt(i - 1) == b.charAt(j - 2)
            && a.charAt(i - 2) == b.charAt(j - 1)) {
          cost[i][j] = Math.min(cost[i][j], cost[i - 2][j - 2] + 1);
        }
      }
    }
    return cost[a.length()][b.length()];
  }
}
