package io.rulemaker.membership;

import io.rulemaker.cib.value.Require;
import io.rulemaker.controller.Effect.FenceNode;
import org.jspecify.annotations.Nullable;

/**
 * A fencing or unfencing that a member is performing.
 *
 * @param targetInstance the recorded service instance of the target when it began; null if there
 *     was none
 */
public record FenceCall(FenceNode action, @Nullable String targetInstance) {
  public FenceCall {
    Require.present(action, "action");
  }

  /** Returns whether this call takes a node down. */
  public boolean fences(String node) {
    return action.request().target().equals(node) && !action.request().unfences();
  }

  /** Returns whether this call is directed at an earlier instance of a node than the given one. */
  public boolean precedes(String node, String instance) {
    return fences(node) && targetInstance != null && !targetInstance.equals(instance);
  }
}
