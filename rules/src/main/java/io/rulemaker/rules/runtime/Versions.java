package io.rulemaker.rules.runtime;

import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Compares version strings for policies. */
public final class Versions {
  private static final int MAX_LENGTH = 100;
  private static final Pattern PART = Pattern.compile("\\d+|[a-z]+");

  private Versions() {}

  /**
   * Compares the numbers and words of two versions from left to right. A missing part counts as 0,
   * and a word is older than any number, so that {@code 2.0-rc1} precedes {@code 2.0}.
   *
   * @return -1 if the first version is older, 0 if both are equal, and 1 if it is newer; a missing
   *     number unless both begin with a digit, optionally after a {@code v}
   */
  public static double compareVersions(String first, String second) {
    List<String> a = parts(first);
    List<String> b = parts(second);
    if (a.isEmpty() || b.isEmpty()) {
      return Double.NaN;
    }
    int order = 0;
    for (int i = 0; order == 0 && i < Math.max(a.size(), b.size()); i++) {
      order = compareParts(i < a.size() ? a.get(i) : "0", i < b.size() ? b.get(i) : "0");
    }
    return Integer.signum(order);
  }

  private static List<String> parts(String version) {
    if (version == null || version.length() > MAX_LENGTH) {
      return List.of();
    }
    String text = version.strip().toLowerCase(Locale.ROOT).replaceFirst("^v", "");
    return text.matches("[0-9].*")
        ? PART.matcher(text).results().map(MatchResult::group).toList()
        : List.of();
  }

  private static int compareParts(String a, String b) {
    boolean numeric = Character.isDigit(a.charAt(0));
    if (numeric != Character.isDigit(b.charAt(0))) {
      return numeric ? 1 : -1;
    }
    return numeric ? new BigInteger(a).compareTo(new BigInteger(b)) : a.compareTo(b);
  }
}
