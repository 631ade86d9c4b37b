package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.scheduler.config.LossDetection;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that members with armed watchdogs keep working while their log or disk is blocked. */
@Tag("system")
class BusyHostLabTest {
  private static final List<String> HOSTS = List.of("node1", "node2", "node3");
  private static final String DATA = "/var/lib/rulemaker";

  private static final String LOG_TO_PIPE =
      """
      printf '#!/bin/sh\\nexec rulemaker node run > /run/log.pipe 2>&1\\n' > /var/lib/lab/service
      chmod +x /var/lib/lab/service
      mkfifo /run/log.pipe
      setsid cat /run/log.pipe < /dev/null >> /var/log/rulemaker/service.log 2>&1 &
      echo $! > /run/reader.pid
      """;

  private static final String SEPARATE_DISK =
      "truncate -s 32M /tmp/disk && mkfs.ext4 -q /tmp/disk && mount -o loop /tmp/disk " + DATA;

  /** Blocks all writes to a file system until the standard input is closed. */
  private static final String FREEZE =
      "cd $0 && fsfreeze --freeze . && echo frozen && { cat; fsfreeze --unfreeze .; }";

  /** Its probe prints more lines than the pipe and the log queue can hold. */
  private static final String NOISY_AGENT =
      """
      #!/bin/sh
      [ "$1" = status ] || exit 0
      [ ! -e /run/noisy ] || seq 20000
      touch /run/probed
      exit 3
      """;

  private static final String CONFIGURATION =
      """
      primitive app ocf:heartbeat:Dummy op monitor interval=1s
      clone apps app
      primitive noisy lsb:noisy meta target-role=Stopped
      property stonith-watchdog-timeout=-1
      """;

  private LiveCluster cluster;
  private Lab lab;
  private JsonNode before;
  private List<String> powerLog;

  @AfterEach
  void close() throws LabException {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void membersKeepWorkingWhileTheirLogsAreBlocked() throws LabException {
    blockLogs(Duration.ofSeconds(3), 8_000);
  }

  @Test
  @Tag("long")
  void membersWithDefaultsKeepWorkingWhileTheirLogsAreBlockedForOneMinute() throws LabException {
    blockLogs(Duration.ofMillis(LossDetection.DEFAULT.ms()), 60_000);
  }

  private void blockLogs(Duration lossDetection, long blockedMs) throws LabException {
    start(lossDetection, LOG_TO_PIPE);
    for (String host : HOSTS) {
      lab.script(host, "touch /run/noisy; kill -STOP $(cat /run/reader.pid)");
    }

    probe();
    probe(); // The member threads log this one while the pipes and the queues are full.
    Lab.pause(blockedMs);

    assertUndisturbed();
    for (String host : HOSTS) {
      lab.script(host, "kill -CONT $(cat /run/reader.pid)");
      cluster.await(
          host + " reports the dropped lines",
          () ->
              lab.attempt(
                      host, "grep", "-E", "Dropped [0-9]+ log", "/var/log/rulemaker/service.log")
                  .succeeded());
    }
  }

  @Test
  @Tag("long")
  void followerKeepsWorkingWhileItsDataDiskIsBlocked() throws LabException, IOException {
    start(Duration.ofSeconds(3), SEPARATE_DISK);
    String follower = lab.plan().hostsExcept(before.path("leader").asText()).get(0);
    // The result of a missing agent is known, and logged to the disk, without starting a process.
    lab.script(follower, "rm /etc/init.d/noisy");
    // Freeze the disk from outside the host, so that it is thawed even if the host is reset.
    String data = lab.file(follower, DATA).toString();
    Process freezer = new ProcessBuilder("sh", "-c", FREEZE, data).start();
    try {
      assertEquals("frozen", freezer.inputReader().readLine());
      cluster.command(before.path("leader").asText(), "resource", "refresh", "noisy");
      Lab.pause(25_000);

      assertUndisturbed();
      String warnings = cluster.status().path("warnings").toString();
      assertTrue(warnings.contains("a write takes more than"), warnings);
    } finally {
      freezer.getOutputStream().close();
      freezer.onExit().join();
    }
  }

  private void start(Duration lossDetection, String preparation) throws LabException {
    String dummy = "/usr/lib/ocf/resource.d/heartbeat/Dummy";
    cluster = LiveCluster.bare("busy", LabPlan.numbered(3), dummy, "mkfs.ext4");
    lab = cluster.lab();
    for (String host : HOSTS) {
      lab.script(host, preparation); // A later mount would hide the installed data.
    }
    RulemakerStack.withWatchdogs().lossDetection(lossDetection).install(lab);
    for (String host : HOSTS) {
      lab.write(host, "/etc/init.d/noisy", "755", NOISY_AGENT);
      lab.faults().recordAgentCalls(host, "ocf:heartbeat:Dummy");
      lab.script(host, "lab-service start");
    }
    cluster.settle();
    cluster.load("node1", CONFIGURATION);
    for (String host : HOSTS) {
      cluster.await(host + " runs app", () -> calls(host, "start") > 0);
    }
    cluster.settle();
    before = cluster.status();
    powerLog = lab.powerLog();
  }

  private void probe() throws LabException {
    for (String host : HOSTS) {
      lab.script(host, "rm -f /run/probed");
    }
    cluster.command("node1", "resource", "refresh", "noisy");
    for (String host : HOSTS) {
      cluster.await(
          host + " probes", () -> lab.attempt(host, "test", "-e", "/run/probed").succeeded());
    }
    cluster.settle();
  }

  private void assertUndisturbed() throws LabException {
    assertEquals(powerLog, lab.powerLog());
    JsonNode after = cluster.status();
    for (String field : List.of("leader", "term", "members", "fencings", "settled")) {
      assertEquals(before.get(field), after.get(field), field);
    }
    for (String host : HOSTS) {
      assertEquals(0, calls(host, "stop"), host);
    }
  }

  private long calls(String host, String action) throws LabException {
    return lab.faults().agentCalls(host).stream().filter(c -> c.contains(" " + action)).count();
  }
}
