package io.rulemaker.fencing.watchdog;

import io.rulemaker.cib.value.FormatVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.Optional;

/**
 * Stores the {@link WatchdogState} in the runtime directory, as one line: boot ID, format version,
 * timeout, deadline, reset time and promise. The line has a fixed length and is overwritten in
 * place, which also works on a full file system.
 */
public final class WatchdogStateFile implements WatchdogState.Store {
  private static final FormatVersion FORMAT = new FormatVersion("watchdog state", 2);
  private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

  private final Path file;
  private final String bootId;
  private final Optional<WatchdogState> initial;

  /**
   * Reads the state that an earlier process left since the last boot.
   *
   * @throws IOException if the file cannot be read or is corrupt
   */
  public WatchdogStateFile(Path file) throws IOException {
    this(file, Files.readString(BOOT_ID).strip());
  }

  WatchdogStateFile(Path file, String bootId) throws IOException {
    this.file = file;
    this.bootId = bootId;
    this.initial = Files.exists(file) ? parse(Files.readString(file)) : Optional.empty();
  }

  private Optional<WatchdogState> parse(String line) throws IOException {
    String[] fields = line.strip().split("\\s+");
    if (!fields[0].equals(bootId)) {
      return Optional.empty();
    }
    try {
      if (fields[1].equals("1")) {
        return Optional.of(fromVersion1(Long.parseLong(fields[2]), Long.parseLong(fields[3])));
      }
      FORMAT.check(fields[1]);
      WatchdogTiming timing =
          new WatchdogTiming(Long.parseLong(fields[2]), Long.parseLong(fields[4]));
      return Optional.of(
          new WatchdogState(timing, Long.parseLong(fields[5]), Long.parseLong(fields[3])));
    } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
      throw new IOException("watchdog state '" + file + "' is corrupt; reboot this machine", e);
    }
  }

  /** Version 1 took every device to be exact. The feeder corrects that when it opens the device. */
  private static WatchdogState fromVersion1(long timeoutMs, long feedUntilMs) {
    long promisedMs = feedUntilMs == WatchdogState.NO_DEADLINE ? 0 : timeoutMs;
    return new WatchdogState(WatchdogTiming.exact(timeoutMs), promisedMs, feedUntilMs);
  }

  @Override
  public Optional<WatchdogState> load() {
    return initial;
  }

  @Override
  public void save(WatchdogState state) throws IOException {
    String line =
        String.format(
            Locale.ROOT,
            "%s %d %20d %20d %20d %20d\n",
            bootId,
            FORMAT.number(),
            state.timing().timeoutMs(),
            state.feedUntilMs(),
            state.timing().resetMs(),
            state.promisedMs());
    Files.write(
        file,
        line.getBytes(StandardCharsets.US_ASCII),
        StandardOpenOption.CREATE,
        StandardOpenOption.WRITE);
  }

  @Override
  public void clear() throws IOException {
    Files.deleteIfExists(file);
  }
}
