package io.rulemaker.cib.value;

/** The execution status of an operation, as distinct from the agent's exit code (L-21). */
public enum ExecutionStatus {
  PENDING(-1),
  DONE(0),
  CANCELLED(1),
  TIMEOUT(2),
  NOT_SUPPORTED(3),
  ERROR(4),
  HARD_ERROR(5),
  FATAL_ERROR(6),
  NOT_INSTALLED(7),
  NOT_CONNECTED(8),
  INVALID(9),
  NO_FENCE_DEVICE(10),
  NO_SECRETS(11);

  private static final ExecutionStatus[] ALL = values();

  /** The numeric code recorded in the status section ({@code op-status}). */
  public final int code;

  ExecutionStatus(int code) {
    this.code = code;
  }

  /** Returns the status with the given code, or null if there is none. */
  public static ExecutionStatus ofCode(int code) {
    return code < PENDING.code || code > NO_SECRETS.code ? null : ALL[code - PENDING.code];
  }
}
