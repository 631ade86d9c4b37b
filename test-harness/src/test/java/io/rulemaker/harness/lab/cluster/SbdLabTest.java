package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Fences with the distribution's sbd daemon and fence_sbd on a shared loop device. A reset by sbd
 * terminates only the PID namespace of its lab host.
 */
@Tag("system")
class SbdLabTest {
  private static final String[] PROGRAMS = {
    "/usr/sbin/sbd", "/usr/sbin/fence_sbd", "/usr/lib/ocf/resource.d/heartbeat/Dummy"
  };
  private static final List<String> HOSTS = List.of("node1", "node2", "node3");
  private static final Path UNITS = Path.of("../cli/dist/src/main/packaging");

  private static final String RESOURCE =
      """
      property stonith-enabled=false
      primitive db ocf:heartbeat:Dummy
      location db-on-node1 db 100: node1
      """;

  private LiveCluster cluster;
  private Lab lab;
  private String disk;

  @AfterEach
  void down() throws LabException, IOException, InterruptedException {
    if (cluster != null) {
      cluster.close();
    }
    if (disk != null) {
      new ProcessBuilder("losetup", "--detach", disk).start().waitFor();
    }
  }

  @Test
  @Tag("long")
  void poisonPillFencingFailsIfTargetHasNoSbdDaemon() throws LabException {
    startCluster();
    startDaemon("node2");
    startDaemon("node3");
    lab.run("node2", "sbd", "-d", disk, "allocate", "node1");
    enableFencing();

    String problem = "SBD cannot fence node1: the sbd daemon is not running";
    cluster.await("node2 reports the problem", () -> status("node2").contains(problem));
    String check = lab.script("node2", "rulemaker fence check || echo exit $?");
    assertTrue(check.contains(problem) && check.endsWith("exit 1\n"), check);
    assertTrue(status("node2").contains("node1 never"), status("node2"));

    isolate("node1");
    cluster.await("fencing fails", () -> status("node2").contains("reboot of node1 failed"));
    assertTrue(runsDatabase("node1"));
    assertFalse(runsDatabase("node2") || runsDatabase("node3"));
  }

  @Test
  @Tag("long")
  void nodeRunsResourcesOnlyWhileItsSbdDaemonRuns() throws LabException {
    startCluster();
    cluster.command("node2", "resource", "stop", "db");
    cluster.await("db stops", () -> !runsDatabase("node1"));
    startDaemon("node2");
    startDaemon("node3");
    enableFencing();
    cluster.command("node2", "resource", "start", "db");
    cluster.await("db starts elsewhere", () -> runsDatabase("node2") || runsDatabase("node3"));
    assertFalse(runsDatabase("node1"));

    startDaemon("node1");
    cluster.command("node2", "resource", "cleanup", "db");
    cluster.await("db moves to node1", () -> runsDatabase("node1"));
    cluster.settle();
    lab.run("node2", "rulemaker", "fence", "check");

    cluster.command("node2", "property", "set", "stonith-timeout=11s");
    cluster.await(
        "the timeout is reported",
        () -> status("node2").contains("stonith-timeout (11 s) is too short for msgwait (10 s)"));
    cluster.command("node2", "property", "set", "stonith-timeout=30s");

    // Isolate node1 first, so that it cannot tell the others that its sbd daemon has exited.
    lab.run("node1", "touch", "/run/first-boot");
    isolate("node1");
    lab.script("node1", "kill $(cat /run/sbd.pid)");
    cluster.await("db fails over", () -> runsDatabase("node2") || runsDatabase("node3"));
    assertFalse(exists("node1", "/run/first-boot"));
  }

  @Test
  void poisonPillResetsIsolatedNodeBeforeFailover() throws LabException {
    startProtectedCluster();
    isolate("node1");
    cluster.await("db fails over", () -> runsDatabase("node2") || runsDatabase("node3"));
    assertFalse(runsDatabase("node1"));
    assertTrue(lab.run("node2", "sbd", "-d", disk, "list").contains("node1\treset"));
  }

