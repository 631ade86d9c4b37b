package io.rulemaker.controller;

import java.util.List;

/**
 * Determines whether a completed transition needs another decision. Policies that depend on
 * placement, time or events have not seen its results, and their next wake-up is not known yet.
 */
final class FollowUp {
  static final String CAUSE = "policies depend on the completed actions";

  private boolean isFollowUp;
  private long eventsAtDecision;

  /** Records a decision, its causes, and the number of events recorded before it. */
  void decided(List<String> causes, long events) {
    isFollowUp = causes.contains(CAUSE);
    eventsAtDecision = events;
  }

  /**
   * Returns whether to decide again. Actions that cause no event trigger only one follow-up
   * decision, so that an action that recurs in every transition cannot cause an endless loop.
   */
  boolean isDue(TransitionPlan plan, int actions, long events) {
    return (plan.timeDependent() || plan.placementDependent())
        && actions > 0
        && (events > eventsAtDecision || !isFollowUp);
  }
}
