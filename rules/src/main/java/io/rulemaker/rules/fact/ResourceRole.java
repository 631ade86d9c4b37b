package io.rulemaker.rules.fact;

/** The role in which a resource runs. */
public enum ResourceRole {
  STARTED,
  UNPROMOTED,
  PROMOTED
}
