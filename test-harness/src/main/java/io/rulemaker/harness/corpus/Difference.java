package io.rulemaker.harness.corpus;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;

/**
 * Formats the differences between expected and actual lines. The result is empty if there are none.
 */
public final class Difference {
  private static final int MAX_SHOWN = 40;

  private Difference() {}

  /** Returns the missing and extra lines, ignoring order. */
  public static List<String> diffUnordered(Collection<String> expected, Collection<String> actual) {
    TreeMap<String, Integer> surplus = new TreeMap<>();
    expected.forEach(line -> surplus.merge(line, -1, Integer::sum));
    actual.forEach(line -> surplus.merge(line, 1, Integer::sum));
    List<String> lines = new ArrayList<>();
    surplus.forEach(
        (line, count) -> {
          String times = Math.abs(count) > 1 ? " (" + Math.abs(count) + " times)" : "";
          if (count < 0) {
            lines.add("- " + line + times);
          } else if (count > 0) {
            lines.add("+ " + line + times);
          }
        });
    return cut(lines);
  }

  /** Returns the missing and extra lines or, if only the order differs, the first mismatch. */
  static List<String> diffOrdered(List<String> expected, List<String> actual) {
    if (expected.equals(actual)) {
      return List.of();
    }
    List<String> bags = diffUnordered(expected, actual);
    if (!bags.isEmpty()) {
      return bags;
    }
    int at = 0;
    while (expected.get(at).equals(actual.get(at))) {
      at++;
    }
    return List.of(
        "order differs from line " + (at + 1), "- " + expected.get(at), "+ " + actual.get(at));
  }

  private static List<String> cut(List<String> lines) {
    if (lines.size() <= MAX_SHOWN) {
      return lines;
    }
    List<String> head = new ArrayList<>(lines.subList(0, MAX_SHOWN));
    head.add("... " + (lines.size() - MAX_SHOWN) + " more");
    return head;
  }
}
