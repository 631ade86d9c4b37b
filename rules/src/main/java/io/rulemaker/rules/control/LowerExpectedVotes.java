package io.rulemaker.rules.control;

/**
 * Concludes that the expected votes are lowered by the votes of some members (specification L-33).
 */
public record LowerExpectedVotes(Whose whose) {

  /** The members whose votes are no longer expected. */
  public enum Whose {
    /** Members that are absent from the partition. */
    ABSENT,
    /**
     * Members that are shutting down. Their votes are removed while they are still present and can
     * acknowledge the change.
     */
    LEAVING
  }
}
