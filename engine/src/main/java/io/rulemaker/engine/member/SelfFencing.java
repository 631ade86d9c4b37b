package io.rulemaker.engine.member;

import io.rulemaker.engine.config.FailureTimeout;

/**
 * What the cluster currently expects of a node's watchdog, as far as the node knows (L-32).
 *
 * @param mode whether other nodes may rely on a reset
 * @param standing whether this node may keep its resources
 * @param timeout the failure timeout that this node uses
 */
public record SelfFencing(Mode mode, Standing standing, FailureTimeout timeout) {
  /** For a node that never promises to fence itself. */
  public static final SelfFencing NEVER =
      new SelfFencing(Mode.OFF, Standing.ALONE, FailureTimeout.DEFAULT);

  /** Whether other nodes may rely on a reset. */
  public enum Mode {
    /** The configuration requires self-fencing. */
    REQUIRED,
    /** The configuration does not, but a quorum may not know that yet: an earlier promise holds. */
    ENDING,
    /** No other node relies on a reset. */
    OFF
  }

  /** The position of a node in the cluster. */
  public enum Standing {
    /** A quorate leader counts on the node. */
    COUNTED_ON,
    /** No quorate leader counts on the node, so its resources may be started elsewhere. */
    ALONE,
    /** The node is being fenced. */
    FENCED
  }
}
