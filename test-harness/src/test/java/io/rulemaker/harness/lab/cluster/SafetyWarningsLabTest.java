package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Verifies that all members of an idle cluster report a warning when a data directory is on a
 * read-only or full file system.
 */
@Tag("long")
class SafetyWarningsLabTest {
  private static final List<String> HOSTS = List.of("node1", "node2", "node3");
  private static final String DATA = "/var/lib/rulemaker";

  private static final String AGENT_WITH_A_DEEP_CHECK =
      """
      #!/bin/sh
      case $1 in
        start) : > /run/deep ;;
        stop) rm -f /run/deep ;;
        monitor)
          while [ "$OCF_RESKEY_CRM_meta_interval" = 3000 ] && [ -e /shared/slow ]; do sleep 0.2; done
          [ -e /run/deep ] || exit 7 ;;
        meta-data) echo '<resource-agent name="Deep"><parameters/><actions/></resource-agent>' ;;
        *) exit 3 ;;
      esac
      """;

  private LiveCluster cluster;
  private Lab lab;

  @Test
  void allMembersWarnAboutUnwritableDataDirectoryAndDisabledFencing() throws LabException {
    try (LiveCluster started = LiveCluster.start("warn", LabPlan.numbered(3), "curl", "ps")) {
      cluster = started;
      lab = started.lab();
      cluster.command("node1", "configure", "primitive", "power", "stonith:fence_lab");
      cluster.command("node1", "property", "set", "stonith-enabled=true");
      enableHttps("node3");
      cluster.await("node3 is healthy", () -> health("node3").equals("ok\n200"));

      lab.script("node3", "mount --bind -o ro " + DATA + " " + DATA);
      awaitOnAllMembers("node3 is not writable (" + DATA + "/cib: Read-only file system)");
      cluster.await(
          "node3 is unhealthy",
          () -> health("node3").equals("degraded: data-directory-unwritable\n503"));
      lab.script("node3", "umount --lazy " + DATA);
      awaitNoWarnings();

      String leader = cluster.status().path("leader").asText();
      lab.faults().fillDisk(leader);
      awaitOnAllMembers(leader + " is not writable (" + DATA + "/cib: ");
      String follower = lab.plan().hostsExcept(leader).get(0);
      cluster.await(
          follower + " is degraded",
          () -> health(follower).equals("degraded: data-directory-unwritable\n200"));
      lab.faults().freeDiskSpace(leader);
      awaitNoWarnings();

      assertEquals(0, lab.attempt("node2", "rulemaker", "fence", "check").exitCode());
      cluster.command("node1", "property", "set", "stonith-enabled=false");
      awaitOnAllMembers("WARNING: Fencing is disabled.");
      String check = lab.script("node2", "rulemaker fence check || echo exit $?");
      assertTrue(check.contains("Fencing is disabled") && check.endsWith("exit 1\n"), check);
    }
  }

  @Test
  void reportsAMonitorThatWaitsForAnotherOperation() throws LabException {
    try (LiveCluster started = LiveCluster.start("late", LabPlan.numbered(3), "curl", "ps")) {
      cluster = started;
      lab = started.lab();
      for (String host : HOSTS) {
        lab.script(host, "mkdir -p /usr/lib/ocf/resource.d/test");
        lab.write(host, "/usr/lib/ocf/resource.d/test/Deep", "755", AGENT_WITH_A_DEEP_CHECK);
      }
      cluster.load(
          "node1",
          """
          primitive power stonith:fence_lab
          primitive db ocf:test:Deep op monitor interval=1s timeout=2s op monitor interval=3s timeout=120s
          property stonith-enabled=true
          """);
      enableHttps("node1");
      String token =
          cluster
              .json(
                  "node1",
                  "cluster",
                  "user",
                  "add",
                  "scraper",
                  "--role",
                  "viewer",
                  "--output-as=json")
              .path("token")
              .asText();

      lab.script("node1", "touch /shared/slow");
      awaitOnAllMembers("so the state of their resources is unknown: db_monitor_1000");
      String metrics =
          lab.run("node1", "curl", "-sku", "scraper:" + token, "https://127.0.0.1:9443/metrics");
      assertTrue(metrics.contains("rulemaker_safety_warning{kind=\"monitor-overdue\""), metrics);

      lab.script("node1", "rm /shared/slow");
      awaitNoWarnings();
    }
  }

  private void enableHttps(String host) throws LabException {
    cluster.command(host, "cluster", "console", "enable", "--port", "9443");
    cluster.await("the console is enabled", () -> !health(host).equals("000"));
    for (String threads : List.of("https", "local-socket", "tool-", "decisions")) {
      assertEquals("TS\n", schedulingClasses(host, threads), threads + " must not be real-time");
    }
    assertEquals("RR\n", schedulingClasses(host, "member"));
  }

  private String schedulingClasses(String host, String threadPrefix) throws LabException {
    return lab.script(
        host, "ps -eLo cls=,comm= | awk '$2 ~ /^" + threadPrefix + "/ { print $1 }' | sort -u");
  }

  private String health(String host) throws LabException {
    return lab.attempt(host, "curl", "-skw", "%{http_code}", "https://127.0.0.1:9443/health")
        .output();
  }

  private void awaitOnAllMembers(String warning) throws LabException {
    for (String host : HOSTS) {
      cluster.await(
          host + " shows: " + warning, () -> cluster.command(host, "status").contains(warning));
    }
  }

  private void awaitNoWarnings() throws LabException {
    for (String host : HOSTS) {
      cluster.await(
          host + " shows no warning", () -> !cluster.command(host, "status").contains("WARNING"));
    }
  }
}
