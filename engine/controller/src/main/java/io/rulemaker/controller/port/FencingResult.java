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
 * @param unanswered whether a call of a device was abandoned, so that it may still take effect
 */
public record FencingResult(
    Outcome outcome,
    String reason,
    @Nullable String device,
    List<String> remaining,
    boolean unanswered) {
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

  /** Creates a result for which every device has answered. */
  public FencingResult(
      Outcome outcome, String reason, @Nullable String device, List<String> remaining) {
    this(outcome, reason, device, remaining, false);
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
    /** The fencing became obsolete while the fencer was waiting. The target was not fenced. */
    CANCELED,
    /** No device can fence the target. Its state is unknown. */
    NO_DEVICE,
    /** An unfencing was not dispatched, because it is unsafe or outdated. */
    HELD
  }

  /** Returns a copy that also records whether a call of a device was abandoned. */
  public FencingResult orUnanswered(boolean abandoned) {
    return new FencingResult(outcome, reason, device, remaining, unanswered || abandoned);
  }

  /**
   * Returns the result of this attempt and an earlier one. After the failure of another device, the
   * reason of a success reports that failure.
   */
  public FencingResult after(@Nullable FencingResult earlier) {
    if (earlier == null) {
      return this;
    }
    if (wasCanceledEarly() && earlier.device != null) {
      return new FencingResult(outcome, earlier.reason + "; " + reason, earlier.device)
          .orUnanswered(earlier.unanswered);
    }
    if (!succeeded()
        || earlier.outcome != Outcome.FAILED
        || earlier.device == null
        || earlier.byWatchdog()) {
      return orUnanswered(earlier.unanswered);
    }
    String failure =
        "fell back after the failure of device '" + earlier.device + "': " + earlier.reason;
    return new FencingResult(Outcome.DONE_BY_FALLBACK, failure, device)
        .orUnanswered(unanswered || earlier.unanswered);
  }

  /** Returns whether this result assumes that the target was reset by its own watchdog. */
  public boolean byWatchdog() {
    return WATCHDOG.equals(device);
  }

  /** Returns whether the fencing became obsolete while the fencer was waiting. */
  public boolean wasCanceled() {
    return outcome == Outcome.CANCELED;
  }

  /** Returns whether the fencing became obsolete before any device or watchdog was used. */
  public boolean wasCanceledEarly() {
    return wasCanceled() && device == null;
  }

  /** Returns whether a device may have acted, although the fencing has not succeeded. */
  public boolean mayHaveActed() {
    return outcome == Outcome.FAILED || (wasCanceled() && !wasCanceledEarly());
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
