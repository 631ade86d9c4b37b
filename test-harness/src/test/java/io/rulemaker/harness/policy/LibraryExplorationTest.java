package io.rulemaker.harness.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Injects random faults into the cluster of each library policy, which has a group, a clone and a
 * fence device. {@code -Drulemaker.library.runs=N} changes the number of runs for each policy.
 */
@Tag("long")
class LibraryExplorationTest {
  private static final int RUNS = Integer.getInteger("rulemaker.library.runs", 500);
  private static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(300 + 10L * RUNS);
  private static final Path RESULTS = Path.of("target", "library-exploration");

  /** Runs one search for each core at a time. */
  @BeforeAll
  static void exploreAllPolicies() throws Exception {
    ExecutorService cores =
        Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
    try {
      List<Callable<Integer>> searches =
          LibraryTest.policies().<Callable<Integer>>map(policy -> () -> explore(policy)).toList();
      long timeoutSeconds = 300 + 100L * RUNS; // 14 hours by default
      for (Future<Integer> search : cores.invokeAll(searches, timeoutSeconds, TimeUnit.SECONDS)) {
        search.get();
      }
    } finally {
      cores.shutdownNow();
    }
  }

  @ParameterizedTest
  @MethodSource("io.rulemaker.harness.policy.LibraryTest#policies")
  void libraryPolicyViolatesNoInvariant(Path policy) throws IOException {
    Path directory = RESULTS.resolve(policy.getFileName());
    JsonNode report = new ObjectMapper().readTree(directory.resolve("report.json").toFile());
    String output = report.toPrettyString() + Files.readString(directory.resolve("errors.log"));
    assertTrue(report.path("passed").asBoolean(), output);
    assertEquals(RUNS, report.path("runs").asInt(), output);
  }

  private static int explore(Path policy) throws IOException, InterruptedException {
    Path directory = Files.createDirectories(RESULTS.resolve(policy.getFileName()));
    String scenario = Files.readString(policy.resolve("replay/scenario.yaml"));
    String file = policy.getFileName() + ".drl";
    String withoutSteps =
        scenario
            .substring(0, scenario.indexOf("\nsteps:"))
            .replace("../" + file, policy.resolve(file).toAbsolutePath().toString());
    Path start =
        Files.writeString(
            directory.resolve("cluster.yaml"), withoutSteps + "\nsteps: [{wait: 1s}]\n");
    String[] command = {
      "../rulemaker", "explore", start.toString(), "--runs=" + RUNS, "--out=" + directory, "--json"
    };
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectOutput(directory.resolve("report.json").toFile())
            .redirectError(directory.resolve("errors.log").toFile());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    // Optimizing the code would take as long as the search.
    builder.environment().put("RULEMAKER_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
    Process search = builder.start();
    try {
      assertTrue(
          search.waitFor(SEARCH_TIMEOUT.toSeconds(), TimeUnit.SECONDS), policy + " timed out");
      return search.exitValue();
    } finally {
      search.destroyForcibly();
    }
  }
}
