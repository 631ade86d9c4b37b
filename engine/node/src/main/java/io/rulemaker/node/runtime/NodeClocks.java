package io.rulemaker.node.runtime;

import io.rulemaker.controller.port.Clock;
import io.rulemaker.membership.MemberInput;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The two clocks of a node. Leases and timeouts use the monotonic clock, because setting the date
 * must neither end nor extend a lease. Rules, lifetimes and timestamps use the wall clock.
 */
public final class NodeClocks {

  private static final Logger LOG = LoggerFactory.getLogger(NodeClocks.class);

  /**
   * The smallest change in the clock offset that counts as a step, in ms. NTP slews both clocks
   * equally, so slewing does not change the offset.
   */
  private static final long MIN_STEP_MS = 100;

  private final Clock wall;
  private final Clock monotonic;
  private long offsetMs;

  public NodeClocks() {
    this(System::currentTimeMillis, System::nanoTime);
  }

  /** Creates the clocks from a wall clock, which may jump, and a monotonic time source in ns. */
  public NodeClocks(Clock wall, LongSupplier nanoTime) {
    long startNanos = nanoTime.getAsLong();
    long startMs = wall.nowMs();
    this.wall = wall;
    this.monotonic = () -> startMs + (nanoTime.getAsLong() - startNanos) / 1_000_000;
  }

  public Clock wall() {
    return wall;
  }

  /**
   * Returns a clock that never jumps. It equals the wall clock until the system time is first
   * changed.
   */
  public Clock monotonic() {
    return monotonic;
  }

  /** Returns a {@code ClockStepped} input if the wall clock was stepped since the last call. */
  public synchronized Optional<MemberInput> detectStep() {
    // The process may pause between clock readings, so the offset is only known within a range.
    long beforeMs = monotonic.nowMs();
    long wallMs = wall.nowMs();
    long afterMs = monotonic.nowMs();
    long closestMs = Math.max(wallMs - afterMs, Math.min(wallMs - beforeMs, offsetMs));
    if (Math.abs(closestMs - offsetMs) < MIN_STEP_MS) {
      return Optional.empty();
    }
    LOG.warn("The system clock was stepped by {} ms; leases are unaffected", closestMs - offsetMs);
    offsetMs = closestMs;
    return Optional.of(new MemberInput.ClockStepped(offsetMs));
  }
}
