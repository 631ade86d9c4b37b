package io.rulemaker.scheduler.transition;

import io.rulemaker.cib.value.Task;

/**
 * The identifying fields of an action, also used to list it as an input of another action.
 *
 * @param id its number among all actions of the decision, starting at 1
 * @param task the operation, such as {@code start}
 * @param key {@code <resource>_<task>_<interval>} as used in the history, or the name of a
 *     pseudo-action
 * @param internalKey the key based on the instance id; null if it equals {@code key}
 * @param node the node name; null if the action has no node
 * @param nodeId the node id; null if the action has no node
 * @param router the cluster node that holds the connection to the action's remote node; null if
 *     there is none
 */
public record ActionHead(
    int id,
    Kind kind,
    String task,
    String key,
    String internalKey,
    String node,
    String nodeId,
    String router) {

  /** Returns the task, or {@link Task#OTHER} for an agent-specific task. */
  Task type() {
    return Task.of(task);
  }

  /** The kind of an action, which determines the component that executes it. */
  public enum Kind {
    /** A resource agent operation, run by a node. */
    RESOURCE,
    /** Fencing or unfencing of a node, run by a fencer. */
    FENCING,
    /** A status change, made by the controller itself. */
    CLUSTER,
    /** A pseudo-action: nothing is executed, but other actions can wait for it. */
    PSEUDO
  }
}
