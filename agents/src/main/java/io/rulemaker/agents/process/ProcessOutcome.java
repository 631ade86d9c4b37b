package io.rulemaker.agents.process;

/**
 * The outcome of a child process.
 *
 * @param exitCode the exit code; 128 + the signal number if killed by a signal; -1 if it never ran
 * @param output the standard output, truncated if too long
 * @param errors the standard error, truncated if too long; the system error message if it never ran
 */
public record ProcessOutcome(
    Ending ending, int exitCode, String output, String errors, long elapsedMs) {

  /** The exit code after a timeout if the process, or an earlier one, cannot be killed. */
  public static final int BLOCKED = -2;

  /** The way a process terminated. */
  public enum Ending {
    EXITED,
    /** The process timed out and its process group was killed. */
    TIMED_OUT,
    /** The program could not be started. */
    NOT_STARTED
  }

  /** Creates the outcome for a program that could not be started. */
  public static ProcessOutcome notStarted(String reason) {
    return new ProcessOutcome(Ending.NOT_STARTED, -1, "", reason, 0);
  }

  /** Returns whether the process exited with code 0 before its timeout. */
  public boolean succeeded() {
    return ending == Ending.EXITED && exitCode == 0;
  }

  /** Returns a copy with the output replaced. */
  public ProcessOutcome withText(String newOutput, String newErrors) {
    return new ProcessOutcome(ending, exitCode, newOutput, newErrors, elapsedMs);
  }
}
