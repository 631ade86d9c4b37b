package io.rulemaker.fencing.watchdog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rulemaker.cib.value.UnsupportedFormatException;
import io.rulemaker.fixtures.GoldenFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the watchdog state against a golden file. */
class WatchdogStateFileTest {
  @TempDir Path directory;

  @Test
  void readsAndWritesGoldenFile() throws IOException {
    Path file = directory.resolve("state");
    WatchdogState state = new WatchdogState(new WatchdogTiming(5_000, 10_000), 12_000, 123_456);
    new WatchdogStateFile(file, "boot").save(state);
    new GoldenFile("watchdog-state").assertMatches(Files.readAllBytes(file));
    assertEquals(Optional.of(state), new WatchdogStateFile(file, "boot").load());
  }

  @Test
  void readsVersion1() throws IOException {
    assertEquals(
        Optional.of(new WatchdogState(WatchdogTiming.exact(5_000), 5_000, 123_456)),
        new WatchdogStateFile(new GoldenFile("watchdog-state-version-1").path(), "boot").load());
  }

  @Test
  void rejectsUnknownVersionUntilReboot() throws IOException {
    Path file = Files.writeString(directory.resolve("state"), "boot 3 5000 123456\n");
    assertThrows(UnsupportedFormatException.class, () -> new WatchdogStateFile(file, "boot"));
    assertEquals(Optional.empty(), new WatchdogStateFile(file, "next-boot").load());
  }
}
