package io.rulemaker.cli.node;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.config.FailureTimeout;
import io.rulemaker.engine.member.Participant.Standing;
import io.rulemaker.engine.port.Clock;
import io.rulemaker.fencing.SelfFencing;
import io.rulemaker.fencing.Watchdog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports to systemd, and to the watchdog that resets the machine, that the service is healthy. The
 * report comes from the member's thread, after all waiting inputs, so that it stops when that
 * thread hangs. If the cluster relies on the watchdog (L-32), it also stops while this node is
 * being fenced, and while resources run here without a quorate leader that counts on it.
 */
final class Heartbeat {
  private static final Logger LOG = LoggerFactory.getLogger(Heartbeat.class);

  private final SelfFencing duty = new SelfFencing();
  private final Path device;
  private final long timeoutMs;
  private final ServiceManager manager;
  private final Clock clock;
  private Watchdog watchdog;
  private boolean hungry;
  private boolean starving;

  /** Prepares; the watchdog is not armed yet. */
  Heartbeat(NodeConfig config, ServiceManager manager, Clock clock) {
    this.device = config.watchdog();
    this.manager = manager;
    this.clock = clock;
    boolean told = device == null || config.watchdogTimeoutMs() > 0;
    this.timeoutMs = told ? config.watchdogTimeoutMs() : Watchdog.timeoutMs(device);
    if (device != null && timeoutMs == 0) {
      LOG.warn(
          "The driver of {} does not tell its time-out, so that the cluster cannot rely on it for"
              + " fencing: set watchdog-timeout in node.yaml",
          device);
    }
  }

  /**
   * Opens the watchdog, if one is configured.
   *
   * @throws CommandFailure if it cannot be opened
   */
  void arm() throws CommandFailure {
    try {
      watchdog = device == null ? null : Watchdog.open(device);
    } catch (IOException e) {
      throw new CommandFailure(ExitCodes.UNAVAILABLE, e.getMessage(), e);
    }
  }

  /** Returns the timeout of the watchdog, in ms; 0 if it is unknown or there is no watchdog. */
  long timeoutMs() {
    return device == null ? 0 : timeoutMs;
  }

  /**
   * Begins to report.
   *
   * @param idle returns whether this node runs nothing that another node could start
   */
  void start(NodeTimers timers, MemberLoop loop, BooleanSupplier idle) {
    if (watchdog != null) {
      timers.every(
          FailureTimeout.WATCHDOG_FEED_MS,
          () -> loop.later(() -> feed(loop.standing(), loop.failureTimeout(), idle)));
    }
    if (manager.watchdogMs() > 0) {
      timers.every(manager.watchdogMs() / 3, () -> loop.later(manager::alive));
    }
  }

  private void feed(Standing standing, FailureTimeout timeout, BooleanSupplier idle) {
    boolean before = starving;
    starving =
        !duty.feeds(
            clock.nowMs(), standing, idle.getAsBoolean(), timeout.selfFencingGraceMs(timeoutMs));
    if (starving) {
      if (!before) {
        LOG.error(
            standing == Standing.FENCED
                ? "This node is being fenced: the watchdog will reset this machine"
                : "Resources run here, and no quorate leader counts on this node: the watchdog will"
                    + " reset this machine");
      }
      return;
    }
    try {
      watchdog.feed();
      hungry = false;
    } catch (IOException e) {
      if (!hungry) {
        LOG.error(
            "Watchdog {} takes nothing, the machine may be reset: {}", watchdog, e.toString());
      }
      hungry = true;
    }
  }

  /**
   * Ends the reports.
   *
   * @param clean whether this node runs nothing any more; otherwise the watchdog, if there is one,
   *     resets the machine, so that its resources end before other nodes start them
   */
  void end(boolean clean) {
    if (watchdog == null) {
      return;
    }
    try {
      if (clean) {
        watchdog.close();
      } else {
        LOG.error("Watchdog {} is left to reset this machine", watchdog);
        watchdog.starve();
      }
    } catch (IOException e) {
      LOG.error("Watchdog {}: {}", watchdog, e.toString());
    }
  }
}
