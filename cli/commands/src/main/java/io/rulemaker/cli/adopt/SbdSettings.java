package io.rulemaker.cli.adopt;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The environment file of the sbd daemon; see sbd(8).
 *
 * @param disks the shared disks; empty for diskless SBD
 * @param watchdog the path of the watchdog device
 * @param watchdogSeconds the watchdog timeout in diskless mode, as written in the file
 */
record SbdSettings(String disks, String watchdog, String watchdogSeconds) {
  private static final Pattern ASSIGNMENT = Pattern.compile("\\s*(SBD_\\w+)=[\"']?([^\"'#]*).*");

  /** Reads the file, or returns sbd's default settings if the file is null. */
  static SbdSettings read(Path file) {
    Map<String, String> values = new HashMap<>();
    if (file != null) {
      for (String line : PreviousClusterSettings.lines(file)) {
        Matcher assignment = ASSIGNMENT.matcher(line);
        if (assignment.matches() && !assignment.group(2).isBlank()) {
          values.put(assignment.group(1), assignment.group(2).strip());
        }
      }
    }
    return new SbdSettings(
        values.getOrDefault("SBD_DEVICE", ""),
        values.getOrDefault("SBD_WATCHDOG_DEV", "/dev/watchdog"),
        values.getOrDefault("SBD_WATCHDOG_TIMEOUT", "5"));
  }
}
