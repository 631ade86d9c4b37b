package io.rulemaker.rules.order;

/** The strictness of a configured ordering constraint. */
public enum Strictness {
  /** Applies only if both actions run anyway. */
  OPTIONAL,

  /** The second action requires the first. */
  MANDATORY,

  /** The two actions never run at the same time. */
  SERIALIZE
}
