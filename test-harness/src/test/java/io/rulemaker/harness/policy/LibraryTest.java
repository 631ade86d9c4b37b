package io.rulemaker.harness.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.scenarios.ScenarioReader;
import io.rulemaker.scenarios.policy.PolicyTestFile;
import io.rulemaker.scenarios.replay.Replay;
import io.rulemaker.scenarios.replay.ReplayListener;
import io.rulemaker.scenarios.replay.ReplayPrinter;
import io.rulemaker.scenarios.replay.ReplayResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Verifies that every policy in the documentation library compiles unchanged and passes its tests
 * and scenario.
 */
@Tag("system")
class LibraryTest {
  private static final Path LIBRARY = Path.of("../docs/library");

  static Stream<Path> policies() throws IOException {
    try (Stream<Path> entries = Files.list(LIBRARY)) {
      return entries.filter(Files::isDirectory).sorted().toList().stream();
    }
  }

  @ParameterizedTest
  @MethodSource("policies")
  void libraryPolicyPassesItsTestsAndScenario(Path directory) throws Exception {
    UserPolicies user = UserPolicies.compile(PolicySource.read(List.of(directory)));
    assertEquals(List.of(), user.warnings());
    for (PolicyTestFile.Outcome outcome :
        new PolicyTestFile(directory.resolve("tests.yaml")).run(PolicySet.builtIn().with(user))) {
      assertEquals(List.of(), outcome.failures(), outcome.name());
    }
    ReplayResult result =
        Replay.run(
            ScenarioReader.read(directory.resolve("replay/scenario.yaml")),
            new ReplayListener() {});
    assertTrue(result.checks() > 0);
    assertEquals(List.of(), result.disabledPolicies());
    assertEquals(List.of(), result.passed() ? List.of() : ReplayPrinter.verdict(result));
  }

  @Test
  void allLibraryAndExamplePoliciesWorkTogether() throws Exception {
    List<PolicySource> sources = new ArrayList<>();
    for (String root : List.of("../docs/library", "../docs/examples", "../scenarios/policies")) {
      try (Stream<Path> files = Files.walk(Path.of(root))) {
        for (Path file : files.filter(each -> each.toString().endsWith(".drl")).sorted().toList()) {
          sources.add(new PolicySource(file.toString(), Files.readString(file)));
        }
      }
    }
    assertTrue(sources.size() > policies().count());
    PolicySet together = PolicySet.of(sources);
    for (Path directory : policies().toList()) {
      PolicyTestFile tests = new PolicyTestFile(directory.resolve("tests.yaml"));
      for (PolicyTestFile.Outcome outcome : tests.run(together)) {
        // The other files may draw conclusions that a case forbids.
        List<String> failures =
            outcome.failures().stream().filter(each -> !each.startsWith("expected no ")).toList();
        assertEquals(List.of(), failures, directory + ": " + outcome.name());
      }
    }
  }

  @ParameterizedTest
  @MethodSource("policies")
  void libraryPolicyIsLinkedFromPolicyGuide(Path directory) throws IOException {
    String link = "(../library/%1$s/%1$s.drl)".formatted(directory.getFileName());
    assertTrue(Files.readString(Path.of("../docs/reference/policies.md")).contains(link), link);
  }
}
