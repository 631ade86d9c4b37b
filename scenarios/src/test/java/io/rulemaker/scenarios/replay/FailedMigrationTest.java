package io.rulemaker.scenarios.replay;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.scenarios.ScenarioReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the cause and the advice that are reported for a failed live migration. */
class FailedMigrationTest {
  private static final String SCENARIO =
      """
      title: t
      cluster: |
        node n1
        node n2
        primitive power stonith:fence_ipmilan
        primitive guest Dummy meta allow-migrate=true %s
        location home guest 100: %s
      steps:
        - operation-%s: {resource: guest, operation: %s}
        - move: {resource: guest, to: %s}
      """;

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "n1, n2, fails, migrate_to, n1, ''",
    "n2, n1, hangs, migrate_to, n2, ''",
    "n1, n2, fails, migrate_from, n2, ''",
    "n2, n1, hangs, migrate_from, n1, ''",
    "n1, n2, fails, migrate_to, n1, migration-threshold=1",
    "n1, n2, fails, migrate_to, n1, multiple-active=block",
    "n1, n2, fails, migrate_to, n1, multiple-active=stop_only"
  })
  void namesTheNodeOnWhichTheMigrationFailed(
      String source, String target, String fault, String task, String node, String meta)
      throws Exception {
    Path file = directory.resolve("scenario.yaml");
    Files.writeString(file, SCENARIO.formatted(meta, source, fault, task, target));
    List<String> lines = new ArrayList<>();
    Replay.run(ScenarioReader.read(file), new ReplayPrinter(lines::add));

    String output = String.join("\n", lines);
    assertTrue(output.contains("failed on %s; its %s failed".formatted(node, task)), output);
    assertFalse(output.contains("failed on " + (node.equals(source) ? target : source)), output);
    assertTrue(output.contains("'rulemaker node output guest' on " + node), output);
    assertFalse(output.contains("systemctl"), output);
  }
}
