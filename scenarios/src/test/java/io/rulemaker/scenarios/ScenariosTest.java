package io.rulemaker.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.scenarios.replay.Replay;
import io.rulemaker.scenarios.replay.ReplayListener;
import io.rulemaker.scenarios.replay.ReplayPrinter;
import io.rulemaker.scenarios.replay.ReplayResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Replays every scenario in this module's directory as a separate test. */
class ScenariosTest {
  private static final Path HERE = Path.of("").toAbsolutePath();

  private static List<Path> files() throws IOException {
    try (Stream<Path> files = Files.walk(HERE)) {
      return files
          .filter(file -> file.toString().endsWith(".yaml"))
          .filter(file -> !HERE.relativize(file).startsWith("target"))
          .filter(file -> !HERE.relativize(file).startsWith("src"))
          .sorted()
          .toList();
    }
  }

  @TestFactory
  Stream<DynamicTest> replaysEveryScenario() throws IOException {
    return files().stream()
        .map(file -> DynamicTest.dynamicTest(HERE.relativize(file).toString(), () -> replay(file)));
  }

  private static void replay(Path file) throws Exception {
    ReplayResult result = Replay.run(ScenarioReader.read(file), new ReplayListener() {});
    assertTrue(result.checks() > 0, "the scenario has no expectations");
    assertEquals("", String.join("\n", failures(result)));
  }

  private static List<String> failures(ReplayResult result) {
    return result.passed() ? List.of() : ReplayPrinter.verdict(result);
  }

  @Test
  void findsScenariosInAllExampleDirectories() throws IOException {
    List<String> directories =
        files().stream()
            .map(file -> HERE.relativize(file).getName(0).toString())
            .distinct()
            .toList();
    assertTrue(
        directories.containsAll(
            List.of(
                "apache-vip", "web-samba", "tomcat", "mariadb-drbd", "webip-nginx", "patterns")),
        directories.toString());
  }
}
