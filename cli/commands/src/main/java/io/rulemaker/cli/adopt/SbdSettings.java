package io.rulemaker.cli.adopt;

import io.rulemaker.agents.EnvironmentFile;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The environment file of the sbd daemon; see sbd(8).
 *
 * @param disks the shared disks; empty for diskless SBD
 * @param watchdog the path of the watchdog device
 * @param watchdogSeconds the watchdog timeout in diskless mode, as written in the file
 */
record SbdSettings(String disks, String watchdog, String watchdogSeconds) {

  /** Reads the file, or returns sbd's default settings if the file is null. */
  static SbdSettings read(Path file) {
    Map<String, String> values = new HashMap<>();
    if (file != null) {
      values.putAll(EnvironmentFile.parse(String.join("\n", PreviousClusterSettings.lines(file))));
      values.replaceAll((name, value) -> value.replaceFirst("#.*", "").strip());
      values.values().removeIf(String::isEmpty);
    }
    return new SbdSettings(
        values.getOrDefault("SBD_DEVICE", ""),
        values.getOrDefault("SBD_WATCHDOG_DEV", "/dev/watchdog"),
        values.getOrDefault("SBD_WATCHDOG_TIMEOUT", "5"));
  }
}
