package io.rulemaker.harness.policy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.cli.Main;
import io.rulemaker.cli.console.Console;
import io.rulemaker.fixtures.ChildJvm;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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
 *
 * <p>The searches share one JVM, because optimizing the code takes as long as a search. It is not
 * the JVM of the test, so that measuring coverage does not slow them down.
 */
@Tag("long")
class LibraryExplorationTest {
  private static final int RUNS = Integer.getInteger("rulemaker.library.runs", 500);
  private static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(300 + 10L * RUNS);
  private static final Path RESULTS = Path.of("target", "library-exploration");

  @BeforeAll
  static void exploreAllPolicies() throws IOException, InterruptedException {
    Path log = Files.createDirectories(RESULTS).resolve("searches.log");
    Process searches =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseParallelGC",
                "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                "-Drulemaker.library.runs=" + RUNS,
                "-cp",
                ChildJvm.testClassPath(),
                LibraryExplorationTest.class.getName())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      Duration timeout = Duration.ofSeconds(300 + 100L * RUNS); // 14 hours by default
      assertTrue(searches.waitFor(timeout.toSeconds(), TimeUnit.SECONDS), "the searches timed out");
    } finally {
      searches.destroyForcibly();
    }
    assertEquals(0, searches.exitValue(), Files.readString(log));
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

  /** Runs {@code rulemaker explore} for every policy, one search for each core at a time. */
  public static void main(String[] args) throws Exception {
    // A search that hangs would otherwise keep this JVM alive after its timeout.
    Thread.currentThread()
        .setUncaughtExceptionHandler(
            (thread, error) -> {
              error.printStackTrace();
              System.exit(1);
            });
    ExecutorService cores =
        Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
    List<Future<Integer>> searches =
        LibraryTest.policies().map(policy -> cores.submit(() -> explore(policy))).toList();
    cores.shutdown();
    for (Future<Integer> search : searches) {
      search.get();
    }
  }

  private static int explore(Path policy) throws IOException {
    Path directory = Files.createDirectories(RESULTS.resolve(policy.getFileName()));
    String scenario = Files.readString(policy.resolve("replay/scenario.yaml"));
    String withoutSteps =
        scenario
            .substring(0, scenario.indexOf("\nsteps:"))
            .replace("../policy.drl", policy.resolve("policy.drl").toAbsolutePath().toString());
    Path start =
        Files.writeString(
            directory.resolve("cluster.yaml"), withoutSteps + "\nsteps: [{wait: 1s}]\n");
    String[] command = {
      "explore", start.toString(), "--runs=" + RUNS, "--out=" + directory, "--json"
    };
    try (PrintWriter report = new PrintWriter(directory.resolve("report.json").toFile(), UTF_8);
        PrintWriter errors = new PrintWriter(directory.resolve("errors.log").toFile(), UTF_8)) {
      return assertTimeoutPreemptively(
          SEARCH_TIMEOUT, () -> Main.run(command, new Console(report, errors)), policy.toString());
    }
  }
}
