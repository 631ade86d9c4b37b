package io.rulemaker.node.safety;

import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.fencing.watchdog.LinuxWatchdog;
import io.rulemaker.fencing.watchdog.WatchdogFeeder;
import io.rulemaker.fencing.watchdog.WatchdogStateFile;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.runtime.MemberLoop;
import io.rulemaker.node.runtime.NodeTimers;
import io.rulemaker.scheduler.config.FailureTimeout;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link WatchdogFeeder} on the member thread after all queued inputs, so that the
 * watchdog is no longer fed if that thread hangs. Does nothing on a node without a watchdog.
 */
public final class NodeWatchdog {
  private static final Logger LOG = LoggerFactory.getLogger(NodeWatchdog.class);

  private final MemberLoop loop;
  private final AtomicBoolean joined = new AtomicBoolean();

  /** The watchdog feeder, or null if node.yaml configures no watchdog. */
  private final WatchdogFeeder feeder;

  private long reportedMs;

  /**
   * Checks the device without arming it.
   *
   * @param idle returns whether this node runs no resource that could fail over to another node
   * @throws CommandFailure if the device is missing
   */
  public NodeWatchdog(NodeConfig config, MemberLoop loop, BooleanSupplier idle)
      throws CommandFailure {
    this.loop = loop;
    try {
      this.feeder =
          config.watchdog() == null
              ? null
              : new WatchdogFeeder(
                  new LinuxWatchdog(config.watchdog()),
                  config.watchdogTimeoutMs(),
                  new WatchdogStateFile(config.runtimePath("watchdog")),
                  // On Linux this is CLOCK_MONOTONIC, which all processes share.
                  () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
                  idle,
                  LOG::warn);
    } catch (IOException e) {
      throw new CommandFailure(ExitCodes.UNAVAILABLE, e.getMessage(), e);
    }
  }

  /**
   * Starts feeding the watchdog periodically. Before {@link #join} is called, the watchdog is fed
   * only if it is already armed.
   */
  public void start(NodeTimers timers) {
    if (feeder != null) {
      loop.later(this::tick);
      timers.every(FailureTimeout.WATCHDOG_FEED_INTERVAL_MS, () -> loop.later(this::tick));
    }
  }

  /** Arms the watchdog before the member processes any later input. Idempotent. */
  public void join() {
    if (feeder != null && joined.compareAndSet(false, true)) {
      feeder.join();
      loop.later(this::tick);
    }
  }

  private void tick(long queuedMs) {
    feeder.tick(loop.selfFencing(), queuedMs);
    long confirmedTimeoutMs = feeder.confirmedTimeoutMs();
    if (confirmedTimeoutMs != reportedMs) {
      reportedMs = confirmedTimeoutMs;
      if (confirmedTimeoutMs > 0) {
        LOG.info("The watchdog is armed with a timeout of {} ms", confirmedTimeoutMs);
      }
      loop.step(new MemberInput.WatchdogArmed(confirmedTimeoutMs));
    }
  }

  /** Records that this node was fenced; see {@link WatchdogFeeder#fenced}. */
  public void fenced() {
    if (feeder != null) {
      feeder.fenced();
    }
  }

  /** Stops feeding the watchdog because the service is exiting; see {@link WatchdogFeeder#stop}. */
  public void stop(boolean clean) {
    if (feeder != null) {
      feeder.stop(clean);
    }
  }
}
