package io.rulemaker.transport;

import io.rulemaker.membership.Traffic;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Decides which messages take a bulk route: the large ones, and the ordered ones that would
 * otherwise overtake a message on that route. Thread-safe.
 */
final class Backlog {
  /** The number of ordered messages on the route, for each stream that has any. */
  private final Map<String, Integer> ordered = new HashMap<>();

  /**
   * Returns whether a message must take the route. If so, call {@link #leave} at its end.
   *
   * @param stream identifies the messages among which order is kept; may be null
   */
  synchronized boolean enter(String stream, Traffic traffic) {
    boolean enters = traffic.isLarge() || (traffic.isOrdered() && ordered.containsKey(stream));
    if (enters && traffic.isOrdered()) {
      ordered.merge(stream, 1, Integer::sum);
    }
    return enters;
  }

  /** Like {@link #enter}, for an ordered message that must follow those of all streams. */
  synchronized boolean enterAfterAll(String stream) {
    return !ordered.isEmpty() && enter(stream, Traffic.SNAPSHOT);
  }

  synchronized void leave(String stream, Traffic traffic) {
    if (traffic.isOrdered()) {
      ordered.computeIfPresent(stream, (any, count) -> count == 1 ? null : count - 1);
      notifyAll();
    }
  }

  /** Waits until no ordered message is on the route, the timeout expires, or an interrupt. */
  synchronized void awaitEmpty(long timeoutMs) {
    long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    try {
      while (!ordered.isEmpty() && deadlineNs - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, deadlineNs - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
