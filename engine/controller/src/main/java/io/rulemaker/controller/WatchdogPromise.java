package io.rulemaker.controller;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.scheduler.config.WatchdogOptions;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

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

  /** The attribute of the CIB root that holds the committed promises, as {@code node=promise}. */
  private static final String COMMITTED = "watchdog-promises";

  /** Reads the promises from the root of a stored CIB, by node name; ignores invalid entries. */
  public static Map<String, WatchdogPromise> readAll(Element cib) {
    Map<String, WatchdogPromise> promises = new TreeMap<>();
    for (String entry : cib.get(COMMITTED, "").split(" ")) {
      int equals = entry.lastIndexOf('=');
      if (equals > 0) {
        parse(entry.substring(equals + 1))
            .ifPresent(promise -> promises.put(entry.substring(0, equals), promise));
      }
    }
    return promises;
  }

  /** Replaces the promises in the root of a CIB that is about to be stored. */
  public static void writeAll(Element cib, Map<String, WatchdogPromise> promises) {
    String entries =
        promises.entrySet().stream()
            .map(entry -> entry.getKey() + "=" + entry.getValue().value())
            .sorted()
            .collect(Collectors.joining(" "));
    cib.set(COMMITTED, entries.isEmpty() ? null : entries);
  }

  static Optional<WatchdogPromise> of(NodeState state) {
    return parse(state.attribute(ATTRIBUTE, /* forAgents= */ true));
  }

  private static Optional<WatchdogPromise> parse(@Nullable String value) {
    if (value == null || !value.matches("[0-9]{1,9}/[0-9]{1,9}")) {
      return Optional.empty();
    }
    String[] parts = value.split("/");
    return Optional.of(new WatchdogPromise(Long.parseLong(parts[0]), Long.parseLong(parts[1])));
  }

  /** Returns a copy whose loss detection time is at least the given value, in ms. */
  public WatchdogPromise extendedToLossDetection(long otherMs) {
    return new WatchdogPromise(deviceMs, Math.max(lossDetectionMs, otherMs));
  }

  /** Returns the promise with the longer of each timeout, which is safe in place of either. */
  public WatchdogPromise extendedTo(WatchdogPromise other) {
    return new WatchdogPromise(
        Math.max(deviceMs, other.deviceMs), Math.max(lossDetectionMs, other.lossDetectionMs));
  }

  /** Returns whether a wait that is derived from this promise is long enough for the other one. */
  public boolean covers(WatchdogPromise other) {
    return equals(extendedTo(other));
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
