package io.rulemaker.node.safety;

import io.rulemaker.fencing.watchdog.LinuxWatchdog;
import io.rulemaker.node.host.Virtualization;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds what makes watchdog fencing unsafe on this host although its device can be armed. Each
 * finding includes its remedy. The methods run programs, so they may block for seconds.
 */
public final class WatchdogRisks {
  private WatchdogRisks() {}

  /** Returns all risks, without opening the device. */
  static List<String> of(LinuxWatchdog device) {
    List<String> risks = new ArrayList<>();
    virtualMachine().ifPresent(risks::add);
    systemdConflict(device).ifPresent(risks::add);
    if (device.hasNowayout()) {
      risks.add(
          "%s cannot be disarmed, so stopping the service resets the host; load its driver with nowayout=0"
              .formatted(device));
    }
    if (device.isExposed()) {
      risks.add(
          "%s is not on devtmpfs, so another program could open it and prevent a reset; in a container, mount the host's /dev"
              .formatted(device));
    }
    return risks;
  }

  /** Returns the risk of a host that is, or may be, a virtual machine. */
  public static Optional<String> virtualMachine() {
    try {
      return Virtualization.detect()
          .map(
              hypervisor ->
                  "it is a virtual machine (%s), whose watchdog stops while it is paused, which causes split brain; use %s instead"
                      .formatted(hypervisor.title(), hypervisor.fenceAgent()));
    } catch (IOException e) {
      return Optional.of(
          "it is unknown whether it is a virtual machine (%s); install systemd-detect-virt"
              .formatted(e.getMessage()));
    }
  }

  /** Returns the conflict if systemd competes, or may compete, for the device. */
  static Optional<String> systemdConflict(LinuxWatchdog device) {
    try {
      return SystemdWatchdog.device()
          .filter(device::hasPath)
          .map(
              path ->
                  "systemd is configured to use %s; set RuntimeWatchdogSec=off in systemd-system.conf and run 'systemctl daemon-reexec', or name another device as 'watchdog' in node.yaml"
                      .formatted(device));
    } catch (IOException e) {
      return Optional.of(
          "it is unknown whether systemd uses %s (%s); check 'systemctl show'"
              .formatted(device, e.getMessage()));
    }
  }
}
