package io.rulemaker.transport;

import io.rulemaker.controller.port.QueueStatistics;

/** Measures the depth and the delay of a message queue. Thread-safe. */
final class QueueMeter {
  final String name;
  private long depth;
  private long processed;
  private long delayNs;
  private long dropped;

  QueueMeter(String name) {
    this.name = name;
  }

  /** Records a new message, and returns the time to pass to {@link #remove}. */
  synchronized long add() {
    depth++;
    return System.nanoTime();
  }

  synchronized void remove(long addedNs) {
    depth--;
    processed++;
    delayNs += System.nanoTime() - addedNs;
  }

  /** Records that some of the added messages were discarded. */
  synchronized void drop(int count) {
    depth -= count;
    dropped += count;
  }

  synchronized QueueStatistics statistics() {
    return new QueueStatistics(name, depth, processed, delayNs, dropped);
  }
}
