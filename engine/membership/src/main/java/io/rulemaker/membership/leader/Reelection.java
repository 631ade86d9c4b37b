package io.rulemaker.membership.leader;

/**
 * Starts an election when a leader needs a new term. The current term is frozen immediately, and
 * stays in place until the election ends in a later step.
 */
public interface Reelection {
  void campaign();
}
