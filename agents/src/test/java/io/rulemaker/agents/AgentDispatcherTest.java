package io.rulemaker.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the environment passed to agents, the interpretation of their results, and the killing of
 * agents that time out.
 */
class AgentDispatcherTest {
  private static final String ENV = "ocf:test:Env";

  @TempDir Path directory;

  @Test
  void killsHungAgentAndItsChildProcesses() {
    Path pids = directory.resolve("pids");
    try (AgentFixture agents = AgentFixture.ofTest(Map.of())) {
      OperationResult result =
          agents.run("ocf:test:Hang", "start", Map.of("pids", pids.toString()), Map.of(), 3_000);
      assertEquals(1, result.exitCode());
      assertEquals(ExecutionStatus.TIMEOUT, result.status());
      assertTrue(result.exitReason().contains("within 3000 ms"), result.exitReason());
      assertTrue(result.output().contains("still busy"));
      assertTrue(result.execTimeMs() >= 3_000);
      long[] started = AgentFixture.pids(pids);
      assertEquals(3, started.length);
      for (long pid : started) {
        assertFalse(alive(pid), "process " + pid + " survived the timeout");
      }
    }
  }

  private static boolean alive(long pid) {
    try {
      String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
      // A zombie counts as dead, because a container may have no process that reaps it.
      return stat.charAt(stat.lastIndexOf(')') + 2) != 'Z';
    } catch (IOException e) {
      return false;
    }
  }

  @Test
  void doesNotWaitForDaemonThatKeepsOutputOpen() {
    try (AgentFixture agents = AgentFixture.ofTest(Map.of())) {
      OperationResult result = agents.run(ENV, "start", Map.of(), Map.of(), 5_000);
      assertEquals(ExecutionStatus.DONE, result.status());
      ProcessHandle daemon =
          ProcessHandle.of(Long.parseLong(result.output().strip())).orElseThrow();
      assertTrue(alive(daemon.pid()));
      daemon.destroy();
    }
  }

  @Test
  void passesStandardOcfEnvironmentToAgent() {
    Map<String, String> parameters =
        Map.of("ip", "192.168.1.26", "odd=name", "x", "OCF_CHECK_LEVEL", "10");
    Map<String, String> meta =
        Map.of("interval", "20000", "notify-type", "pre", "on_node_uuid", "1", "timeout", "9000");
    try (AgentFixture agents = AgentFixture.ofTest(Map.of("HA_SBIN_DIR", "/opt/tools"))) {
      Map<String, String> reported =
          AgentFixture.environment(agents.run(ENV, "monitor", parameters, meta, 9_000));
      assertEquals("1", reported.get("OCF_RA_VERSION_MAJOR"));
      assertEquals("1", reported.get("OCF_RA_VERSION_MINOR"));
      assertEquals("demo", reported.get("OCF_RESOURCE_INSTANCE"));
      assertEquals("Env", reported.get("OCF_RESOURCE_TYPE"));
      assertEquals("test", reported.get("OCF_RESOURCE_PROVIDER"));
      assertTrue(reported.get("OCF_ROOT").endsWith("/ocf"));
      assertEquals("192.168.1.26", reported.get("OCF_RESKEY_ip"));
      assertEquals("10", reported.get("OCF_CHECK_LEVEL"));
      assertEquals("9000", reported.get("OCF_RESKEY_CRM_meta_timeout"));
      assertEquals("20000", reported.get("OCF_RESKEY_CRM_meta_interval"));
      assertEquals("monitor", reported.get("OCF_RESKEY_CRM_meta_name"));
      assertEquals("pre", reported.get("OCF_RESKEY_CRM_meta_notify_type"));
      assertEquals("n1", reported.get("OCF_RESKEY_CRM_meta_on_node"));
      assertEquals("1", reported.get("OCF_RESKEY_CRM_meta_on_node_uuid"));
      assertEquals("ocf-exit-reason:", reported.get("OCF_EXIT_REASON_PREFIX"));
      assertEquals("3.19.0", reported.get("OCF_RESKEY_crm_feature_set"));
      assertEquals("/opt/tools", reported.get("HA_SBIN_DIR"));
      assertNull(reported.get("JAVA_HOME"), "nothing is inherited");
    }
  }

