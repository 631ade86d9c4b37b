package io.rulemaker.engine.port;

import java.util.List;

/**
 * The result of a fencing.
 *
 * @param outcome what is certain about the target now
 * @param reason for people, one line; empty for none
 * @param device the device that did it, or that was tried last; null if there was none
 * @param remaining after a failure: the devices that another node has to run. For {@code off} and
 *     {@code reboot} these are devices whose action runs only on the target
 */
public record FencingResult(Outcome outcome, String reason, String device, List<String> remaining) {
  /** The device that stands for the target's own watchdog (L-32). */
  public static final String WATCHDOG = "watchdog";

  public FencingResult {
    Require.present(outcome, "outcome");
    reason = reason == null ? "" : reason;
    remaining = remaining == null ? List.of() : List.copyOf(remaining);
  }

  /** Creates a result that leaves nothing to other nodes. */
  public FencingResult(Outcome outcome, String reason, String device) {
    this(outcome, reason, device, List.of());
  }

  /** What is certain about the target. */
  public enum Outcome {
    /** The action was carried out: a target of {@code off} or {@code reboot} runs nothing now. */
    DONE,
    /** A device failed: nothing is certain. */
    FAILED,
    /** No device can fence the target: nothing is certain, and trying again will not help. */
    NO_DEVICE,
    /** It was not tried, as it would not help: nothing is certain, and the operator has to act. */
    HELD
  }

  /** Whether this relies on the target's watchdog, which needs that no leader counts on it. */
  public boolean byWatchdog() {
    return WATCHDOG.equals(device);
  }

  /** Whether the action was carried out. */
  public boolean succeeded() {
    return outcome == Outcome.DONE;
  }
}
