package io.rulemaker.simulator;

/** What is wrong with some of the answers of a fence device to {@code status}. */
public enum StatusFault {
  NONE,
  /** The answer takes up to 30 s, and has the state from the time of the call. */
  SLOW,
  FAILING,
  /** A machine that is on is reported as off, or the reverse. */
  WRONG
}
