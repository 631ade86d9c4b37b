package io.rulemaker.analysis.survive;

/**
 * A property of the hardware that rules out a failure, and that the cluster cannot see. If such a
 * failure causes an outage, the verdict states the assumption as its condition.
 */
enum Assumption {
  /** The network may be bonded across several switches. */
  REDUNDANT_NETWORK("the only network between the members is itself redundant"),

  /** A host may have redundant power supplies on separate feeds. */
  REDUNDANT_POWER("no host loses power together with its management controller");

  private final String condition;

  Assumption(String condition) {
    this.condition = condition;
  }

  /** Returns a clause that follows "if". */
  String condition() {
    return condition;
  }
}
