package io.rulemaker.admin.change;

/**
 * How a change is applied.
 *
 * @param dryRun whether to predict the effects instead of changing the cluster
 * @param force whether to proceed despite validation errors and safety checks
 * @param await whether to wait until the cluster converges, and to verify the requested state
 * @param timeoutSeconds the maximum time to wait
 * @param undoAfterMs the delay after which a configuration change is reverted unless it is
 *     confirmed; 0 for a permanent change
 */
public record ChangeOptions(
    boolean dryRun, boolean force, boolean await, int timeoutSeconds, long undoAfterMs) {

  /** Commits the change permanently and does not wait for the cluster to converge. */
  public static final ChangeOptions DEFAULT = new ChangeOptions(false, false, false, 600, 0);

  public ChangeOptions withDryRun(boolean value) {
    return new ChangeOptions(value, force, await, timeoutSeconds, undoAfterMs);
  }

  public ChangeOptions withForce(boolean value) {
    return new ChangeOptions(dryRun, value, await, timeoutSeconds, undoAfterMs);
  }

  /** Returns a copy that waits for convergence for at most the given number of seconds. */
  public ChangeOptions awaiting(int seconds) {
    return new ChangeOptions(dryRun, force, true, seconds, undoAfterMs);
  }
}
