package io.rulemaker.engine.port;

import java.util.List;

/**
 * A request to fence or unfence a node (L-18).
 *
 * @param target name of the node
 * @param action {@code off}, {@code reboot} or {@code on}
 * @param timeoutMs for the whole request, in ms, delays not counted
 * @param delayMs to wait first, in ms; -1 switches off the delays of the devices too (L-30)
 * @param watchdogMs after which time the target is sure to have been reset by its own watchdog, in
 *     ms; 0 if that cannot be relied on (L-32)
 * @param devices for {@code on}: the devices that remain after another node did its part; empty for
 *     all devices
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

  /** Returns this request, limited to some devices. */
  public FencingRequest limitedTo(List<String> remaining) {
    return new FencingRequest(target, action, timeoutMs, delayMs, watchdogMs, remaining);
  }

  /** Whether it lets a node in again, and does not take it down. */
  public boolean unfences() {
    return action.equals("on");
  }
}
