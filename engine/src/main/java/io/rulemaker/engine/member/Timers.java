package io.rulemaker.engine.member;

/** Names of a member's timers; those of the controller have names of their own. */
public final class Timers {
  /** A leader sends its next heartbeat. */
  public static final String HEARTBEAT = "heartbeat";

  /** The leader was silent for a lease. */
  public static final String LEASE = "lease";

  /** A member without a leader claims. */
  public static final String ELECTION = "election";

  /** The time for answers to a claim is over. */
  public static final String CLAIM = "claim";

  /** The time is over in which a quorum had to answer a leader that was not sure to lead. */
  public static final String PROVE = "prove";

  /** A node that leaves has waited too long for its resources to stop. */
  public static final String ESCALATION = "escalation";

  /** The leader has not answered a farewell. */
  public static final String FAREWELL = "farewell";

  /** A recovering member announces its state again. */
  public static final String RECOVERY = "recovery";

  private Timers() {}
}
