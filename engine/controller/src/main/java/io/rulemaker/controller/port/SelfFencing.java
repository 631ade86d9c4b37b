package io.rulemaker.controller.port;

import io.rulemaker.scheduler.config.LossDetection;

/**
 * The state that determines whether a node may keep feeding its watchdog (L-32).
 *
 * @param mode whether other nodes may rely on a watchdog reset
 * @param standing whether a leader with quorum considers this node active
 * @param aloneMs how long ago the validity of the last heartbeat of such a leader ended, in ms. On
 *     a slow link, heartbeats can arrive after that time and still postpone the reset.
 * @param activating whether this node has accepted an activation that has no result yet
 * @param timeout the loss detection time from which the grace period derives
 */
public record SelfFencing(
    Mode mode, Standing standing, long aloneMs, boolean activating, LossDetection timeout) {
  /** The value for a node that never promises to self-fence. */
  public static final SelfFencing NEVER =
      new SelfFencing(Mode.OFF, Standing.ALONE, Long.MAX_VALUE, false, LossDetection.DEFAULT);

  /** Whether other nodes may rely on a watchdog reset of this node. */
  public enum Mode {
    /** The configuration requires self-fencing. */
    REQUIRED,
    /**
     * Self-fencing has been disabled, but a quorum may not have stored the change yet, so the
     * earlier promise still applies.
     */
    ENDING,
    /** No other node relies on a watchdog reset of this node. */
    OFF
  }

  /** The status of a node relative to the leader. */
  public enum Standing {
    /** A leader with quorum considers the node active. */
    COUNTED_ON,
    /** No quorate leader considers the node active, so its resources may start elsewhere. */
    ALONE,
    /** The node is being fenced. */
    FENCED
  }
}
