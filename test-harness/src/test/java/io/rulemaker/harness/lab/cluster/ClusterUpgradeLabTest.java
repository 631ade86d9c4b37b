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

/**
 * Upgrades a cluster to a {@link NextRelease} under systemd, with a reboot between the
 * installations, while a client writes to PostgreSQL.
 */
@Tag("long")
class ClusterUpgradeLabTest {
  private static final String SECOND = "node2";
  private static final String THIRD = "node3";

  /** Only the status holds the attribute and the ticket that this resource needs. */
  private static final String DEPENDENT =
      """
      primitive app ocf:test:Held op monitor interval=2s
      location app-needs-mark app rule -inf: not_defined mark
      rsc_ticket app-needs-site site: app loss-policy=stop
      """;

  private static final String RECORD_ACTIONS =
      "echo '[ $1 = monitor ] || echo $1 $(hostname) >> /shared/actions' > /etc/held.app";

  private static final String WRITE =
      """
      for i in $(seq 100000); do
        [ ! -e /shared/stop ] || break
        psql -qc "insert into orders values ($i)" 'postgresql://postgres@%s?connect_timeout=20' \\
          && echo $i >> /shared/written || echo $i >> /shared/failed
        sleep 0.5
      done
      touch /shared/stopped
      """
          .formatted(PafLabTest.ADDRESS);

  private PackagedHosts hosts;
  private Lab lab;

  @BeforeEach
  void boot() throws LabException, IOException {
    hosts = PackagedHosts.boot("next", 3);
    lab = hosts.lab();
    NextRelease.share(lab);
    hosts.onAll(RECORD_ACTIONS);
    hosts.onAll("echo 'd /run/postgresql 2775 postgres postgres' > /etc/tmpfiles.d/paf.conf");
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
  void withAFenceDeviceAndAnExecutor() throws LabException {
    hosts.create(member(FIRST), member(SECOND));
    Invitations.join(lab, FIRST, THIRD);
    hosts.on(THIRD, "systemctl enable --now rulemaker");
    hosts.awaitOnline(3);

    upgrade(
        PafLabTest.CONFIGURATION
            + "location members-only dbs resource-discovery=never -inf: node3\n",
        THIRD);
  }

  @Test
  void withAWitnessAndWatchdogs() throws LabException {
    hosts.createWithWitness(THIRD, member(FIRST), member(SECOND));

    upgrade(PafLabTest.CONFIGURATION.replaceFirst("primitive power.*\n", ""), FIRST);
  }

  private void upgrade(String configuration, String appHost) throws LabException {
    startServices(configuration, appHost);
    String started = sql("select pg_postmaster_start_time()");
    List<String> power = lab.powerLog();
    lab.write(THIRD, "/root/write", "755", WRITE);
    lab.script(THIRD, "setsid sh /root/write < /dev/null > /dev/null 2>&1 &");

    install(SECOND);
    hosts.await(FIRST, "rulemaker cluster upgrade 2>&1 | grep 'different packages'");
    hosts.on(SECOND, "systemctl stop rulemaker");
    lab.powerOff(SECOND);
    lab.powerOn(SECOND);
    hosts.await(SECOND, "rulemaker status | grep Healthy");
    List<String> afterReboot = lab.powerLog();
    assertEquals(power.size() + 2, afterReboot.size(), afterReboot.toString());
    install(FIRST);
    install(THIRD);
    hosts.await(FIRST, "rulemaker cluster upgrade --dry-run");

    String output =
        lab.runWithin(
            Duration.ofMinutes(5), FIRST, "rulemaker", "cluster", "upgrade", "--timeout=4min");

    assertTrue(
        output.contains("The upgrade is complete") && !output.contains("is installed"), output);
    hosts.await(FIRST, "rulemaker status | grep Healthy");
    assertTrue(hosts.on(SECOND, "rulemaker cluster upgrade").contains("Nothing to change"));
    assertEquals("start " + appHost, hosts.on(FIRST, "cat /shared/actions"));
    assertEquals(started, sql("select pg_postmaster_start_time()"));
    assertEquals(afterReboot, lab.powerLog());
    assertEquals("1", hosts.on(SECOND, "ls /usr/lib/rulemaker/releases | grep -cv newest"));
    hosts.on(FIRST, "touch /shared/stop");
    hosts.await(FIRST, "test -e /shared/stopped");
    assertEquals(hosts.on(FIRST, "cat /shared/written"), sql("select id from orders order by id"));
    hosts.on(FIRST, "test ! -e /shared/failed");
  }

  private void startServices(String configuration, String appHost) throws LabException {
    hosts.on(FIRST, PafLabTest.CREATE_PRIMARY + PafLabTest.CONNECT);
    hosts.on(SECOND, PafLabTest.CREATE_STANDBY + PafLabTest.CONNECT);
    hosts.configure(configuration + DEPENDENT);
    hosts.on(appHost, "/usr/lib/rulemaker/commands/crm_attribute -l reboot -n mark -v 1");
    hosts.on(FIRST, "rulemaker ticket grant site --force");
    hosts.await(appHost, "test -e /run/held.app");
    hosts.await("db accepts writes", () -> sql("create table orders (id int)") != null);
  }

  private void install(String host) throws LabException {
    lab.runWithin(
        Duration.ofMinutes(5), host, "dpkg", "--no-triggers", "--install", "/shared/next.deb");
  }

  private String sql(String statement) throws LabException {
    return PafLabTest.sql(lab, PafLabTest.ADDRESS, statement);
  }
}
