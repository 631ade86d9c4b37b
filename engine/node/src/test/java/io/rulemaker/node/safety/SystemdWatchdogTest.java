package io.rulemaker.node.safety;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Test;

/** Tests the interpretation of {@code systemctl show}. */
class SystemdWatchdogTest {
  @Test
  void usesFirstDeviceByDefault() throws IOException {
    assertEquals(
        Optional.of(Path.of("/dev/watchdog")), device("RuntimeWatchdogUSec=30s\nWatchdogDevice="));
  }

  @Test
  void usesConfiguredDevice() throws IOException {
    assertEquals(
        Optional.of(Path.of("/dev/watchdog1")),
        device("RuntimeWatchdogUSec=infinity\nWatchdogDevice=/dev/watchdog1"));
  }

  @Test
  void usesNoDeviceIfItIsOff() throws IOException {
    assertEquals(Optional.empty(), device("RuntimeWatchdogUSec=0\nWatchdogDevice=/dev/watchdog1"));
  }

  @Test
  void failsIfSystemdDoesNotAnswer() {
    assertThrows(IOException.class, () -> device(""));
  }

  private static Optional<Path> device(String output) throws IOException {
    Properties settings = new Properties();
    settings.load(new StringReader(output));
    return SystemdWatchdog.device(settings);
  }
}
