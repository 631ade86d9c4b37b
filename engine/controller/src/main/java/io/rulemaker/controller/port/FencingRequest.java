package io.rulemaker.controller.port;

import io.rulemaker.cib.value.Require;
import java.util.List;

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
 */
public record FencingRequest(
    String target,
    String action,
    long timeoutMs,
    long delayMs,
    long watchdogMs,
    List<String> devices) {
  public FencingRequest {
    Require.name(target, "target");
    Require.name(action, "action");
    devices = devices == null ? List.of() : List.copyOf(devices);
  }

  /** Creates a request for all devices. */
  public FencingRequest(
      String target, String action, long timeoutMs, long delayMs, long watchdogMs) {
    this(target, action, timeoutMs, delayMs, watchdogMs, List.of());
  }

  public FencingRequest limitedTo(List<String> remaining) {
    return new FencingRequest(target, action, timeoutMs, delayMs, watchdogMs, remaining);
  }

  public FencingRequest withWatchdogWait(long waitMs) {
    return new FencingRequest(target, action, timeoutMs, delayMs, waitMs, devices);
  }

  public boolean unfences() {
    return action.equals("on");
  }
}
