package io.rulemaker.transport.kafka;

import io.rulemaker.controller.port.NearMiss;
import io.rulemaker.controller.port.PeerLink;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Measures how long the brokers have been silent. Time during which this process did not run is not
 * attributed to them.
 */
public final class BrokerSilence {
  /** The interval at which {@link #tick} must be called, by a thread that never blocks, in ms. */
  public static final long TICK_MS = 100;

  private final LongSupplier clockMs;
  private long tickedMs;
  private long heardMs;
  private long stalledMs;

  /** Creates an instance that reads a monotonic clock. */
  public BrokerSilence(LongSupplier clockMs) {
    this.clockMs = clockMs;
    restart();
  }

  /** Starts measuring again, for a new connection. */
  public synchronized void restart() {
    tickedMs = clockMs.getAsLong();
    heardMs = tickedMs;
    stalledMs = 0;
  }

  /** Records that this process is running. A missed tick counts as a stall. */
  synchronized void tick() {
    long nowMs = clockMs.getAsLong();
    if (nowMs - tickedMs > 2 * TICK_MS) {
      stalledMs += nowMs - tickedMs - TICK_MS;
    }
    tickedMs = nowMs;
  }

  /** Returns for how long this process has run without hearing from the brokers, in ms. */
  public synchronized long ms() {
    tick();
    return tickedMs - heardMs - stalledMs;
  }

  /** Ends the silence, and returns it if it was a near miss at the given loss detection time. */
  synchronized Optional<NearMiss> end(int lossDetectionMs) {
    tick();
    NearMiss miss = new NearMiss(PeerLink.BROKERS, tickedMs - heardMs, stalledMs);
    restart();
    return Optional.of(miss)
        .filter(it -> PresenceTracker.isNearMiss(it.silentMs(), lossDetectionMs));
  }
}
