package io.rulemaker.controller.port;

import io.rulemaker.cib.value.Require;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request to fence or unfence a node (L-18).
 *
 * @param action {@code off}, {@code reboot} or {@code on}
 * @param timeoutMs the timeout of each device action, in ms, unless the device configures its own
 * @param delayMs the initial delay in ms; -1 also disables the delays of the devices (L-30)
 * @param watchdogMs the time after which the target is guaranteed to have been reset by its own
 *     watchdog, in ms; 0 if the watchdog cannot be relied on (L-32)
 * @param devices for {@code on}, the devices that a previous fencer could not run; empty to run all
 *     devices
 * @param precedence the head start of a target that may be fencing this node; null if it has none
 */
public record FencingRequest(
    String target,
    String action,
    long timeoutMs,
    long delayMs,
    long watchdogMs,
    List<String> devices,
    @Nullable Precedence precedence) {
  /**
   * Makes a fencer wait until the target's own fence device has had the time to act.
   *
   * @param turns how many fencings to wait for
   * @param marginMs how much later than this node the target may begin, in ms
   * @param testedMs the duration of the slowest fencing test, in ms; 0 if there was none
   */
  public record Precedence(int turns, long marginMs, long testedMs) {
    /**
     * Returns the wait in ms, given the timeout of the target's devices, which may act after it.
     */
    public long waitMs(long timeoutMs) {
      long longestMs = timeoutMs * 3 / 2;
      return turns * (marginMs + (testedMs > 0 ? Math.min(longestMs, 2 * testedMs) : longestMs));
    }
  }

  /** The longest interval between the attempts to fence a node, in ms. */
  public static final long MAX_RETRY_MS = 60_000;

  public FencingRequest {
    Require.name(target, "target");
    Require.name(action, "action");
    devices = devices == null ? List.of() : List.copyOf(devices);
  }

  /** Creates a request for all devices. */
  public FencingRequest(
      String target, String action, long timeoutMs, long delayMs, long watchdogMs) {
    this(target, action, timeoutMs, delayMs, watchdogMs, List.of(), null);
  }

  public FencingRequest limitedTo(List<String> remaining) {
    return new FencingRequest(
        target, action, timeoutMs, delayMs, watchdogMs, remaining, precedence);
  }

  public FencingRequest withWatchdogWait(long waitMs) {
    return new FencingRequest(target, action, timeoutMs, delayMs, waitMs, devices, precedence);
  }

  public FencingRequest withTimeout(long ms) {
    return new FencingRequest(target, action, ms, delayMs, watchdogMs, devices, precedence);
  }

  public FencingRequest withPrecedence(@Nullable Precedence other) {
    return new FencingRequest(target, action, timeoutMs, delayMs, watchdogMs, devices, other);
  }

  /** Returns a request for a target that cannot fence first. */
  public FencingRequest withoutDelays() {
    return new FencingRequest(target, action, timeoutMs, -1, watchdogMs, devices, null);
  }

  public boolean unfences() {
    return action.equals("on");
  }
}
