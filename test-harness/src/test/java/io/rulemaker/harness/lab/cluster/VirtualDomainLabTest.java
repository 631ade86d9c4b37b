package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.rulemaker.common.BundledFiles;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabIo;
import io.rulemaker.harness.lab.LabPlan;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Migrates a QEMU guest between the two followers with {@code VirtualDomain}. A libvirt hook
 * records what happens to the guest, independently of the cluster.
 */
@Tag("long")
class VirtualDomainLabTest {
  private static final long LIMIT_MS = 180_000;
  private static final String GUEST =
      """
      primitive guest ocf:heartbeat:VirtualDomain params config=/shared/guest.xml \
      hypervisor=qemu:///system migration_transport=tcp migration_speed=1 force_stop=true \
      meta allow-migrate=true op monitor interval=20s timeout=60s op start timeout=90s \
      op stop timeout=90s op migrate_to timeout=%ds op migrate_from timeout=60s
      """;
  private static final String CLUSTER =
      """
      primitive power stonith:fence_lab
      location first guest 200: %s
      location second guest 100: %s
      property stonith-enabled=true stonith-action=off
      """;

  private LiveCluster cluster;
  private Lab lab;
  private String leader;
  private String source;
  private String target;

  @BeforeEach
  void bootGuest() throws LabException {
    cluster =
        LiveCluster.startWithLongTimeout(
            "vm", LabPlan.numbered(3), "libvirtd", "virsh", "qemu-system-x86_64");
    lab = cluster.lab();
    for (String host : lab.plan().hostNames()) {
      lab.script(host, BundledFiles.text(VirtualDomainLabTest.class, "libvirt.sh"));
      cluster.await("libvirt responds", () -> virsh(host, "domcapabilities").contains("<arch>"));
    }
    leader = cluster.status().path("leader").asText();
    source = lab.plan().hostsExcept(leader).get(0);
    target = lab.plan().hostsExcept(leader).get(1);
    cluster.load(leader, GUEST.formatted(60) + CLUSTER.formatted(source, target));
    assertRunsOn(source, List.of(source));
  }

  @AfterEach
  void removeLab() throws LabException {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void evacuatesAndReturnsWithoutBooting() throws LabException {
    cluster.command(leader, "node", "standby", source);
    assertRunsOn(target, List.of(source));

    cluster.command(leader, "node", "online", source);
    assertRunsOn(source, List.of(source));
  }

  @Test
  void editDoesNotInterruptMigration() throws LabException {
    beginMigration();
    cluster.command(leader, "resource", "meta", "guest", "priority=5");
    assertTrue(isCopying(), "the migration ended before the edit");

    assertRunsOn(target, List.of(source));
  }

  @Test
  void migratesBackIfMoveIsClearedDuringMigration() throws LabException {
    beginMigration();
    cluster.command(leader, "resource", "clear", "guest");
    assertTrue(isCopying(), "the migration ended before the edit");

    assertRunsOn(source, List.of(source));
  }

  @Test
  void recoversFromFailedMigration() throws LabException {
    beginMigration();
    long runningMs = System.currentTimeMillis();
    virsh(source, "domjobabort guest");

    assertRunsOn(target, List.of(source, target));
    assertReportsFailedMigration(runningMs);
    String output = lab.run(source, "rulemaker", "node", "output", "guest");
    assertTrue(output.contains("migrate_to"), output);
  }

  @Test
  void recoversFromTimedOutMigration() throws LabException {
    cluster.load(leader, GUEST.formatted(8));
    long runningMs = System.currentTimeMillis() + 8_000;
    cluster.command(leader, "resource", "move", "guest", target);

    assertRunsOn(target, List.of(source, target));
    assertReportsFailedMigration(runningMs);
  }

  @Test
  void bootsOnTargetIfSourceIsLost() throws LabException {
    powerOffDuringMigration(source);
    assertRunsOn(target, List.of(source, target));
  }

  @Test
  void bootsOnSourceIfTargetIsLost() throws LabException {
    powerOffDuringMigration(target);
    assertRunsOn(source, List.of(source, source));
  }

  @Test
  void completesMigrationIfLeaderIsLost() throws LabException {
    powerOffDuringMigration(leader);
    assertRunsOn(target, List.of(source));
  }

  private void beginMigration() throws LabException {
    cluster.command(leader, "resource", "move", "guest", target);
    cluster.await("the memory is being copied", this::isCopying);
  }

  private boolean isCopying() throws LabException {
    return virsh(source, "domjobinfo guest").contains("Memory remaining");
  }

  private void powerOffDuringMigration(String host) throws LabException {
    beginMigration();
    lab.powerOff(host);
    lab.script(lab.plan().hostsExcept(host).get(0), "echo off " + host + " >> /shared/guest.log");
    cluster.await(host + " is fenced", LIMIT_MS, () -> lab.fencedHosts().contains(host));
  }

  /**
   * Also asserts where the guest has booted, never beside another instance, and what was fenced.
   */
  private void assertRunsOn(String host, List<String> expectedBoots) throws LabException {
    cluster.await(
        "the guest runs on " + host,
        LIMIT_MS,
        () -> virsh(host, "domstate guest").contains("running"));
    cluster.settle();
    List<String> events =
        LabIo.get(
            "read the guest's log",
            () -> Files.readAllLines(lab.sharedDirectory().resolve("guest.log")));
    String evidence = events + "\n" + cluster.diagnostics();
    Set<String> active = new HashSet<>();
    List<String> boots = new ArrayList<>();
    for (String event : events) {
      String where = event.substring(event.indexOf(' ') + 1);
      if (event.startsWith("boot")) {
        assertEquals(Set.of(), active, evidence);
        boots.add(where);
      }
      if (event.startsWith("boot") || event.startsWith("incoming")) {
        active.add(where);
      } else {
        active.remove(where);
      }
    }
    assertEquals(expectedBoots, boots, evidence);
    assertEquals(Set.of(host), active, evidence);
    assertEquals(Set.of(host), cluster.nodesOf("guest"), evidence);
    assertTrue(
        lab.fencedHosts().stream().allMatch(each -> events.contains("off " + each)), evidence);
  }

  /** Checks the incident and the advice. The guest was still running at the given time. */
  private void assertReportsFailedMigration(long runningMs) throws LabException {
    String cause = "failed on " + source + "; its migrate_to failed";
    cluster.await(
        "the incident names the source",
        () -> lab.attempt(leader, "rulemaker", "incident", "show").output().contains(cause));
    JsonNode incident = cluster.json(leader, "incident", "show", "--json");
    long confirmedMs = incident.findPath("outages").path(0).path("confirmedMs").asLong();
    assertTrue(confirmedMs >= runningMs, incident.toString());
    String log = lab.run(leader, "cat", "/var/log/rulemaker/service.log");
    assertTrue(log.contains("'rulemaker node output guest' on " + source), log);
    assertFalse(log.contains("systemctl disable"), log);
  }

  private String virsh(String host, String command) throws LabException {
    return lab.attempt(host, "virsh", "-c", "qemu:///system", command).output();
  }
}
