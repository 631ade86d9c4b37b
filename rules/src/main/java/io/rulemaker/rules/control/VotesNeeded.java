package io.rulemaker.rules.control;

/** The number of votes that a partition needs for quorum (specification L-33). */
public record VotesNeeded(Rule rule) {

  /** The possible quorum thresholds. */
  public enum Rule {
    /** More than half of the expected votes. */
    MAJORITY,
    /** One vote of two. */
    ONE_OF_TWO,
    /** Half of the expected votes, because the partition holds the tie-breaking node. */
    HALF_WITH_TIE_BREAKER,
    /** All expected votes, required until all members have been present at the same time. */
    ALL_FIRST
  }
}
