package io.rulemaker.rules.event;

import org.jspecify.annotations.NullMarked;

/** Why a resource, or its promoted role, left a node. */
@NullMarked
public enum MoveCause {
  /** An operation failed on the node. */
  FAILURE,
  /** The node was lost. */
  NODE_LOST,
  /** The node was shutting down. */
  SHUTDOWN,
  /** The node was in standby. */
  STANDBY,
  /** An operator moved or banned the resource. */
  OPERATOR,
  /** A constraint, a policy or another resource made a different node better. */
  PLACEMENT,
  /** The move was recorded without a cause. */
  UNKNOWN;

  /** Returns whether the move was a recovery. */
  public boolean isFailover() {
    return this == FAILURE || this == NODE_LOST;
  }
}
