package io.rulemaker.rules.fact;

/**
 * The unexpired failures of a resource on a node. Absent if there are none.
 *
 * @param resource the primitive or clone instance; in an implied fact, also a group, clone, bundle
 *     or cloned resource, with the sum of the fail counts of its parts
 * @param node the node on which it failed
 * @param count the fail count, including failures of the resources that it launches; 1000000 means
 *     infinity
 * @param ignored whether its failures are ignored ({@code on-fail=ignore})
 * @param implied whether another fact already counts these failures
 */
public record FailCount(String resource, String node, int count, boolean ignored, boolean implied) {
  /** Creates the fact for a primitive. */
  public FailCount(String resource, String node, int count, boolean ignored) {
    this(resource, node, count, ignored, false);
  }
}
