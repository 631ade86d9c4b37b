package io.rulemaker.rules;

import io.rulemaker.rules.event.ClusterEvent;
import io.rulemaker.rules.fact.DecisionTime;
import java.util.Collection;

/** Derives the time of a session's clock from its facts, so that the facts determine the result. */
final class SessionTime {
  private SessionTime() {}

  /**
   * Returns the time of the decision in ms since 1970, or that of the latest event if it is later,
   * because a decision has a resolution of one second. Returns 0 if the facts contain neither.
   */
  static long of(Collection<?> facts) {
    long timeMs = 0;
    for (Object fact : facts) {
      if (fact instanceof DecisionTime time) {
        timeMs = Math.max(timeMs, time.epochSeconds() * 1000);
      } else if (fact instanceof ClusterEvent event) {
        timeMs = Math.max(timeMs, event.timestamp());
      }
    }
    return timeMs;
  }
}
