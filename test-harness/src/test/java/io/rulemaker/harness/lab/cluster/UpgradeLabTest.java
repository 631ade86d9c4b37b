package io.rulemaker.harness.lab.cluster;

import static io.rulemaker.harness.lab.cluster.PackagedHosts.FIRST;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Upgrades a cluster from {@link BareHosts#packagedBefore} as {@code upgrade.md} describes. */
@Tag("long")
class UpgradeLabTest {
  private static final String SECOND = "node2";
  private static final String THIRD = "node3";

  /** Without this policy, the resource would move to the first node. */
  private static final String POLICY =
      """
      package site.home;

      import io.rulemaker.rules.fact.ConfiguredResource;
      import io.rulemaker.rules.place.LocationScore;

      rule "db prefers node2"
      when
          ConfiguredResource( id == "db" )
      then
          insertLogical( new LocationScore( "db", "node2", 100, "home" ) );
      end
      """;

  private static final String RECORD_ACTIONS =
      "echo '[ $1 = monitor ] || echo $1 $(hostname) >> /shared/actions' > /etc/held.db";

  /** Prints the key of a node and the policies. */
  private static final String DURABLE_STATE =
      """
      sha256sum /etc/rulemaker/node.key
      rulemaker cluster keys list --own
      rulemaker policy list | grep -o home.drl
      """;

  private PackagedHosts hosts;
  private Lab lab;

  @BeforeEach
  void boot() throws LabException, IOException {
    hosts = PackagedHosts.boot("upgrade", 3, BareHosts.packagedBefore());
    lab = hosts.lab();
    BareHosts.share(lab, BareHosts.packaged(), "after.deb");
    hosts.onAll(RECORD_ACTIONS);
  }

  @AfterEach
  void down() throws LabException {
    if (hosts != null) {
      hosts.close();
    }
  }

  private String member(String host) throws LabException {
    return host + "=" + lab.plan().host(host).address();
  }

  @Test
  void upgradesClusterWithFenceDevice() throws LabException {
    hosts.create(member(FIRST), member(SECOND), member(THIRD));
    hosts.configure("primitive power stonith:fence_lab");

    upgradeAndFailOver(List.of(FIRST, SECOND, THIRD));
  }

  @Test
  void upgradesClusterWithWitnessAndWatchdogs() throws LabException {
    hosts.createWithWitness(THIRD, member(FIRST), member(SECOND));

    upgradeAndFailOver(List.of(FIRST, SECOND));
  }

  private void upgradeAndFailOver(List<String> members) throws LabException {
    lab.write(FIRST, "/tmp/home.drl", "644", POLICY);
    hosts.on(FIRST, "rulemaker policy load /tmp/home.drl");
    hosts.configure("primitive db ocf:test:Held op monitor interval=2s\nlocation l db 10: node1");
    hosts.await(SECOND, "test -e /run/held.db");
    String state = hosts.on(FIRST, DURABLE_STATE);
    String history = hosts.on(FIRST, "rulemaker configure history");
    List<String> power = lab.powerLog();

    install();
    restart(members);

    assertEquals("start node2", hosts.on(FIRST, "cat /shared/actions"));
    assertEquals(power, lab.powerLog(), "a host was reset");
    assertEquals(state, hosts.on(FIRST, DURABLE_STATE));
    assertHistoryContinues(history, hosts.on(FIRST, "rulemaker configure history"));

    hosts.on(SECOND, "systemctl disable rulemaker");
    lab.powerOff(SECOND);
    hosts.await(FIRST, "test -e /run/held.db");
    assertEquals("start node2\nstart node1", hosts.on(FIRST, "cat /shared/actions"));
    assertTrue(hosts.on(FIRST, "rulemaker fence history").contains(SECOND));
  }

  /** Installs the package without any preparation, and lets the old services work afterwards. */
  private void install() throws LabException {
    for (String host : lab.plan().hostNames()) {
      lab.runWithin(
          Duration.ofMinutes(5),
          host,
          "apt-get",
          "install",
          "--yes",
          "--reinstall",
          "/shared/after.deb");
    }
    hosts.onAll(
        "for p in $(pgrep -f '[W]orkerMain'); do kill -9 $p; tail --pid $p -f /dev/null; done");
    hosts.on(
        FIRST, "rulemaker configure primitive late ocf:test:Held op monitor interval=2s --wait");
    hosts.await(FIRST, "rulemaker status | grep Healthy");
  }

  private void restart(List<String> members) throws LabException {
    hosts.on(FIRST, "rulemaker property set maintenance-mode=true");
    for (String host : members) {
      hosts.await(host, "{ rulemaker status || :; } | grep -i maintenance");
    }
    for (String host : lab.plan().hostNames()) {
      String unit = members.contains(host) ? "rulemaker" : "rulemaker-witness";
      hosts.on(host, "rulemaker cluster upgrade --local; systemctl restart " + unit);
      if (members.contains(host)) {
        // A worker can outlive the old service, whose release then stays until the next start.
        hosts.await(host, "! pgrep -f '^/usr/lib/rulemaker/runtime/'");
        hosts.on(host, "test ! -e /usr/lib/rulemaker/runtime || systemctl restart rulemaker");
      }
      hosts.on(host, "test ! -e /usr/lib/rulemaker/runtime");
    }
    hosts.awaitOnline(members.size());
    if (!members.contains(THIRD)) {
      hosts.await(FIRST, "{ rulemaker status || :; } | grep 'has a vote'");
    }
    hosts.on(FIRST, "rulemaker property set maintenance-mode=false");
    hosts.on(FIRST, "/usr/lib/rulemaker/commands/crm_resource --wait");
    hosts.await(FIRST, "rulemaker status | grep Healthy");
  }

  private static void assertHistoryContinues(String before, String after) {
    assertTrue(before.lines().count() > 2, before);
    List<String> entries = after.replaceAll(" +", " ").lines().toList();
    assertTrue(
        entries.containsAll(before.replaceAll(" +", " ").lines().toList()), before + "\n" + after);
  }
}
