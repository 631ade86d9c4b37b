package io.rulemaker.cib.value;

/** Return codes of agents (L-22). */
public final class ExitCode {
  public static final int OK = 0;
  public static final int ERROR = 1;
  public static final int INVALID_PARAMETER = 2;
  public static final int NOT_IMPLEMENTED = 3;
  public static final int NO_PERMISSION = 4;
  public static final int NOT_INSTALLED = 5;
  public static final int NOT_CONFIGURED = 6;
  public static final int NOT_RUNNING = 7;
  public static final int PROMOTED = 8;
  public static final int FAILED_PROMOTED = 9;
  public static final int DEGRADED = 190;
  public static final int DEGRADED_PROMOTED = 191;

  /** There is no result yet: the operation is pending. */
  public static final int UNKNOWN = 193;

  private ExitCode() {}

  /** Returns whether a monitor's exit code means that the resource runs and needs no recovery. */
  public static boolean isHealthy(int exitCode) {
    return switch (exitCode) {
      case OK, PROMOTED, DEGRADED, DEGRADED_PROMOTED -> true;
      default -> false;
    };
  }

  /** Returns whether a monitor's exit code proves that the resource runs, healthy or not. */
  public static boolean isActive(int exitCode) {
    return isHealthy(exitCode) || exitCode == FAILED_PROMOTED;
  }

  /** Returns whether a probe's exit code establishes that the resource is healthy or stopped. */
  public static boolean isConclusive(int exitCode) {
    return isHealthy(exitCode) || exitCode == NOT_RUNNING;
  }

  /** Returns the regular equivalent of a degraded exit code; any other code is unchanged. */
  public static int withoutDegradation(int exitCode) {
    return switch (exitCode) {
      case DEGRADED -> OK;
      case DEGRADED_PROMOTED -> PROMOTED;
      default -> exitCode;
    };
  }
}
