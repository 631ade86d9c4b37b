package io.rulemaker.rules.fence;

/**
 * Concludes that the action waits for fencing.
 *
 * @param blocking whether the action is blocked if the fencing does not take place
 */
public record WaitForFencing(boolean blocking) {
  /** Returns an optional dependency: the action runs after any fencing, but does not require it. */
  public static WaitForFencing ifItHappens() {
    return new WaitForFencing(false);
  }

  /** Returns a mandatory dependency: the action runs only after the fencing. */
  public static WaitForFencing strictly() {
    return new WaitForFencing(true);
  }
}
