package io.rulemaker.membership;

/** The names of a member's timers. The leader's components define additional timers. */
public final class Timers {
  /** Triggers the leader's next heartbeat. */
  public static final String HEARTBEAT = "heartbeat";

  /** Fires when the leader has been silent for the response timeout. */
  public static final String LEADER_SILENT = "leader silent";

  /** Starts an election on a member that has no leader. */
  public static final String ELECTION = "election";

  /** The timeout for responses to a vote request. */
  public static final String VOTE_REQUEST = "vote request";

  /** The timeout for a quorum to confirm a leader whose lease may have expired. */
  public static final String CONFIRM_LEASE = "confirm lease";

  /** The timeout for a node that is shutting down to stop its resources. */
  public static final String ESCALATION = "escalation";

  /** The timeout for the leader to acknowledge a {@code LeaveRequest}. */
  public static final String LEAVE_REQUEST = "leave request";

  /** Triggers the next {@code Recovering} message of a recovering member. */
  public static final String RECOVERY = "recovery";

  /** Triggers the broadcast that recent view changes share. */
  public static final String ANNOUNCEMENT = "announcement";

  /** Fires when a node may have been silent for long enough to ask its fence device. */
  public static final String SILENCE = "silence";

  private Timers() {}
}
