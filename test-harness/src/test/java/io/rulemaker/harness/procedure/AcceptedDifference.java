package io.rulemaker.harness.procedure;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A deliberate difference from Pacemaker in one step of a procedure.
 *
 * @param differences exactly what differs
 * @param blockingNode the node that prevents a start until it is confirmed down, or null
 */
record AcceptedDifference(
    String procedure, int step, List<String> differences, String blockingNode) {
  private static final Pattern LINE =
      Pattern.compile("(\\S+) step (\\d+): ([^;]+)(?:; blocked by (\\w+))?");

  static AcceptedDifference parse(String line) {
    Matcher parts = LINE.matcher(line);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "Invalid accepted difference '" + line + "': expected " + LINE);
    }
    return new AcceptedDifference(
        parts.group(1),
        Integer.parseInt(parts.group(2)),
        List.of(parts.group(3).split(", ")),
        parts.group(4));
  }
}
