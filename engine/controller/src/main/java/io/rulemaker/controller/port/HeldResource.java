package io.rulemaker.controller.port;

import io.rulemaker.cib.value.Require;

/**
 * An entry in a node's durable record of what it may be running.
 *
 * @param origin the operation that started, reloaded, found or failed to check the instance
 */
public record HeldResource(Hold hold, OperationRequest origin) {
  public HeldResource {
    Require.present(hold, "hold");
    Require.present(origin, "origin");
  }

  /** Returns whether the instance was started or found, so that its parameters are known. */
  public boolean wasStarted() {
    return hold.state() != Hold.State.SUSPECTED || origin.type().isActivating();
  }
}
