package io.rulemaker.controller;

import java.util.List;

/**
 * Determines whether a completed transition must be followed by another decision. This is needed if
 * policies depend on placement, time or events, because the transition's actions may have changed
 * what those policies conclude, or when they must next be evaluated.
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
   * Returns whether to decide again. A follow-up decision triggers another one only if its
   * transition recorded new events. Otherwise an action that recurs in every transition would cause
   * an endless loop. A transition without actions records an event if it ends an interrupted one.
   */
  boolean isDue(TransitionPlan plan, int actions, long events) {
    return (plan.timeDependent() || plan.placementDependent())
        && (events > eventsAtDecision || (actions > 0 && !isFollowUp));
  }
}
