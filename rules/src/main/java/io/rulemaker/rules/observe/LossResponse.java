package io.rulemaker.rules.observe;

/**
 * Concludes that a lost node must be fenced because a resource may still be running on it
 * (specification ST-49).
 *
 * @param resourceFails whether the resource itself is considered failed and must be stopped
 * @param revocable whether fencing becomes unnecessary if the connection is re-established from
 *     another node
 */
public record LossResponse(boolean resourceFails, boolean revocable) {
  /** Returns the conclusion to fence the node. */
  public static LossResponse fence() {
    return new LossResponse(/* resourceFails= */ false, /* revocable= */ false);
  }

  /** Returns the conclusion to fence the node unless another node re-establishes its connection. */
  public static LossResponse fenceUnlessReconnected() {
    return new LossResponse(/* resourceFails= */ false, /* revocable= */ true);
  }

  /** Returns the conclusion to fence the node and treat the resource as failed. */
  public static LossResponse fenceAndFail() {
    return new LossResponse(/* resourceFails= */ true, /* revocable= */ false);
  }
}
