package io.rulemaker.harness.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.scenarios.explore.Explorer;
import io.rulemaker.scenarios.explore.Fault;
import io.rulemaker.scenarios.explore.Finding;
import io.rulemaker.scenarios.explore.StartingPoint;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Injects random faults into the cluster of each library policy, which has a group, a clone and a
 * fence device. {@code -Drulemaker.library.runs=N} changes the number of runs for each policy.
 */
@Tag("long")
class LibraryExplorationTest {
  private static final int RUNS = Integer.getInteger("rulemaker.library.runs", 500);
  private static final Explorer.Options OPTIONS =
      new Explorer.Options(1, EnumSet.allOf(Fault.class), 10, null);

  @ParameterizedTest
  @MethodSource("io.rulemaker.harness.policy.LibraryTest#policies")
  void libraryPolicyViolatesNoInvariant(Path directory, @TempDir Path temporary) throws Exception {
    String scenario = Files.readString(directory.resolve("replay/scenario.yaml"));
    Path withoutSteps =
        Files.writeString(
            temporary.resolve("cluster.yaml"),
            scenario.substring(0, scenario.indexOf("\nsteps:")) + "\nsteps: [{wait: 1s}]\n");
    UserPolicies policy =
        UserPolicies.compile(PolicySource.read(List.of(directory.resolve("policy.drl"))));

    Explorer.Result result =
        new Explorer(
                StartingPoint.ofScenario(withoutSteps, null),
                PolicySet.builtIn().with(policy),
                OPTIONS,
                (runs, findings) -> runs < RUNS && findings == 0)
            .search();

    assertEquals(
        "", result.findings().stream().map(Finding::toString).collect(Collectors.joining()));
    assertEquals(RUNS, result.runs());
  }
}
