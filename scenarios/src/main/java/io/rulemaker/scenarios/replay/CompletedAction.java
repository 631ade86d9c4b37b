package io.rulemaker.scenarios.replay;

/**
 * A completed action, whether it succeeded or failed.
 *
 * @param task the action type, such as {@code start}, {@code probe} or {@code fence}
 * @param resource the resource; empty for a fencing operation
 * @param node the node on which the action ran, or the fencing target
 * @param intervalMs the interval of a recurring operation, in ms; otherwise 0
 * @param ok whether the result is the one that the cluster expected
 * @param completedBefore how many actions of the same step had completed when this one began
 */
public record CompletedAction(
    String task,
    String resource,
    String node,
    long intervalMs,
    boolean ok,
    String result,
    int completedBefore) {

  /** Returns whether the action changes a resource; probes and monitors do not. */
  public boolean changes() {
    return changes(task);
  }

  static boolean changes(String task) {
    return switch (task) {
      case "probe", "monitor", "notify", "cancel", "delete", "meta-data", "reserve" -> false;
      default -> true;
    };
  }

  /** Returns the action in the pattern syntax of scenarios: {@code start web on s1}. */
  @Override
  public String toString() {
    return resource.isEmpty() ? task + " " + node : task + " " + resource + " on " + node;
  }
}
