package io.rulemaker.controller;

import io.rulemaker.controller.status.NodeState;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.scheduler.config.WatchdogOptions;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A member's promise to fence itself (L-32). Enabling watchdog fencing in the configuration is not
 * sufficient: a node is assumed to be reset only if it has reported an armed watchdog.
 *
 * @param deviceMs the timeout that the member's watchdog device confirmed
 * @param lossDetectionMs the longest loss detection time that the member may still be using. If the
 *     configured timeout is reduced, the old value applies until the member acknowledges the
 *     change.
 */
public record WatchdogPromise(long deviceMs, long lossDetectionMs) {
  /** The private node attribute that holds the promise, as {@code deviceMs/lossDetectionMs}. */
  public static final String ATTRIBUTE = WatchdogOptions.PROMISE_ATTRIBUTE;

  private static final Pattern FORMAT = Pattern.compile("([0-9]{1,9})/([0-9]{1,9})");

  static Optional<WatchdogPromise> of(NodeState state) {
    // A client can overwrite the attribute, which only displays the committed promise.
    return Optional.ofNullable(state.attribute(ATTRIBUTE, /* forAgents= */ true))
        .filter(FORMAT.asMatchPredicate())
        .map(WatchdogPromise::parse);
  }

  /** Reverses {@link #value}, or throws {@link IllegalArgumentException}. */
  public static WatchdogPromise parse(String value) {
    Matcher parts = FORMAT.matcher(value);
    if (!parts.matches()) {
      throw new IllegalArgumentException("expected TIMEOUT/LOSS-DETECTION in ms");
    }
    return new WatchdogPromise(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2)));
  }

  /** Returns a copy whose loss detection time is at least the given value, in ms. */
  public WatchdogPromise extendedToLossDetection(long otherMs) {
    return new WatchdogPromise(deviceMs, Math.max(lossDetectionMs, otherMs));
  }

  /** Returns whether a wait that is derived from this promise is long enough for the other one. */
  public boolean covers(WatchdogPromise other) {
    return deviceMs >= other.deviceMs && lossDetectionMs >= other.lossDetectionMs;
  }

  /** Returns how long after the start of fencing the member is certain to have reset, in ms. */
  long waitMs(boolean witnessPair) {
    return new LossDetection(lossDetectionMs).watchdogWaitMs(deviceMs, witnessPair);
  }

  /** Returns the value of {@link #ATTRIBUTE}. */
  public String value() {
    return deviceMs + "/" + lossDetectionMs;
  }
}
