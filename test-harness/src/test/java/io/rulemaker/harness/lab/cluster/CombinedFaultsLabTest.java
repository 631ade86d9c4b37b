package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests faults that coincide with a planned operation or with another safeguard. */
@Tag("system")
class CombinedFaultsLabTest {
  private static final String FENCE_DEVICE =
      """
      primitive power stonith:fence_lab
      property stonith-enabled=true
      """;

  /**
   * An instance is active while its file in {@code /shared/active} exists. A migration waits while
   * {@code /shared/hold} exists, and a recurring monitor fails without a network link.
   */
  private static final String AGENT =
      """
      #!/bin/sh
      prefix=/shared/active/${OCF_RESKEY_service:-$OCF_RESOURCE_INSTANCE}
      file=$prefix@$(hostname)
      case $1 in
        start) hostname >> /shared/starts; touch "$file" ;;
        stop) rm -f "$file" ;;
        monitor)
          [ -e "$file" ] || exit 7
          [ "${OCF_RESKEY_CRM_meta_interval:-0}" = 0 ] || grep -q 1 /sys/class/net/eth0/carrier ;;
        migrate_to)
          touch /shared/migrating
          while [ -e /shared/hold ]; do sleep 0.1; done
          mv "$file" "$prefix@$OCF_RESKEY_CRM_meta_migrate_target" ;;
        migrate_from) [ -e "$file" ] ;;
        validate-all) ;;
        meta-data)
          echo '<resource-agent name="Marker"><version>1.0</version><parameters>'
          echo '<parameter name="service"><content type="string"/></parameter></parameters><actions>'
          printf '<action name="%s" timeout="20s"/>' start stop monitor migrate_to migrate_from
          echo '</actions></resource-agent>' ;;
        *) exit 3 ;;
      esac
      """;

  private LiveCluster cluster;
  private Lab lab;
  private String leader;
  private List<String> followers;

  @AfterEach
  void closeLab() throws LabException {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void leaderCannotLeaveBesideReadOnlyDisk() throws LabException {
    start(3, new RulemakerStack());
    String broken = followers.get(0);
    String home = followers.get(1);
    cluster.load(
        leader,
        FENCE_DEVICE
            + "primitive db ocf:test:Marker op monitor interval=1s\nlocation home db 100: "
            + home);
    makeReadOnly(broken);
    awaitStatus("no, " + broken + " cannot store a vote in time");

    String refusal = lab.script(leader, "rulemaker cluster leave 2>&1 || echo exit $?");
    assertTrue(
        refusal.contains("fix the disk of " + broken) && refusal.endsWith("exit 107\n"), refusal);
    assertEquals(leader, cluster.status().path("leader").asText());
    assertEquals(List.of("db@" + home), instances());
    assertEquals(List.of(home), starts());
  }

  @Test
  void standbyEvacuatesMemberOfPairWithReadOnlyDisk() throws LabException {
    start(2, new RulemakerStack());
    String broken = followers.get(0);
    cluster.load(
        leader,
        FENCE_DEVICE
            + "primitive vm ocf:test:Marker meta allow-migrate=true op monitor interval=1s\n"
            + "location home vm 100: "
            + broken);
    assertEquals(List.of("vm@" + broken), instances());
    makeReadOnly(broken);

    cluster.command(leader, "node", "standby", broken);
    cluster.await("vm moves", () -> instances().equals(List.of("vm@" + leader)));
  }

  @Test
  void restartLoopOfIsolatedMemberEndsBeforeFailover() throws LabException {
    start(3, RulemakerStack.withWatchdogs());
    String home = followers.get(0);
    // The start delay leaves the member idle for long enough to feed its watchdog.
    cluster.load(
        leader,
        """
        primitive db ocf:test:Marker op monitor interval=1s op start start-delay=1s
        location home db 100: %s
        property stonith-enabled=true stonith-watchdog-timeout=-1 no-quorum-policy=freeze
        """
            .formatted(home));
    cluster.await("db starts", () -> instances().equals(List.of("db@" + home)));
    lab.script(home, "lab-service disable");
    int earlier = lab.powerLog().size();

    lab.network().unplug(home);
    cluster.await("db fails over", () -> !starts().stream().allMatch(home::equals));
    boolean reset = lab.powerLog().stream().skip(earlier).anyMatch(line -> line.contains(home));
    assertTrue(reset || !instances().contains("db@" + home), "db is active on two hosts");
    Lab.pause(4_000);
    assertFalse(
        starts().stream().dropWhile(home::equals).anyMatch(home::equals),
        "db restarted on the isolated member after the failover");
  }

  @Test
  void ruleChangeDuringInterruptedMigrationLeavesOneInstance() throws LabException {
    start(3, new RulemakerStack());
    String target = followers.get(0);
    String bystander = followers.get(1);
    defineVm("ne", leader);
    cluster.await("vm starts", () -> instances().equals(List.of("old@" + leader)));
    lab.run(leader, "touch", "/shared/hold");
    defineVm("ne", target);
    cluster.await(
        "the migration begins",
        () -> lab.attempt(leader, "test", "-e", "/shared/migrating").exitCode() == 0);

    defineVm("eq", target);
    lab.powerOff(bystander);
    Lab.pause(4_000); // Longer than the loss detection time, so that the transition is aborted.
    lab.run(leader, "rm", "/shared/hold");
    cluster.await("vm restarts", () -> instances().contains("new@" + target));
    assertEquals(List.of("new@" + target), instances());
    cluster.settle();
    assertEquals(List.of("new@" + target), instances());
  }

  /** Replaces the configuration without waiting. The comparison ne selects the old parameters. */
  private void defineVm(String comparison, String home) throws LabException {
    String text =
        """
        node 1: node1
        node 2: node2
        node 3: node3
        primitive vm ocf:test:Marker params 2: rule #uname %s none service=old params 1: service=new \
          meta allow-migrate=true op monitor interval=1s op migrate_to timeout=120s
        location home vm 100: %s
        """
            .formatted(comparison, home);
    lab.write(leader, "/tmp/vm.crm", "644", text + FENCE_DEVICE + "property loss-detection=2s\n");
    lab.run(leader, "rulemaker", "configure", "replace", "/tmp/vm.crm");
  }

  private void start(int members, RulemakerStack stack) throws LabException {
    cluster =
        LiveCluster.start(
            "combined", stack.lossDetection(Duration.ofSeconds(2)), LabPlan.numbered(members));
    lab = cluster.lab();
    for (String host : lab.plan().hostNames()) {
      lab.script(
          host, "mkdir -p /usr/lib/ocf/resource.d/test /shared/active; touch /shared/starts");
      lab.write(host, "/usr/lib/ocf/resource.d/test/Marker", "755", AGENT);
    }
    cluster.settle();
    leader = cluster.status().path("leader").asText();
    followers = lab.plan().hostsExcept(leader);
  }

  private void makeReadOnly(String host) throws LabException {
    lab.script(host, "mount --bind -o ro /var/lib/rulemaker /var/lib/rulemaker");
    awaitStatus(host + " is not writable");
  }

  private void awaitStatus(String text) throws LabException {
    cluster.await("status shows: " + text, () -> cluster.command(leader, "status").contains(text));
  }

  private List<String> instances() throws LabException {
    return lab.run(leader, "ls", "/shared/active").lines().toList();
  }

  /** Returns the host of each start so far, in order. */
  private List<String> starts() throws LabException {
    return lab.run(leader, "cat", "/shared/starts").lines().toList();
  }
}
