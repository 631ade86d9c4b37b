package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.fixtures.ClassArchive;
import io.rulemaker.harness.lab.GuestImage;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabIo;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.failover.FailoverSetup;
import io.rulemaker.membership.Reply;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the real {@code fence_scsi} on an iSCSI disk while the members change. It uses the packages
 * most recently built by {@code ./package}, on guest kernels.
 */
@Tag("long")
class ScsiKeysLabTest {
  private static final long LIMIT_MS = 600_000;
  private static final long POLL_MS = 3_000;
  private static final String FIRST = "node1";
  private static final String WRITE = "dd if=/dev/zero of=/dev/sda bs=4k count=1 oflag=direct";
  private static final String START = "lab-service enable; systemctl start --no-block rulemaker";

  private final RulemakerStack stack = new RulemakerStack();
  private Lab lab;

  @Test
  void onlyLostNodeLosesAccessAfterMembersAreRemovedAndAdded() throws LabException {
    Path packages = Path.of("..", GuestImage.DEFAULT_PACKAGES);
    assumeTrue(
        GuestImage.unmetRequirement().isEmpty(), () -> GuestImage.unmetRequirement().orElseThrow());
    assumeTrue(Files.isDirectory(packages), "there are no packages: run ./package");
    List<LabHost> hosts = new ArrayList<>(LabPlan.numbered(4));
    hosts.add(new LabHost("storage", "10.77.0.5", true));
    LabPlan plan = LabPlan.temporary("keys", hosts, 512, ClassArchive.program());
    try (Lab guests = Lab.create(plan.withGuests(GuestImage.build(packages)))) {
      lab = guests;
      install();
      awaitUnfenced(List.of(FIRST, "node2", "node3", "node4"));

      lab.run(FIRST, "rulemaker", "cluster", "remove", "node2");
      awaitUnfenced(List.of(FIRST, "node3", "node4"));
      assertOnlyTargetLosesAccess("node4", List.of(FIRST, "node3"));

      lab.powerOff("node4");
      lab.network().heal();
      lab.powerOn("node4");
      awaitUnfenced(List.of(FIRST, "node3", "node4"));
      addAsNewHost("node2");
      awaitUnfenced(List.of(FIRST, "node2", "node3", "node4"));
      lab.run(FIRST, "rulemaker", "fence", "check");
      assertOnlyTargetLosesAccess("node2", List.of(FIRST, "node3", "node4"));
    }
  }

  private void install() throws LabException {
    stack.install(lab);
    String functions =
        LabIo.resource(FailoverSetup.class, "common.sh")
            + LabIo.resource(FailoverSetup.class, "scsi.sh");
    lab.script("storage", functions + "serve_storage; systemctl stop lab-journal");
    for (LabHost member : lab.plan().members()) {
      // The agent must work without the package rulemaker-commands.
      lab.script(member.name(), functions + "prepare; rm /usr/sbin/corosync-cmapctl; " + START);
    }
    await("the cluster forms", () -> stack.isSettled(lab, FIRST, lab.plan().members()));
    stack.load(
        lab,
        FIRST,
        """
        op_defaults timeout=90s
        primitive disks stonith:fence_scsi params devices=/dev/sda \\
          pcmk_host_list="node1 node2 node3 node4" meta provides=unfencing
        property stonith-enabled=true
        """);
  }

  private void addAsNewHost(String host) throws LabException {
    String key = lab.script(host, "cat /run/cluster.key").strip();
    lab.script(FIRST, "fence_scsi --action=off --key=" + key + " --devices=/dev/sda");
    lab.script(host, "systemctl stop rulemaker; rulemaker cluster destroy --yes");
    assertFalse(canWrite(host), "a host without a key must not be able to write");
    Invitations.join(lab, FIRST, "--member " + host);
    lab.script(host, START);
  }

  /** Waits until exactly these members are connected and can write. A removed one keeps its key. */
  private void awaitUnfenced(List<String> members) throws LabException {
    List<LabHost> hosts =
        lab.plan().members().stream().filter(host -> members.contains(host.name())).toList();
    String registered = "sg_persist -n -i -k -d /dev/sda | grep '^ *0x' | sort -u | wc -l";
    await(
        members + " are unfenced",
        () ->
            stack.isSettled(lab, FIRST, hosts)
                && lab.script(FIRST, registered).strip().equals("4"));
    assertEquals(members, writers(members));
  }

  private void assertOnlyTargetLosesAccess(String target, List<String> others) throws LabException {
    long startMs = System.currentTimeMillis();
    for (String other : others) {
      lab.network().cut(target, other);
    }
    await(target + " is reported as fenced", () -> isFenced(target, startMs));
    List<String> all = new ArrayList<>(others);
    all.add(target);
    assertEquals(others, writers(all));
    // The target still reaches the disk, so only the reservation has stopped its write.
    lab.script(target, "dd if=/dev/sda of=/dev/null bs=4k count=1 iflag=direct");
  }

  private boolean isFenced(String target, long sinceMs) throws LabException {
    return stack.state(lab, FIRST).map(Reply.State::fencings).orElse(List.of()).stream()
        .filter(event -> event.target().equals(target) && event.atMs() > sinceMs)
        .anyMatch(
            event -> !event.action().equals("on") && !event.outcome().matches("pending|failed"));
  }

  private List<String> writers(List<String> hosts) throws LabException {
    List<String> writers = new ArrayList<>();
    for (String host : hosts) {
      if (canWrite(host)) {
        writers.add(host);
      }
    }
    return writers;
  }

  private boolean canWrite(String host) throws LabException {
    return lab.attempt(host, WRITE.split(" ")).succeeded();
  }

  /** Polls slowly, because each query takes processor time from a guest. */
  private static void await(String what, WebCluster.Condition condition) throws LabException {
    WebCluster.await(
        what,
        LIMIT_MS,
        () -> {
          Lab.pause(POLL_MS);
          return condition.holds();
        });
  }
}
