package io.rulemaker.rules.act;

/**
 * Specifies which instances of a multiple-active resource to stop.
 *
 * @param keepExpected whether the instance on the assigned node keeps running
 */
public record StopInstances(boolean keepExpected) {
  /** Returns the conclusion that all instances must stop. */
  public static StopInstances everywhere() {
    return new StopInstances(false);
  }

  /**
   * Returns the conclusion that all instances must stop, except the instance on the assigned node.
   */
  public static StopInstances whereNotExpected() {
    return new StopInstances(true);
  }
}
