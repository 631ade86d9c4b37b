package io.rulemaker.node.safety;

import io.rulemaker.fencing.watchdog.LinuxWatchdog;
import io.rulemaker.node.host.HostCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/**
 * Finds the device that systemd uses for {@code RuntimeWatchdogSec}. If the driver was loaded after
 * the boot, systemd may not have it open yet, but keeps trying.
 */
final class SystemdWatchdog {
  private SystemdWatchdog() {}

  /**
   * Returns the device; empty if systemd uses none, or does not run.
   *
   * @throws IOException if systemd does not report its settings
   */
  static Optional<Path> device() throws IOException {
    if (!Files.isDirectory(Path.of("/run/systemd/system"))) {
      return Optional.empty();
    }
    Properties settings = new Properties();
    settings.load(
        HostCommand.await("systemctl", "show", "--property=RuntimeWatchdogUSec,WatchdogDevice")
            .inputReader());
    return device(settings);
  }

  static Optional<Path> device(Properties settings) throws IOException {
    String timeout = settings.getProperty("RuntimeWatchdogUSec");
    if (timeout == null) {
      throw new IOException("'systemctl show' does not report RuntimeWatchdogUSec");
    }
    String device = settings.getProperty("WatchdogDevice", "");
    return timeout.equals("0")
        ? Optional.empty()
        : Optional.of(device.isEmpty() ? LinuxWatchdog.DEFAULT_PATH : Path.of(device));
  }
}
