package io.rulemaker.rules.fence;

/**
 * The decision to fence or shut down a node.
 *
 * @param fate what happens to the node
 */
public record NodeFate(Fate fate) {
  /** The possible decisions. A node that needs no action gets no decision. */
  public enum Fate {
    /** The node is fenced. */
    FENCE,
    /** The guest node is fenced by restarting the resource that launches it. */
    FENCE_WITH_LAUNCHER,
    /** The node may shut down. */
    SHUT_DOWN
  }
}
