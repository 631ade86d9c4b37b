package io.rulemaker.scenarios.replay;

import io.rulemaker.scenarios.virtual.ActualState;

/**
 * A completed action, whether it succeeded or failed.
 *
 * @param task the action type, such as {@code start}, {@code probe} or {@code fence}
 * @param resource the resource; empty for a fencing operation
 * @param node the node on which the action ran, or the fencing target
 * @param intervalMs the interval of a recurring operation, in ms; otherwise 0
 * @param ok whether the result is the one that the cluster expected
 */
public record CompletedAction(
    String task, String resource, String node, long intervalMs, boolean ok, String result) {

  /** Returns whether the action changes a resource; probes and monitors do not. */
  public boolean changes() {
    return switch (task) {
      case "probe", "monitor", "notify", "cancel", "delete", "meta-data" -> false;
      default -> true;
    };
  }

  /** Returns the action in the pattern syntax of scenarios: {@code start web on s1}. */
  @Override
  public String toString() {
    return resource.isEmpty() ? task + " " + node : task + " " + resource + " on " + node;
  }

  /**
   * Returns whether the action matches a pattern: {@code TASK RESOURCE [on NODE]} or {@code fence
   * NODE}, with {@code *} as a wildcard.
   */
  boolean matches(String pattern) {
    String[] words = pattern.trim().split("\\s+");
    if (!fits(words[0], task)) {
      return false;
    }
    if (resource.isEmpty()) {
      return words.length < 2 || fits(words[1], node);
    }
    boolean thisResource =
        words.length < 2
            || fits(words[1], resource)
            || ActualState.isInstanceOfResource(words[1], resource);
    return thisResource && (words.length < 4 || fits(words[3], node));
  }

  private static boolean fits(String word, String value) {
    return word.equals("*") || word.equals(value);
  }
}
