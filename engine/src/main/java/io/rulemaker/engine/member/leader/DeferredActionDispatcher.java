package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.control.Effect.PerformOperation;

/** Dispatches deferred actions, except those that the controller no longer needs. */
interface DeferredActionDispatcher {
  /** Dispatches an action that has passed all barriers. */
  void dispatchDeferred(PerformOperation order);

  /**
   * Runs an action through all barriers again, starting with the first, and dispatches it once it
   * passes.
   */
  void resubmitDeferred(PerformOperation order);
}
