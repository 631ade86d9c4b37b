package io.rulemaker.rules.act;

/**
 * The verdict of the no-quorum policy on a start or promotion.
 *
 * @param permission whether the action may run
 * @param reason the reason displayed if the action is blocked; otherwise null
 * @param atMostUnpromoted whether the resource is limited to the Unpromoted role
 */
public record QuorumVerdict(Permission permission, String reason, boolean atMostUnpromoted) {
  /** Whether a start or promotion may run. */
  public enum Permission {
    /** The action may run. */
    RUN,
    /** The action is blocked. */
    BLOCK,
    /**
     * The policy neither allows nor blocks the action. Whether the action can run is left
     * unchanged.
     */
    UNDECIDED
  }

  /** Returns a verdict that allows the action. */
  public static QuorumVerdict run() {
    return new QuorumVerdict(Permission.RUN, null, false);
  }

  /** Returns a verdict that allows the action but limits the resource to the Unpromoted role. */
  public static QuorumVerdict runUnpromoted() {
    return new QuorumVerdict(Permission.RUN, null, true);
  }

  /** Returns a verdict that blocks the action. */
  public static QuorumVerdict block(String reason) {
    return new QuorumVerdict(Permission.BLOCK, reason, false);
  }

  /** Returns a verdict that leaves the action unchanged. */
  public static QuorumVerdict keep() {
    return new QuorumVerdict(Permission.UNDECIDED, null, false);
  }
}
