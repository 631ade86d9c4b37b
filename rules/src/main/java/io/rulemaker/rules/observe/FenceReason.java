package io.rulemaker.rules.observe;

/**
 * Concludes that the node must be fenced.
 *
 * @param text the reason shown to the operator
 * @param priorityDelay whether the reason is eligible for {@code priority-fencing-delay}
 */
public record FenceReason(String text, boolean priorityDelay) {
  /** Creates a reason that is not eligible for the priority fencing delay. */
  public FenceReason(String text) {
    this(text, false);
  }
}
