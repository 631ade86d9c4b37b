package io.rulemaker.controller.port;

import io.rulemaker.cib.value.Require;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a fencing operation.
 *
 * @param outcome what is now known about the target
 * @param reason a one-line, human-readable explanation; empty if there is none
 * @param device the device that succeeded or was tried last; null if there was none
 * @param remaining after a failure, the devices that another node has to run. For {@code off} and
 *     {@code reboot}, these are the devices whose agent must run on the target node itself
 */
public record FencingResult(
    Outcome outcome, String reason, @Nullable String device, List<String> remaining) {
  /** The name of the pseudo-device for the target's own watchdog (L-32). */
  public static final String WATCHDOG = "watchdog";

  /** What is known about a node after its watchdog wait has elapsed. */
  private static final String WATCHDOG_ASSUMED =
      "assumed after the watchdog wait to be reset or to have stopped its resources;"
          + " no reboot was confirmed";

  public FencingResult {
    Require.present(outcome, "outcome");
    reason = reason == null ? "" : reason;
    remaining = remaining == null ? List.of() : List.copyOf(remaining);
  }

  /** Creates a result with no remaining devices for other nodes to run. */
  public FencingResult(Outcome outcome, String reason, @Nullable String device) {
    this(outcome, reason, device, List.of());
  }

  /** Returns the result of a request that never reached its fencer. */
  public static FencingResult lost() {
    return new FencingResult(Outcome.FAILED, "the request did not reach the fencer", null);
  }

  /** The outcome of fencing, which determines what is known about the target. */
  public enum Outcome {
    /** The action succeeded. After {@code off} or {@code reboot}, the target runs no resources. */
    DONE,
    /** Like {@link #DONE}, but only after another device had failed. */
    DONE_BY_FALLBACK,
    /** A device failed. The target's state is unknown. */
    FAILED,
    /** The target rejoined during its watchdog wait, and was not fenced. */
    CANCELED,
    /** No device can fence the target. Its state is unknown, and retrying will not help. */
    NO_DEVICE,
    /**
     * Fencing was skipped because repeating it would not help. The target's state is unknown, and
     * an operator must intervene.
     */
    HELD
  }

  /**
   * If this attempt succeeded after another device had failed, returns a copy whose reason reports
   * that failure. Otherwise returns this result.
   */
  public FencingResult after(@Nullable FencingResult earlier) {
    if (!succeeded() || earlier == null || earlier.device == null || earlier.byWatchdog()) {
      return this;
    }
    String failure =
        "fell back after the failure of device '" + earlier.device + "': " + earlier.reason;
    return earlier.outcome == Outcome.FAILED
        ? new FencingResult(Outcome.DONE_BY_FALLBACK, failure, device)
        : this;
  }

  /** Returns whether this result assumes that the target was reset by its own watchdog. */
  public boolean byWatchdog() {
    return WATCHDOG.equals(device);
  }

  /** Returns whether the watchdog wait was canceled because the target rejoined. */
  public boolean canceledByRejoin() {
    return outcome == Outcome.CANCELED;
  }

  /** Returns the reason for operators, which also states if success is only assumed. */
  public String detail() {
    if (!succeeded() || !byWatchdog()) {
      return reason;
    }
    return reason.isEmpty() ? WATCHDOG_ASSUMED : reason + "; " + WATCHDOG_ASSUMED;
  }

  public boolean succeeded() {
    return outcome == Outcome.DONE || fellBack();
  }

  public boolean fellBack() {
    return outcome == Outcome.DONE_BY_FALLBACK;
  }

  /** Returns the result of an unfencing that was not dispatched, because a new decision is due. */
  public static FencingResult withdrawn() {
    return new FencingResult(
        Outcome.HELD, "the cluster changed before the action was dispatched", null);
  }
}
