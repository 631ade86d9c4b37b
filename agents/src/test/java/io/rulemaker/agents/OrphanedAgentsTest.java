package io.rulemaker.agents;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.agents.process.ProcessSpec;
import io.rulemaker.agents.process.RunningAgents;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a restarted service waits for the agents that its previous run started. */
@Timeout(60)
class OrphanedAgentsTest {
  private static final String PROBE = "test -e running && echo running || echo stopped";

  @TempDir Path directory;

  @Test
  void probeWaitsOnlyForOrphanedAgentOfSameResource() throws Exception {
    crashDuring("until test -e proceed; do sleep 0.05; done; touch running", 60_000);

    try (ProcessRunner restarted = runner()) {
      CompletableFuture<ProcessOutcome> probe = run(restarted, "db", PROBE, 60_000);
      run(restarted, "web", "sleep 0.3; touch proceed", 60_000).get(30, SECONDS);

      assertEquals("running", probe.get(30, SECONDS).output().strip());
    }
  }

  @Test
  void killsOrphanedAgentThatExceedsItsTimeout() throws Exception {
    crashDuring("sleep 600", 3_000);
    String orphan = Files.readString(directory.resolve("pid")).strip();

    try (ProcessRunner restarted = runner()) {
      String sleepers =
          "grep -cs 'S (sleeping)' /proc/" + orphan + "/status | grep -x 1 || echo none";

      assertEquals(
          "none", run(restarted, "db", sleepers, 60_000).get(30, SECONDS).output().strip());
    }
  }

  /** Simulates a service crash while an agent of resource {@code db} is running. */
  private void crashDuring(String script, long timeoutMs) throws Exception {
    try (ProcessRunner crashing = runner()) {
      run(crashing, "db", "echo $$ > pid; " + script, timeoutMs);
      run(crashing, "web", "until test -s pid; do sleep 0.01; done", 30_000).get(30, SECONDS);
    }
  }

  private ProcessRunner runner() throws Exception {
    return new ProcessRunner(100, 1, new RunningAgents(directory.resolve("agents")));
  }

  private CompletableFuture<ProcessOutcome> run(
      ProcessRunner runner, String resource, String script, long timeoutMs) {
    CompletableFuture<ProcessOutcome> outcome = new CompletableFuture<>();
    runner.run(
        new ProcessSpec(
            List.of("/bin/sh", "-c", "cd '" + directory + "'; " + script),
            Map.of("PATH", "/usr/bin:/bin"),
            "",
            timeoutMs,
            resource),
        outcome::complete);
    return outcome;
  }
}
