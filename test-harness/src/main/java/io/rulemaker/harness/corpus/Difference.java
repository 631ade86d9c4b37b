package io.rulemaker.harness.corpus;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Formats the differences between expected and actual lines. */
public final class Difference {
  private static final int MAX_SHOWN = 40;

  private Difference() {}

  /** Returns the missing and extra lines, ignoring order. */
  public static List<String> diffUnordered(Collection<String> expected, Collection<String> actual) {
    List<String> lines = new ArrayList<>();
    surplus(expected, actual)
        .forEach(
            (line, count) -> {
              String times = Math.abs(count) > 1 ? " (" + Math.abs(count) + " times)" : "";
              lines.add((count < 0 ? "- " : "+ ") + line + times);
            });
    return truncate(lines, MAX_SHOWN);
  }

  /** Returns, for each line whose count differs, the actual count minus the expected count. */
  public static Map<String, Integer> surplus(
      Collection<String> expected, Collection<String> actual) {
    Map<String, Integer> surplus = new TreeMap<>();
    expected.forEach(line -> surplus.merge(line, -1, Integer::sum));
    actual.forEach(line -> surplus.merge(line, 1, Integer::sum));
    surplus.values().removeIf(count -> count == 0);
    return surplus;
  }

  /** Returns the missing and extra lines or, if only the order differs, the first mismatch. */
  static List<String> diffOrdered(List<String> expected, List<String> actual) {
    if (expected.equals(actual)) {
      return List.of();
    }
    List<String> unordered = diffUnordered(expected, actual);
    if (!unordered.isEmpty()) {
      return unordered;
    }
    int at = Arrays.mismatch(expected.toArray(), actual.toArray());
    return List.of(
        "order differs from line " + (at + 1), "- " + expected.get(at), "+ " + actual.get(at));
  }

  /** Returns the first {@code max} lines, followed by the number of omitted lines. */
  public static List<String> truncate(List<String> lines, int max) {
    return lines.size() <= max
        ? lines
        : Stream.concat(
                lines.stream().limit(max), Stream.of("... " + (lines.size() - max) + " more"))
            .toList();
  }
}
