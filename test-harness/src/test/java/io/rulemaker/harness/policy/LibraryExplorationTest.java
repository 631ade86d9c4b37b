package io.rulemaker.harness.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Injects random faults into the cluster of each library policy, which has a group, a clone and a
 * fence device. {@code -Drulemaker.library.runs=N} changes the number of runs for each policy.
 *
 * <p>The searches run as {@code rulemaker explore}, one for each core, so that measuring coverage
 * does not slow them down.
 */
@Tag("long")
class LibraryExplorationTest {
  private static final int RUNS = Integer.getInteger("rulemaker.library.runs", 500);
  private static final long TIMEOUT_SECONDS = 300 + 10L * RUNS;
  private static final Path RESULTS = Path.of("target", "library-exploration");

  @TestFactory
  List<DynamicTest> libraryPolicyViolatesNoInvariant() throws IOException {
    ExecutorService cores =
        Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
    List<DynamicTest> tests = new ArrayList<>();
    for (Path policy : LibraryTest.policies().toList()) {
      Future<JsonNode> report = cores.submit(() -> explore(policy));
      tests.add(dynamicTest(policy.getFileName().toString(), () -> assertPassed(report.get())));
    }
    cores.shutdown();
    return tests;
  }

  private static void assertPassed(JsonNode report) {
    assertTrue(report.path("passed").asBoolean(), report::toPrettyString);
    assertEquals(RUNS, report.path("runs").asInt(), report::toPrettyString);
  }

  private static JsonNode explore(Path policy) throws IOException, InterruptedException {
    Path directory = Files.createDirectories(RESULTS.resolve(policy.getFileName()));
    String scenario = Files.readString(policy.resolve("replay/scenario.yaml"));
    String withoutSteps =
        scenario
            .substring(0, scenario.indexOf("\nsteps:"))
            .replace("../policy.drl", policy.resolve("policy.drl").toAbsolutePath().toString());
    Path start =
        Files.writeString(
            directory.resolve("cluster.yaml"), withoutSteps + "\nsteps: [{wait: 1s}]\n");
    Path report = directory.resolve("report.json");
    Path errors = directory.resolve("errors.log");
    ProcessBuilder command =
        new ProcessBuilder(
                "../rulemaker",
                "explore",
                start.toString(),
                "--runs=" + RUNS,
                "--out=" + directory,
                "--json")
            .redirectOutput(report.toFile())
            .redirectError(errors.toFile());
    // With no core to spare, the optimizing compiler costs more time than it saves.
    command.environment().put("RULEMAKER_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
    Process search = command.start();
    try {
      assertTrue(search.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS), "the search did not finish");
    } finally {
      search.destroyForcibly();
    }
    assertTrue(Files.size(report) > 0, "the search failed: " + Files.readString(errors));
    return new ObjectMapper().readTree(report.toFile());
  }
}
