package io.rulemaker.rules.fence;

/** The decision to fence or shut down a node. */
public record NodeFate(Fate fate) {
  /** The possible decisions. None is made for a node that needs no action. */
  public enum Fate {
    /** The node is fenced. */
    FENCE,
    /** The guest node is fenced by restarting its launcher. */
    FENCE_WITH_LAUNCHER,
    /** The node may shut down. */
    SHUT_DOWN
  }
}