  @Test
  @Tag("long")
  void systemdUnitResetsNodeIfSbdExitsWhileInUse() throws LabException, IOException {
    cluster = LiveCluster.bare("sbd", LabPlan.numbered(1), "/usr/sbin/sbd", "/lib/systemd/systemd");
    lab = cluster.lab();
    for (String unit : List.of("rulemaker.service", "rulemaker-sbd.service")) {
      lab.write(
          "node1", "/lib/systemd/system/" + unit, "644", Files.readString(UNITS.resolve(unit)));
    }
    lab.useSystemd("node1");
    createDisk();
    String settings = "SBD_DEVICE=%s\\nSBD_OPTS=-T\\nSBD_MOVE_TO_ROOT_CGROUP=no\\n".formatted(disk);
    lab.script(
        "node1",
        """
        ln -s /usr/local/bin/rulemaker /usr/bin
        systemctl start rulemaker-sbd
        test -z "$(pgrep -x sbd)"
        printf '%s' >> /etc/default/sbd
        rulemaker cluster init demo node1=10.77.0.1
        systemctl enable --now rulemaker
        """
            .formatted(settings));
    cluster.await("node1 becomes leader", () -> status("node1").contains("Current DC: node1"));
    enableFencing("node1");
    cluster.await("sbd is verified", () -> exists("node1", "/run/rulemaker/node.sock.sbd"));

    lab.script("node1", "touch /run/first-boot; systemctl stop rulemaker-sbd");
    assertEquals("", lab.script("node1", "pgrep -x sbd || true"));
    assertEquals(
        "inactive\n", lab.attempt("node1", "systemctl", "is-active", "rulemaker").output());
    assertTrue(exists("node1", "/run/first-boot"));

    lab.script("node1", "echo 'watchdog: /dev/watchdog' >> /etc/rulemaker/node.yaml");
    lab.attempt("node1", "systemctl", "start", "rulemaker");
    String log = lab.run("node1", "journalctl", "--unit", "rulemaker");
    assertTrue(log.contains("/dev/watchdog is in use by the sbd daemon"), log);

    lab.script("node1", "sed -i '$d' /etc/rulemaker/node.yaml; systemctl start rulemaker");
    cluster.await("sbd is verified", () -> exists("node1", "/run/rulemaker/node.sock.sbd"));
    lab.attempt("node1", "sh", "-c", "pkill -STOP -x java; kill $(cat /run/rulemaker-sbd.pid)");
    Lab.pause(10_000); // Wait for the sbd msgwait timeout.
    assertFalse(exists("node1", "/run/first-boot"));
  }

  @Test
  @Tag("long")
  void poisonPillDoesNotFenceNodeThatLeftResourceRunning() throws LabException {
    startProtectedCluster();
    cluster.command("node2", "resource", "unmanage", "db");
    lab.script("node1", "lab-service stop; kill $(cat /run/sbd.pid)");
    cluster.await("node1 has left", () -> status("node2").contains("without stopping db"));
    cluster.command("node2", "resource", "manage", "db", "--force");

    String fencing = lab.script("node2", "rulemaker fence node node1 2>&1 || true");
    Lab.pause(3_000);

    assertTrue(runsDatabase("node1"));
    assertFalse(runsDatabase("node2") || runsDatabase("node3"));
    assertTrue(fencing.contains("it shut down with resources running"), fencing);
  }

  private void startProtectedCluster() throws LabException {
    startCluster();
    for (String host : HOSTS) {
      startDaemon(host);
    }
    enableFencing();
    cluster.await(
        "all nodes have reported their sbd daemons",
        () -> lab.attempt("node2", "rulemaker", "fence", "check").succeeded());
  }

  private void startCluster() throws LabException {
    cluster = LiveCluster.start("sbd", LabPlan.numbered(3), PROGRAMS);
    lab = cluster.lab();
    createDisk();
    // With freeze, an isolated node keeps its resources running until sbd resets the node.
    load("node2", RESOURCE + "property no-quorum-policy=freeze\n");
    cluster.await("db starts", () -> runsDatabase("node1"));
  }

  private void createDisk() throws LabException {
    disk = lab.script("node1", "truncate -s 4M /shared/sbd; losetup -f --show /shared/sbd").strip();
    lab.run("node1", "sbd", "-d", disk, "-1", "5", "-4", "10", "create");
  }

  /**
   * Starts the sbd daemon on a host. {@code -T} keeps sbd from setting the watchdog timeout, which
   * is 5 s in the lab.
   */
  private void startDaemon(String host) throws LabException {
    lab.script(
        host,
        "SBD_PACEMAKER=no SBD_SYNC_RESOURCE_STARTUP=no SBD_MOVE_TO_ROOT_CGROUP=no"
            + " sbd -d %s -T -p /run/sbd.pid watch < /dev/null > /dev/null 2>&1".formatted(disk));
  }

  private void enableFencing() throws LabException {
    enableFencing("node2");
    cluster.settle();
  }

  private void enableFencing(String host) throws LabException {
    load(
        host,
        "primitive pill stonith:fence_sbd params devices=%s\nproperty stonith-enabled=true\n"
            .formatted(disk));
  }

  private void load(String host, String configuration) throws LabException {
    lab.write(host, "/tmp/change.crm", "644", configuration);
    lab.run(host, "rulemaker", "configure", "load", "/tmp/change.crm");
  }

  private void isolate(String host) throws LabException {
    lab.network().unplug(host);
  }

  private String status(String host) throws LabException {
    return lab.attempt(host, "rulemaker", "status").output();
  }

  private boolean runsDatabase(String host) throws LabException {
    return exists(host, "/run/resource-agents/Dummy-db.state");
  }

  private boolean exists(String host, String path) throws LabException {
    return lab.isOn(host) && Files.exists(lab.file(host, path));
  }
}
