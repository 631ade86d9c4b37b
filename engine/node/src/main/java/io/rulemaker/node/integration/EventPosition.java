package io.rulemaker.node.integration;

import java.util.Comparator;

/**
 * The position of an event among the controller steps, which is the same on every member.
 *
 * @param step the number of the step within the leader's term
 * @param index the index of the event within the step
 */
record EventPosition(long term, long step, int index) implements Comparable<EventPosition> {
  private static final Comparator<EventPosition> ORDER =
      Comparator.comparingLong(EventPosition::term)
          .thenComparingLong(EventPosition::step)
          .thenComparingInt(EventPosition::index);

  static EventPosition startOf(long term, long step) {
    return new EventPosition(term, step, 0);
  }

  static EventPosition endOf(long term, long step) {
    return new EventPosition(term, step, Integer.MAX_VALUE);
  }

  @Override
  public int compareTo(EventPosition other) {
    return ORDER.compare(this, other);
  }
}
