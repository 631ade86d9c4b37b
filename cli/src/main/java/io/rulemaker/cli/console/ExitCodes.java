package io.rulemaker.cli.console;

/** What commands end with (SO-44). */
public final class ExitCodes {
  public static final int OK = 0;

  /** The command ran, and found a fault: an invalid transition, a failed case. */
  public static final int NOT_IN_ORDER = 1;

  /** A wrong option or argument. */
  public static final int USAGE = 64;

  /** Input that cannot be read or is not what it should be. */
  public static final int BAD_INPUT = 65;

  /** This machine lacks what the command needs: rights, programs, abilities of the kernel. */
  public static final int UNAVAILABLE = 69;

  /** A defect of this program. */
  public static final int INTERNAL = 70;

  /** A file cannot be written. */
  public static final int CANNOT_WRITE = 74;

  /** Not possible now, but perhaps later: no leader, or another client was faster. */
  public static final int TEMPORARY = 75;

  /** The user has no permission, or is unknown to the member that is asked over HTTPS. */
  public static final int DENIED = 77;

  /** A configuration of an unknown or invalid schema. */
  public static final int BAD_CONFIGURATION = 78;

  /** No member of the cluster answers. */
  public static final int NOT_CONNECTED = 102;

  /** A patch was made from a configuration that has changed since. */
  public static final int OUTDATED = 103;

  /** Something that was named does not exist. */
  public static final int NO_SUCH_THING = 105;

  /** The members in touch are not quorate, and the configuration may not change. */
  public static final int NO_QUORUM = 106;

  /** It may do harm, and must be confirmed. */
  public static final int UNSAFE = 107;

  /** Something that is to be new exists already. */
  public static final int EXISTS = 108;

  /** A result did not come in time. */
  public static final int TIMEOUT = 124;

  private ExitCodes() {}
}
