package io.rulemaker.common.command;

/** The exit codes of commands (SO-44). */
public final class ExitCodes {
  public static final int OK = 0;

  /** The command ran and found a problem, such as an invalid transition or a failed test case. */
  public static final int PROBLEM_FOUND = 1;

  /** An invalid option or argument. */
  public static final int USAGE = 64;

  /** The input is unreadable or invalid. */
  public static final int BAD_INPUT = 65;

  /** This machine lacks something the command needs: permissions, programs or kernel features. */
  public static final int UNAVAILABLE = 69;

  /** An internal error, caused by a bug in Rulemaker. */
  public static final int INTERNAL = 70;

  /** A file cannot be written. */
  public static final int CANNOT_WRITE = 74;

  /**
   * A temporary failure, for example because there is no leader or another client made a change
   * first. A retry may succeed.
   */
  public static final int TEMPORARY = 75;

  /** The user lacks permission, or is unknown to the member contacted over HTTPS. */
  public static final int DENIED = 77;

  /** The configuration has an unknown or invalid schema. */
  public static final int BAD_CONFIGURATION = 78;

  /** No cluster member is reachable. */
  public static final int NOT_CONNECTED = 102;

  /** The configuration has changed since the patch was created. */
  public static final int OUTDATED = 103;

  /** A specified object does not exist. */
  public static final int NO_SUCH_THING = 105;

  /** The connected members have no quorum, so the configuration cannot be changed. */
  public static final int NO_QUORUM = 106;

  /** The operation is potentially harmful and requires confirmation. */
  public static final int UNSAFE = 107;

  /** The object to be created already exists. */
  public static final int EXISTS = 108;

  /** The command timed out waiting for a result. */
  public static final int TIMEOUT = 124;

  private ExitCodes() {}
}
