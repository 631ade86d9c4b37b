package io.rulemaker.rules;

import io.rulemaker.rules.event.ClusterEvent;
import io.rulemaker.rules.fact.DecisionTime;
import java.util.Collection;

/** Derives the time of a session's clock from its facts, so that the facts determine the result. */
final class SessionTime {
  private SessionTime() {}

  /**
   * Returns the later of the decision time and the time of the latest event, in ms since 1970, or 0
   * if the facts contain neither. An event can be later because the decision time is in whole
   * seconds.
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
