package io.rulemaker.membership;

import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.Require;

/**
 * A resource instance that may be active on a node.
 *
 * @param agent the agent of the last operation; null if it is unknown
 * @param promoted whether the instance may be promoted
 * @param confirmed whether an agent has reported that the instance is active
 * @param migrationTarget the node to which the instance may have migrated; null if there is none
 * @param action the key of the unfinished action that may activate the instance; null if the hold
 *     follows from finished actions
 */
public record Hold(
    String resource,
    AgentId agent,
    boolean promoted,
    boolean confirmed,
    String migrationTarget,
    String action) {
  public Hold {
    Require.name(resource, "resource");
    Require.nameOrNull(migrationTarget, "migrationTarget");
  }

  /** Returns a hold that no agent has confirmed. */
  public static Hold possible(String resource, AgentId agent, boolean promoted) {
    return new Hold(resource, agent, promoted, false, null, null);
  }
}
