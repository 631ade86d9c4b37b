package io.rulemaker.agents;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.port.TaskTimer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Runs operations of installed agents or test agents and waits for their results. */
final class AgentFixture implements AutoCloseable {
  private final ProcessRunner processes = new ProcessRunner(300, 3);
  private final AgentDispatcher runner;

  /** The pending timers of more than 10 s, with their delays. Only a test runs them. */
  final Map<Runnable, Long> longTimers = new ConcurrentHashMap<>();

  private AgentFixture(AgentSettings settings, SecretStore secrets) {
    TaskTimer timers =
        (delayMs, task) -> {
          if (delayMs > 10_000) {
            longTimers.put(task, delayMs);
            return () -> longTimers.remove(task);
          }
          CompletableFuture<Void> future =
              CompletableFuture.runAsync(
                  task, CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS));
          return () -> future.cancel(false);
        };
    runner = new AgentDispatcher(settings, processes, timers, secrets);
  }

  /**
   * Returns a fixture for the agents installed on this machine; skips the test if the given agent
   * is missing.
   */
  static AgentFixture installed(String agent) {
    AgentId id = AgentId.parse(agent);
    Path script = Path.of("/usr/lib/ocf/resource.d", id.provider(), id.type());
    assumeTrue(
        Files.isExecutable(script),
        "skipped: "
            + agent
            + " is not installed (apt-get install resource-agents"
            + " pacemaker-resource-agents)");
    return new AgentFixture(AgentSettings.standard(), SecretStore.in(List.of()));
  }

  /** Returns a fixture for the agents in the test resources. */
  static AgentFixture ofTest(Map<String, String> environment) {
    return ofTest(environment, SecretStore.in(List.of()));
  }

  static AgentFixture ofTest(Map<String, String> environment, SecretStore secrets) {
    Path here = resources();
    for (String script :
        new String[] {
          "ocf/resource.d/test/Hang",
          "ocf/resource.d/test/Env",
          "ocf/resource.d/test/Leak",
          "init.d/demo",
          "bin/systemctl"
        }) {
      // Copying test resources may drop the executable bit.
      here.resolve(script).toFile().setExecutable(true);
    }
    return new AgentFixture(
        new AgentSettings(
            here.resolve("ocf"),
            here.resolve("init.d"),
            new SystemdSettings(
                here.resolve("bin/systemctl").toString(),
                Path.of(environment.getOrDefault("UNITS", "none")),
                false),
            environment,
            "3.19.0"),
        secrets);
  }

  private static Path resources() {
    try {
      return Path.of(AgentFixture.class.getResource("/ocf").toURI()).getParent();
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  AgentDispatcher runner() {
    return runner;
  }

  OperationResult run(String agent, String task, Map<String, String> parameters) {
    return run(agent, task, parameters, Map.of(), 20_000);
  }

  OperationResult run(
      String agent,
      String task,
      Map<String, String> parameters,
      Map<String, String> meta,
      long timeoutMs) {
    OperationRequest request =
        new OperationRequest(
            "demo", AgentId.parse(agent), task, 0, "n1", parameters, meta, timeoutMs, 0);
    CompletableFuture<OperationResult> answer = new CompletableFuture<>();
    runner.perform(request, answer::complete);
    return answer.orTimeout(30, TimeUnit.SECONDS).join();
  }

  /** Parses the environment variables that an agent printed. */
  static Map<String, String> environment(OperationResult result) {
    Map<String, String> environment = new HashMap<>();
    result
        .output()
        .lines()
        .filter(line -> line.contains("="))
        .forEach(
            line ->
                environment.put(
                    line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1)));
    return environment;
  }

  static long[] pids(Path file) {
    try {
      return Files.readAllLines(file).stream().mapToLong(Long::parseLong).toArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    processes.close();
  }
}
