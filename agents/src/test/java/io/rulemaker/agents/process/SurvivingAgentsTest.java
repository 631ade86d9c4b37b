package io.rulemaker.agents.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests what waits for an agent that cannot be killed. A sleeping process stands in for it. */
@Timeout(60)
class SurvivingAgentsTest {
  private final RunningAgents agents = new RunningAgents();
  private final ProcessRunner runner = new ProcessRunner(100, 1, agents);
  private Process survivor;

  @BeforeEach
  void startSurvivor() throws IOException {
    survivor = new ProcessBuilder("sleep", "600").start();
  }

  @AfterEach
  void close() {
    survivor.destroy();
    runner.close();
  }

  private static ProcessSpec spec(String resource, String action, long timeoutMs) {
    return new ProcessSpec(List.of("true", action), Map.of(), "", timeoutMs, resource);
  }

  private ProcessOutcome run(String resource, String action, long timeoutMs) {
    CompletableFuture<ProcessOutcome> outcome = new CompletableFuture<>();
    runner.run(spec(resource, action, timeoutMs), outcome::complete);
    return outcome.join();
  }

  @Test
  void stopCannotSucceedWhileStartMayStillTakeEffect() {
    agents.addSurvivor(survivor.pid(), spec("db", "start", 1));
    assertEquals(ProcessOutcome.BLOCKED, run("db", "stop", 100).exitCode());
    assertEquals(ProcessOutcome.BLOCKED, run("db", "monitor", 100).exitCode());
    assertTrue(run("web", "stop", 30_000).succeeded());
    survivor.destroy();
    assertTrue(run("db", "stop", 30_000).succeeded());
  }

  @Test
  void blockedMonitorIsNotRepeatedButAllowsRecovery() {
    agents.addSurvivor(survivor.pid(), spec("db", "monitor", 1));
    assertEquals(ProcessOutcome.BLOCKED, run("db", "monitor", 100).exitCode());
    assertTrue(run("db", "stop", 30_000).succeeded());
  }
}
