package io.rulemaker.harness.corpus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.analysis.simulate.Simulation;
import io.rulemaker.analysis.simulate.SimulationPrinter;
import io.rulemaker.analysis.simulate.SimulationRequest;
import io.rulemaker.cib.CibReader;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Regression tests with small clusters that were once scheduled incorrectly. Each {@code NAME.xml}
 * in {@code src/test/resources/decisions} is a test; {@code NAME.expected} is the expected output
 * of {@code simulate -S}.
 */
class RegressionDecisionsTest {
  private static final Path DIRECTORY = Path.of("src/test/resources/decisions");
  private static final Scheduler SCHEDULER = new Scheduler(PolicySet.builtIn());

  @TestFactory
  List<DynamicTest> producesExpectedDecisionForEveryCluster() throws IOException {
    try (Stream<Path> files = Files.list(DIRECTORY)) {
      return files
          .filter(file -> file.toString().endsWith(".xml"))
          .sorted()
          .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), () -> decide(file)))
          .toList();
    }
  }

  private static void decide(Path file) throws Exception {
    StringBuilder text = new StringBuilder();
    SimulationRequest request = new SimulationRequest(SimulationRequest.Stage.SIMULATE, null);
    SimulationPrinter.Options options =
        new SimulationPrinter.Options(
            /* quiet= */ false, /* scores= */ false, /* utilization= */ false, Set.of());
    new Simulation(
            SCHEDULER,
            request,
            new SimulationPrinter(
                line -> text.append(line).append('\n'),
                problem -> text.append(problem).append('\n'),
                options),
            0)
        .run(CibReader.read(file));
    assertEquals(
        Files.readString(Path.of(file.toString().replaceFirst("xml$", "expected"))),
        text.toString());
  }
}
