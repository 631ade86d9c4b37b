package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.PhysicalServers;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@code cluster watchdog} with real services and the lab's emulated watchdogs. */
@Tag("long")
class WatchdogLabTest {
  private static final List<String> FOUNDERS = List.of("node1", "node2", "node3");
  private static final String RUNNING = "/run/r.state";

  /** Like the real program, this one makes the device appear, unless it is a dry run. */
  private static final String MODPROBE =
      """
      #!/bin/sh
      [ "$1" = softdog ] || exit 0
      touch /dev/watchdog && mount --bind /dev/softdog /dev/watchdog
      """;

  private LiveCluster cluster;
  private Lab lab;

  @Test
  void enablesChangesAndDisablesWatchdogsOfAllMembers() throws LabException {
    String agent = "/usr/lib/ocf/resource.d/heartbeat/Dummy";
    try (LiveCluster hosts = LiveCluster.bare("watchdog", LabPlan.numbered(4), agent)) {
      cluster = hosts;
      lab = hosts.lab();
      create();
      refusesIfOneMemberCannotComply();
      revertsIfDeviceIsUnreliable();
      enablesAndChangesTimeout();
      resetsHungMemberAndArmsItAgain();
      armsMemberThatJoinsLater();
      disables();
    }
  }

  private void create() throws LabException {
    PhysicalServers.imitate(lab);
    lab.powerOff("node4");
    lab.script("node1", "rulemaker cluster init demo node1 node2 node3");
    Invitations.join(lab, "node1");
    for (String host : FOUNDERS) {
      lab.script(host, "lab-service enable; lab-service start");
    }
    cluster.settle();
    cluster.command("node1", "property", "set", "stonith-enabled=false", "loss-detection=3s");
    lab.script(
        "node1",
        """
        rulemaker configure primitive r ocf:heartbeat:Dummy params state=%s
        rulemaker resource move r node2 --wait
        """
            .formatted(RUNNING));
  }

  private void refusesIfOneMemberCannotComply() throws LabException {
    unloadDriver("node3");
    lab.write("node3", "/usr/local/sbin/modprobe", "755", "#!/bin/sh\necho no module >&2; false\n");
    String before = configuration();

    assertRefused("node3: /dev/watchdog does not exist, and softdog cannot be loaded (no module)");
    lab.write("node3", "/usr/local/sbin/modprobe", "755", MODPROBE);
    assertTrue(watchdog("enable", "--dry-run").contains("watchdog-timeout"));
    lab.script("node2", "setsid sleep 600 3> /dev/watchdog > /dev/null 2>&1 & echo $! > /run/user");
    assertRefused("node2: /dev/watchdog is in use by process");
    lab.script("node2", "kill $(cat /run/user)");

    assertEquals(before, configuration());
    assertFalse(exists("node3", "/dev/watchdog"), "the check loaded the driver");
    assertNoneArmed();
  }

  private void revertsIfDeviceIsUnreliable() throws LabException {
    String before = configuration();
    lab.script("node2", "mv /dev/watchdog.timeout /dev/hidden");

    assertRefused("node2: Watchdog /dev/watchdog does not report its timeout");

    assertNoneArmed();
    assertEquals(before, configuration());
    lab.script("node2", "mv /dev/hidden /dev/watchdog.timeout");
  }

  private void enablesAndChangesTimeout() throws LabException {
    String started = lab.run("node2", "stat", "-c", "%z", RUNNING);
    assertTrue(watchdog("enable").contains("node3: watchdog armed with a timeout of 5s"));
    lab.script("node1", "rulemaker fence check");
    for (String host : FOUNDERS) {
      lab.script(host, "echo 8 > /dev/watchdog.timeout");
    }

    String changed = watchdog("enable", "8s");

    assertTrue(changed.contains("node2: watchdog armed with a timeout of 8s"), changed);
    cluster.settle();
    assertEquals(started, lab.run("node2", "stat", "-c", "%z", RUNNING), "r was restarted");
  }

  private void resetsHungMemberAndArmsItAgain() throws LabException {
    assertTrue(exists("node2", RUNNING));
    int earlier = lab.powerLog().size();
    // If node2 rejoined right after its reset, r would start there again.
    lab.script("node2", "lab-service disable; kill -STOP $(lab-service pid)");
    cluster.await(
        "r fails over", 120_000, () -> exists("node1", RUNNING) || exists("node3", RUNNING));
    assertTrue(wasReset("node2", earlier), "r started before node2 was reset");
    cluster.await("node2 boots", () -> lab.isOn("node2"));
    lab.script("node2", "lab-service start");
    cluster.await("node2 arms its watchdog after the reboot", () -> isArmed("node2"));
    cluster.settle();

    lab.script("node3", "lab-service stop");
    assertRefused("node3: it is unreachable");
    unloadDriver("node3"); // as a reboot does
    lab.script("node3", "lab-service start");
    cluster.await("node3 loads the driver again", () -> isArmed("node3"));
  }

  private void armsMemberThatJoinsLater() throws LabException {
    lab.powerOn("node4");
    Invitations.join(lab, "node1", "--member node4");
    lab.script("node4", "lab-service enable; lab-service start");
    cluster.await("node4 arms its watchdog", () -> isArmed("node4"));
    cluster.settle();
  }

  private void disables() throws LabException {
    int earlier = lab.powerLog().size();
    cluster.command("node1", "property", "set", "stonith-enabled=false");

    watchdog("disable");

    assertNoneArmed();
    Lab.pause(10_000); // longer than the timeout
    assertEquals(earlier, lab.powerLog().size(), "a disarmed watchdog reset its host");
  }

  private void unloadDriver(String host) throws LabException {
    lab.script(
        host,
        """
        touch /dev/softdog; mount --bind /dev/watchdog /dev/softdog
        umount /dev/watchdog; rm /dev/watchdog
        """);
  }

  private String watchdog(String... arguments) throws LabException {
    return lab.script("node1", "rulemaker cluster watchdog " + String.join(" ", arguments));
  }

  private void assertRefused(String reason) throws LabException {
    String output = lab.script("node1", "rulemaker cluster watchdog enable 2>&1 || echo exit $?");
    assertTrue(output.contains(reason) && output.endsWith("exit 1\n"), output);
  }

  private void assertNoneArmed() throws LabException {
    for (String host : FOUNDERS) {
      cluster.await(host + " is not armed", () -> !isArmed(host));
    }
  }

  private String configuration() throws LabException {
    return cluster.command("node1", "configure", "show");
  }

  private boolean wasReset(String host, int earlierEvents) throws LabException {
    return lab.powerLog().stream()
        .skip(earlierEvents)
        .anyMatch(event -> event.endsWith("off " + host));
  }

  private boolean isArmed(String host) throws LabException {
    return lab.isOn(host) && exists(host, "/run/rulemaker/node.sock.watchdog");
  }

  private boolean exists(String host, String file) throws LabException {
    return lab.attempt(host, "test", "-e", file).succeeded();
  }
}
