package io.rulemaker.membership.leader;

/**
 * Starts an election when a leader needs a new term. The leader stops dispatching actions
 * immediately, but keeps its current term until the election ends in a later step.
 */
public interface Reelection {
  void campaign();
}