  @Test
  void reportsAllExitReasons() {
    try (AgentFixture agents = AgentFixture.ofTest(Map.of())) {
      OperationResult result = agents.run(ENV, "stop", Map.of());
      assertEquals(1, result.exitCode());
      assertEquals("first thought; cannot unmount /srv", result.exitReason());
    }
  }

  @Test
  void treatsNonOcfExitCodeAsError() {
    try (AgentFixture agents = AgentFixture.ofTest(Map.of())) {
      OperationResult result = agents.run(ENV, "promote", Map.of());
      assertEquals(1, result.exitCode());
      assertEquals("the agent returned 42, which is not an OCF return code", result.exitReason());
      assertEquals(1, agents.run(ENV, "notify", Map.of()).exitCode(), "killed by a signal");
    }
  }

  @Test
  void truncatesLongOutput() {
    try (AgentFixture agents = AgentFixture.ofTest(Map.of())) {
      OperationResult result = agents.run(ENV, "demote", Map.of());
      assertEquals(0, result.exitCode());
      assertTrue(result.output().length() < 300_000, "length " + result.output().length());
      assertTrue(result.output().endsWith("bytes]"));
    }
  }

  @Test
  void mapsLsbExitCodesToOcfCodes() throws IOException {
    Path rc = directory.resolve("rc");
    try (AgentFixture agents = AgentFixture.ofTest(Map.of("DEMO_RC", rc.toString()))) {
      assertEquals(7, agents.run("lsb:demo", "monitor", Map.of()).exitCode());
      assertEquals(0, agents.run("service:demo", "start", Map.of()).exitCode());
      assertEquals(0, agents.run("lsb:demo", "monitor", Map.of()).exitCode());
      for (String[] pair :
          new String[][] {{"1", "7"}, {"2", "7"}, {"4", "1"}, {"150", "5"}, {"151", "4"}}) {
        Files.writeString(rc, pair[0]);
        int seen = agents.run("lsb:demo", "monitor", Map.of()).exitCode();
        assertEquals(pair[1], Integer.toString(seen), "status " + pair[0]);
      }
      assertEquals(1, agents.run("lsb:demo", "reload", Map.of()).exitCode());
      assertEquals(3, agents.run("lsb:demo", "promote", Map.of()).exitCode());
      assertEquals(5, agents.run("lsb:nosuch", "start", Map.of()).exitCode());
      assertEquals(5, agents.run("lsb:../bin/systemctl", "start", Map.of()).exitCode());
    }
  }

  @Test
  void controlsUnitsThroughSystemctl() throws IOException {
    Path unit = Files.writeString(directory.resolve("nginx.service"), "inactive");
    try (AgentFixture agents = AgentFixture.ofTest(Map.of("UNITS", directory.toString()))) {
      assertEquals(7, agents.run("systemd:nginx", "monitor", Map.of()).exitCode());
      assertEquals(0, agents.run("systemd:nginx", "start", Map.of()).exitCode());
      assertEquals(0, agents.run("systemd:nginx.service", "monitor", Map.of()).exitCode());
      Files.writeString(unit, "activating active");
      assertEquals(0, agents.run("systemd:nginx", "monitor", Map.of()).exitCode());
      Files.writeString(unit, "failed");
      OperationResult failed = agents.run("systemd:nginx", "monitor", Map.of());
      assertEquals(7, failed.exitCode());
      assertEquals("failed", failed.exitReason());
      assertEquals(0, agents.run("systemd:nginx", "stop", Map.of()).exitCode());
      assertEquals(5, agents.run("systemd:nosuch", "monitor", Map.of()).exitCode());
      assertEquals(5, agents.run("service:nosuch", "start", Map.of()).exitCode());
      assertEquals(0, agents.run("systemd:nosuch", "stop", Map.of()).exitCode());
    }
  }

