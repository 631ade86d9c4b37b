package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the packaged unit file of the node service on a host that runs systemd. */
@Tag("long")
class SystemdLabTest {
  private static final String HOST = "node1";
  private static final Path UNIT = Path.of("../cli/dist/src/main/packaging/rulemaker.service");

  private static final String DATABASE_UNIT =
      """
      [Service]
      ExecStart=/bin/sleep infinity
      ExecStop=/bin/sh -c 'echo db >> /shared/stopped'
      Restart=always
      """;

  private static final String WEB_SCRIPT =
      """
      #!/bin/sh
      case $1 in
        start) setsid sleep infinity > /dev/null 2>&1 & echo $! > /run/web.pid ;;
        stop) [ -e /run/web.pid ] || exit 0
              sleep 5; kill "$(cat /run/web.pid)" && echo web >> /shared/stopped; rm /run/web.pid ;;
        status) [ -e /run/web.pid ] || exit 3
                [ -e /run/helper.pid ] && exit 0
                setsid sleep infinity > /dev/null 2>&1 & echo $! > /run/helper.pid ;;
      esac
      """;

  private static final String CONFIGURATION =
      """
      primitive db systemd:db op monitor interval=1s
      primitive web lsb:web op monitor interval=1s
      group site db web
      property stonith-enabled=false
      """;

  @Test
  void clusterControlsItsResourcesUntilShutdown() throws LabException, IOException {
    try (LiveCluster cluster = LiveCluster.bare("systemd", LabPlan.numbered(1), "systemctl")) {
      Lab lab = cluster.lab();
      start(cluster);
      assertDaemonsInheritNoMemoryProtection(cluster);

      lab.run(HOST, "systemctl", "kill", "--signal=KILL", "db");
      cluster.await(
          "the failure is logged as a warning",
          () ->
              lab.run(HOST, "journalctl", "--unit=rulemaker", "--priority=warning")
                  .contains("Operation 'db monitor every 1s' returned exit code 7"));
      Path stopped = lab.hostDirectory("").resolveSibling("shared").resolve("stopped");
      cluster.await("the group is stopped for recovery", () -> Files.exists(stopped));
      awaitRunning(cluster);
      assertEquals(
          "0", lab.run(HOST, "systemctl", "show", "-P", "NRestarts", "db").strip(), "restarts");

      Files.delete(stopped);
      lab.attempt(HOST, "systemctl", "poweroff");
      cluster.await("the host has shut down", () -> !lab.isOn(HOST));
      assertEquals(List.of("web", "db"), Files.readAllLines(stopped));
    }
  }

  /** Checks a daemon that the start operation left, and one that a monitor left. */
  private static void assertDaemonsInheritNoMemoryProtection(LiveCluster cluster)
      throws LabException {
    Lab lab = cluster.lab();
    cluster.await(
        "the monitor starts a daemon",
        () -> lab.attempt(HOST, "test", "-s", "/run/helper.pid").succeeded());
    String show = "cd /proc/$(%s); echo $(cat oom_score_adj) $(grep ^0:: cgroup)";
    String service =
        lab.script(HOST, show.formatted("systemctl show -P MainPID rulemaker")).strip();
    assertTrue(service.matches("500 0::/[^/]+/rulemaker.service"), service);
    for (String file : List.of("/run/web.pid", "/run/helper.pid")) {
      String daemon = lab.script(HOST, show.formatted("cat " + file)).strip();
      assertTrue(daemon.matches("0 0::/[^/]+/system.slice/[^/]+\\.scope"), file + ": " + daemon);
    }
  }

  private static void start(LiveCluster cluster) throws LabException, IOException {
    Lab lab = cluster.lab();
    lab.useSystemd(HOST);
    // Stopping web takes longer than this timeout, so the service must extend it.
    String unit =
        Files.readString(UNIT)
            .replace("/usr/bin/rulemaker", "/usr/local/bin/rulemaker")
            // A negative value needs CAP_SYS_RESOURCE, which a container may lack.
            .replace("OOMScoreAdjust=-1000", "OOMScoreAdjust=500")
            .replaceFirst("TimeoutStopSec=.*", "TimeoutStopSec=3s");
    lab.write(HOST, "/etc/systemd/system/rulemaker.service", "644", unit);
    lab.write(HOST, "/etc/systemd/system/db.service", "644", DATABASE_UNIT);
    lab.write(HOST, "/etc/init.d/web", "755", WEB_SCRIPT);
    lab.write(HOST, "/tmp/site.crm", "644", CONFIGURATION);
    String member = HOST + "=" + lab.plan().host(HOST).address();
    lab.run(HOST, "rulemaker", "cluster", "init", "demo", member);
    lab.run(HOST, "systemctl", "enable", "--now", "rulemaker");
    cluster.settle();
    String file = lab.file(HOST, "/tmp/site.crm").toString();
    cluster.command(HOST, "configure", "load", file, "--force");
    awaitRunning(cluster);
  }

  private static void awaitRunning(LiveCluster cluster) throws LabException {
    cluster.settle();
    cluster.await("web runs", () -> !cluster.nodesOf("web").isEmpty());
  }
}
