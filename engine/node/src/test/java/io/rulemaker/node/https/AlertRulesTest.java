package io.rulemaker.node.https;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the tests of the shipped alert rules, and requires one for each rule. */
@Tag("system")
@Timeout(120)
class AlertRulesTest {
  private static final Path MONITORING = Path.of("../../docs/monitoring");
  private static final Path TESTS = MONITORING.resolve("alerts-test.yml");
  private static final Path PROGRAM = Path.of("/usr/bin/promtool");

  @Test
  void rulesPassTheirTests() throws IOException, InterruptedException {
    assumeTrue(Files.isExecutable(PROGRAM), "promtool is not installed");
    Process promtool =
        new ProcessBuilder(PROGRAM.toString(), "test", "rules", TESTS.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, promtool.waitFor(), output);
  }

  @Test
  void everyAlertIsTestedBothFiringAndSilent() throws IOException {
    Set<String> shipped =
        new TreeSet<>(read(MONITORING.resolve("alerts.yml")).findValuesAsText("alert"));
    Set<String> firing = new TreeSet<>();
    Set<String> silent = new TreeSet<>();
    for (JsonNode test : read(TESTS).findParents("exp_alerts")) {
      (test.get("exp_alerts").isEmpty() ? silent : firing).add(test.get("alertname").asText());
    }
    assertFalse(shipped.isEmpty());
    assertEquals(shipped, firing, "alerts that a test expects to fire");
    assertEquals(shipped, silent, "alerts that a test expects to be silent");
  }

  private static JsonNode read(Path file) throws IOException {
    return new YAMLMapper().readTree(file.toFile());
  }
}