  @Test
  void overridesUnitOnlyWhileTheClusterRunsIt() throws IOException {
    Files.writeString(directory.resolve("nginx.service"), "inactive");
    Path dropIn = directory.resolve("nginx.service.d/zz-rulemaker.conf");
    try (AgentFixture agents = AgentFixture.ofTest(Map.of("UNITS", directory.toString()))) {
      agents.run("systemd:nginx", "start", Map.of());
      assertTrue(Files.readString(dropIn).contains("Restart=no"));

      agents.run("systemd:nginx", "stop", Map.of());
      assertFalse(Files.exists(dropIn));

      assertEquals(5, agents.run("systemd:../nginx", "start", Map.of()).exitCode());
    }
  }

  /** In maintenance, the cluster cancels its monitors, and so restarts nothing. */
  @Test
  void letsSystemdRestartUnitThatIsNoLongerMonitored() throws IOException {
    Files.writeString(directory.resolve("nginx.service"), "inactive");
    Path dropIn = directory.resolve("nginx.service.d/zz-rulemaker.conf");
    try (AgentFixture agents = AgentFixture.ofTest(Map.of("UNITS", directory.toString()))) {
      agents.run("systemd:nginx", "start", Map.of());
      monitorEveryMinute(agents);
      assertEquals(List.of(62_000L), List.copyOf(agents.longTimers.values()));

      Runnable overdue = agents.longTimers.keySet().iterator().next();
      overdue.run();
      assertEquals("[Unit]\nBefore=rulemaker.service\n", Files.readString(dropIn));

      monitorEveryMinute(agents);
      overdue.run(); // It had begun when the monitor cancelled it.
      assertTrue(Files.readString(dropIn).contains("Restart=no"));

      agents.run("systemd:nginx", "stop", Map.of());
      List.copyOf(agents.longTimers.keySet()).forEach(Runnable::run);
      assertFalse(Files.exists(dropIn));
    }
  }

  private static void monitorEveryMinute(AgentFixture agents) {
    AgentId unit = AgentId.parse("systemd:nginx");
    CompletableFuture<OperationResult> result = new CompletableFuture<>();
    agents
        .runner()
        .perform(
            new OperationRequest(
                "demo", unit, "monitor", 60_000, "n1", Map.of(), Map.of(), 20_000, 0),
            result::complete);
    assertEquals(0, result.join().exitCode());
  }

  /** An existing drop-in is not installed again, so systemd would never load it. */
  @Test
  void deletesDropInThatSystemdFailedToLoad() throws IOException {
    Path unit = Files.writeString(directory.resolve("nginx.service"), "inactive");
    try (AgentFixture agents =
        AgentFixture.ofTest(Map.of("UNITS", directory.toString(), "RELOAD_RC", "1"))) {
      assertEquals(0, agents.run("systemd:nginx", "start", Map.of()).exitCode());

      assertEquals("active", Files.readString(unit).strip());
      assertFalse(Files.exists(directory.resolve("nginx.service.d/zz-rulemaker.conf")));
    }
  }

  @Test
  void doesNotReportUnitAsStoppedWhileItIsDeactivating() throws IOException {
    Path unit = Files.writeString(directory.resolve("nginx.service"), "deactivating failed");
    try (AgentFixture agents = AgentFixture.ofTest(Map.of("UNITS", directory.toString()))) {
      OperationResult stopped = agents.run("systemd:nginx", "monitor", Map.of());
      assertEquals(7, stopped.exitCode());
      assertEquals("failed", stopped.exitReason(), "the monitor waits for the final state");

      Files.writeString(unit, "deactivating");
      OperationResult stuck = agents.run("systemd:nginx", "monitor", Map.of(), Map.of(), 400);
      assertEquals(1, stuck.exitCode());
      assertEquals(ExecutionStatus.TIMEOUT, stuck.status());
    }
  }

