package io.rulemaker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.common.command.ExitCodes;
import java.io.File;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Runs a command in its own process, whose standard output cannot be written. */
@EnabledOnOs(OS.LINUX)
@Tag("system")
class StandardOutputTest {
  private final ProcessBuilder version =
      new ProcessBuilder(
          Path.of(System.getProperty("java.home"), "bin", "java").toString(),
          "-cp",
          System.getProperty("java.class.path"),
          Main.class.getName(),
          "--version");

  @Test
  void fullDiskIsAnError() throws Exception {
    Process process = version.redirectOutput(new File("/dev/full")).start();

    String error = new String(process.getErrorStream().readAllBytes(), UTF_8);

    assertEquals(ExitCodes.CANNOT_WRITE, process.waitFor());
    assertTrue(error.contains("Cannot write to standard output"), error);
  }

  @Test
  void readerMayStopEarly() throws Exception {
    Process process = version.start();

    process.getInputStream().close();

    assertEquals(ExitCodes.OK, process.waitFor());
  }
}
