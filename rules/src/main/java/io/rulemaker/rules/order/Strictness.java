package io.rulemaker.rules.order;

/** The strictness of a configured ordering constraint. */
public enum Strictness {
  /** The ordering applies only if both actions are scheduled. */
  OPTIONAL,

  /** The second action requires the first. */
  MANDATORY,

  /** The two actions never run at the same time. */
  SERIALIZE
}