  @Test
  void reportsActiveUnitAsRunningAfterItsFileWasRemoved() throws IOException {
    Files.writeString(directory.resolve("nginx.service"), "active");
    try (AgentFixture agents =
        AgentFixture.ofTest(Map.of("UNITS", directory.toString(), "LOAD_STATE", "not-found"))) {
      assertEquals(0, agents.run("systemd:nginx", "monitor", Map.of()).exitCode());
    }
  }

  /** Most containers have no systemd. If the stop failed there, the resource would be blocked. */
  @Test
  void treatsUnitAsNotInstalledIfSystemdIsNotRunning() {
    try (AgentFixture agents = AgentFixture.ofTest(Map.of("UNITS", "none"))) {
      OperationResult probe = agents.run("systemd:nginx", "monitor", Map.of());
      assertEquals(5, probe.exitCode());
      assertTrue(probe.exitReason().contains("requires systemd"), probe.exitReason());
      assertEquals(5, agents.run("systemd:nginx", "start", Map.of()).exitCode());
      assertEquals(0, agents.run("systemd:nginx", "stop", Map.of()).exitCode());
    }
  }

  @Test
  void reportsUnlaunchableAgentAsNotInstalled() {
    try (AgentFixture agents = AgentFixture.ofTest(Map.of())) {
      Map<String, String> tooLong = Map.of("options", "x".repeat(200_000));
      OperationResult result = agents.run(ENV, "start", tooLong, Map.of(), 5_000);
      assertEquals(ExecutionStatus.NOT_INSTALLED, result.status());
      assertTrue(result.exitReason().contains("Argument list too long"), result.exitReason());
    }
  }

  @Test
  void truncatesLargeOutput() {
    assertDrainsAndTruncates(1_000_000);
  }

  /**
   * The agent times out if its pipe is read too slowly, so this test also depends on the machine's
   * load.
   */
  @Test
  @Tag("long")
  void verboseAgentDoesNotTimeOut() {
    assertDrainsAndTruncates(100_000_000);
  }

  private static void assertDrainsAndTruncates(int bytes) {
    try (AgentFixture agents = AgentFixture.ofTest(Map.of())) {
      OperationResult result =
          agents.run("ocf:test:Leak", "monitor", Map.of("bytes", Integer.toString(bytes)));
      assertEquals(ExecutionStatus.DONE, result.status());
      assertEquals(0, result.exitCode());
      assertTrue(result.output().endsWith("[output truncated after 262144 bytes]"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"password", "pin"})
  void removesPasswordsAndControlCharactersFromExitReason(String parameter) {
    try (AgentFixture agents = AgentFixture.ofTest(Map.of())) {
      OperationResult result = agents.run("ocf:test:Leak", "start", Map.of(parameter, "hunter2"));
      assertEquals("?[2Jrejected ******", result.exitReason());
      assertFalse(result.output().contains("hunter2"), result.output());
    }
  }

  @Test
  void startFailsIfUnitExitsAfterItsJob() throws IOException {
    Files.writeString(directory.resolve("nginx.service"), "inactive");
    try (AgentFixture agents =
        AgentFixture.ofTest(Map.of("UNITS", directory.toString(), "STARTED", "active failed"))) {
      assertEquals(1, agents.run("systemd:nginx", "start", Map.of()).exitCode());
    }
  }

  @Test
  void repeatsRequestsThatSystemdDoesNotAnswer() throws IOException {
    Path unit = Files.writeString(directory.resolve("nginx.service"), "active");
    Files.createFile(directory.resolve("unanswered-show"));
    Files.createFile(directory.resolve("unanswered-stop"));
    try (AgentFixture agents = AgentFixture.ofTest(Map.of("UNITS", directory.toString()))) {
      assertEquals(0, agents.run("systemd:nginx", "monitor", Map.of()).exitCode());
      assertEquals(0, agents.run("systemd:nginx", "stop", Map.of()).exitCode());
      assertEquals("inactive", Files.readString(unit).strip());
    }
  }
}
