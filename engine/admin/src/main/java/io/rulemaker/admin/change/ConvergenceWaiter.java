package io.rulemaker.admin.change;

import static io.rulemaker.admin.common.AdminException.Kind.TIMEOUT;

import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.membership.Reply;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Polls the cluster until it converges or a condition is met. */
public final class ConvergenceWaiter {
  private static final long IDLE_POLL_INTERVAL_MS = 100;
  private static final long POLL_INTERVAL_MS = 250;

  /**
   * The pause after a query, as a multiple of its duration. Querying a large cluster is expensive
   * for the member, and must not slow down the actions that the client is waiting for.
   */
  private static final int PAUSE_FACTOR = 4;

  private static final long MAX_PAUSE_MS = 3_000;

  private ConvergenceWaiter() {}

  /**
   * Waits until the cluster has reached at least the given CIB version and has no pending actions.
   */
  public static Reply.State await(
      LiveConnection connection, CibVersion version, int timeoutSeconds) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
    boolean wasIdle = false;
    while (true) {
      long queriedNanos = System.nanoTime();
      Reply.State state = connection.state();
      boolean idle =
          state.leader() != null
              && state.settled()
              && CibVersion.of(state.cib()).compareTo(version) >= 0;
      // Require two consecutive idle polls: a member looks idle until it reacts to an event.
      if (idle && wasIdle) {
        return state;
      }
      wasIdle = idle;
      if (System.nanoTime() > deadline) {
        throw TIMEOUT.exception(
            "Timed out after %s s: the cluster still has pending actions. See 'rulemaker status'.",
            timeoutSeconds);
      }
      pause(idle ? IDLE_POLL_INTERVAL_MS : pauseMs(IDLE_POLL_INTERVAL_MS, queriedNanos));
    }
  }

  /** Polls a condition, and returns true if it is met before the timeout. */
  public static boolean poll(int timeoutSeconds, BooleanSupplier condition) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
    while (true) {
      long queriedNanos = System.nanoTime();
      if (condition.getAsBoolean()) {
        return true;
      } else if (System.nanoTime() > deadline) {
        return false;
      }
      pause(pauseMs(POLL_INTERVAL_MS, queriedNanos));
    }
  }

  private static long pauseMs(long minimumMs, long queriedNanos) {
    long queryMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - queriedNanos);
    return Math.max(minimumMs, Math.min(MAX_PAUSE_MS, PAUSE_FACTOR * queryMs));
  }

  private static void pause(long ms) {
    try {
      Thread.sleep(ms);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw TIMEOUT.exception(e, "Interrupted while waiting for the cluster.");
    }
  }
}
