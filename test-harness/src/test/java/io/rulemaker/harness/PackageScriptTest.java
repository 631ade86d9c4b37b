package io.rulemaker.harness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests which Java runtimes {@code ./package} accepts. The JDK has no jlink, so nothing is built.
 */
class PackageScriptTest {
  @TempDir Path jdk;

  private String run(int monthsOld, String option) throws Exception {
    Path java = Files.createDirectories(jdk.resolve("bin")).resolve("java");
    LocalDate released = LocalDate.now(ZoneOffset.UTC).minusMonths(monthsOld);
    Files.writeString(
        java, "#!/bin/sh\necho 'openjdk version \"17.0.1\" " + released + " LTS' >&2\n");
    assertTrue(java.toFile().setExecutable(true));
    ProcessBuilder builder = new ProcessBuilder("../package", option).redirectErrorStream(true);
    builder.environment().put("JAVA_HOME", jdk.toString());
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(69, process.waitFor(), output);
    return output;
  }

  @Test
  void refusesOutdatedRuntimeUnlessForced() throws Exception {
    String refusal = run(7, "--deb");
    assertTrue(refusal.contains("apt-get install openjdk-17-jdk-headless"), refusal);
    assertFalse(refusal.contains("is missing"), refusal);

    String forced = run(7, "--force");
    assertTrue(forced.contains("warning: Java 17.0.1") && forced.contains("is missing"), forced);
  }

  @Test
  void acceptsCurrentRuntime() throws Exception {
    String output = run(5, "--deb");
    assertTrue(output.startsWith("package: [") && output.contains("is missing"), output);
  }
}
