package io.rulemaker.agents.process;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rulemaker.cib.value.UnsupportedFormatException;
import io.rulemaker.fixtures.GoldenFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the PID file of an agent against a golden file. This process stands in for the agent. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "reads /proc")
@Tag("system")
class RunningAgentsTest {
  private static final long PID = ProcessHandle.current().pid();

  @TempDir Path directory;

  @Test
  void writesGoldenFileAndRejectsUnknownVersion() throws IOException {
    new RunningAgents(directory).add(PID, "db", 60_000);
    Path file = directory.resolve(Long.toString(PID));
    String line = Files.readString(file);
    new GoldenFile("agent-pid")
        .assertMatches(line.replaceFirst("^\\d+ (\\d+) -?\\d+ ", "START $1 DEADLINE "));

    Files.writeString(file, line.replace(" 1 ", " 2 "));
    assertThrows(UnsupportedFormatException.class, () -> new RunningAgents(directory));
  }
}
