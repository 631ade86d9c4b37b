package io.rulemaker.fencing.sbd;

import io.rulemaker.fencing.watchdog.LinuxWatchdog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The sbd daemon on this host, as found in {@code /proc}.
 *
 * @param process the main process, which feeds the watchdog
 * @param watchdog the watchdog device that it has open; null if it has none
 * @param slots the number of the slot that it watches on each disk, by disk UUID
 */
public record SbdDaemon(ProcessHandle process, Path watchdog, Map<String, Integer> slots) {
  private static final Path PROC = Path.of("/proc");
  private static final String MAIN_TITLE = "sbd: inquisitor";
  private static final Pattern WATCHER_TITLE =
      Pattern.compile("sbd: watcher: .* - slot: (\\d{1,3}) - uuid: ([0-9a-f-]{36})");

  /** Returns the running daemon; empty if there is none. */
  public static Optional<SbdDaemon> find() {
    return ProcessHandle.allProcesses()
        .filter(process -> title(process).equals(MAIN_TITLE))
        .findFirst()
        .map(process -> new SbdDaemon(process, watchdog(process), slots(process)));
  }

  /** Returns whether the daemon process is still running. */
  public boolean isRunning() {
    // The title check excludes zombies, which have no title.
    return process.isAlive() && title(process).equals(MAIN_TITLE);
  }

  /** Returns whether the daemon has the given watchdog device open. */
  public boolean usesWatchdog(Path device) {
    return watchdog != null && LinuxWatchdog.isSameDevice(watchdog, device);
  }

  private static Map<String, Integer> slots(ProcessHandle main) {
    Map<String, Integer> slots = new HashMap<>();
    for (ProcessHandle child : main.children().toList()) {
      Matcher watcher = WATCHER_TITLE.matcher(title(child));
      if (watcher.matches()) {
        slots.put(watcher.group(2), Integer.valueOf(watcher.group(1)));
      }
    }
    return slots;
  }

  private static Path watchdog(ProcessHandle main) {
    return LinuxWatchdog.openFiles(main).stream()
        .filter(file -> file.toString().matches("/dev/watchdog\\d*"))
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns the process title, or an empty string unless this is an sbd process owned by root. The
   * owner is checked because any user can fake a title.
   */
  private static String title(ProcessHandle process) {
    Path directory = PROC.resolve(Long.toString(process.pid()));
    try {
      // Check the name first, because reading the command line of another process can block.
      byte[] name = Files.readAllBytes(directory.resolve("comm"));
      if (!new String(name, StandardCharsets.UTF_8).strip().equals("sbd")
          || !Files.getAttribute(directory, "unix:uid").equals(0)) {
        return "";
      }
      byte[] title = Files.readAllBytes(directory.resolve("cmdline"));
      return new String(title, StandardCharsets.UTF_8).split("\0", 2)[0].strip();
    } catch (IOException e) {
      return ""; // The process has exited.
    }
  }
}
