package io.rulemaker.rules.place;

/** The action taken on resources that depend on a ticket when the site loses the ticket (T-2). */
public enum LossPolicy {
  STOP,
  DEMOTE,
  FENCE,
  FREEZE
}
