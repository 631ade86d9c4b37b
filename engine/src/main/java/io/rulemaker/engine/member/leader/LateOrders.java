package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.control.Effect.PerformOperation;

/** Dispatches deferred actions, except those that the controller no longer needs. */
interface LateOrders {
  /** Dispatches an action that has passed all barriers. */
  void giveLate(PerformOperation order);

  /**
   * Runs an action through all barriers again, starting with the first, and dispatches it once it
   * passes.
   */
  void carryOutLate(PerformOperation order);
}
