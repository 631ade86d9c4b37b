package io.rulemaker.harness.lab.cluster;

import static io.rulemaker.harness.lab.cluster.PackagedHosts.FIRST;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the boot and shutdown of hardened hosts that have only IPv6 addresses. */
@Tag("long")
class BootLabTest {
  private static final String CONFIGURATION =
      """
      primitive power stonith:fence_lab
      primitive vip ocf:heartbeat:IPaddr2 params ip=fd77::100 cidr_netmask=64 op monitor interval=10s
      primitive guest ocf:test:Held op monitor interval=10s
      group site vip guest
      location home site 100: node3
      primitive db ocf:pacemaker:Stateful params state=/run/db.role
      clone dbs db meta promotable=true
      """;

  /** Like VirtualDomain, this resource needs a service of the host in order to stop. */
  private static final String GUEST =
      """
      cat > /etc/held.guest << 'END'
      . /usr/lib/ocf/lib/heartbeat/ocf-shellfuncs
      case $1 in
        start) systemctl start backend; systemd_drop_in 99-guest After backend.service ;;
        stop) sleep 1; systemctl -q is-active backend || exit 1 ;;
      esac
      END
      printf '[Service]\\nExecStart=sleep infinity\\n' > /etc/systemd/system/backend.service
      """;

  /**
   * A host is powered on after a delay, gets its address later, and resolves its peers later still.
   */
  private record Boot(String host, int powerSeconds, int addressSeconds, int nameSeconds) {}

  private static final List<List<Boot>> POWER_CUTS =
      List.of(
          List.of(
              new Boot("node1", 0, 0, 0), new Boot("node2", 0, 0, 0), new Boot("node3", 0, 0, 0)),
          List.of(
              new Boot("node3", 0, 0, 0), new Boot("node2", 15, 0, 0), new Boot("node1", 3, 0, 0)),
          List.of(
              new Boot("node2", 0, 0, 18),
              new Boot("node1", 0, 0, 18),
              new Boot("node3", 0, 0, 18)),
          List.of(
              new Boot("node1", 0, 40, 0),
              new Boot("node3", 2, 10, 0),
              new Boot("node2", 2, 36, 0)),
          List.of(
              new Boot("node3", 0, 0, 0), new Boot("node1", 1, 0, 0), new Boot("node2", 35, 0, 0)));

  private PackagedHosts hosts;
  private Lab lab;

  @BeforeEach
  void boot() throws LabException, IOException {
    hosts = PackagedHosts.boot("boot", 3);
    lab = hosts.lab();
    hosts.install("harden", "/usr/local/sbin/harden");
    hosts.onAll(GUEST + "harden install");
  }

  @AfterEach
  void down() throws LabException {
    if (hosts != null) {
      hosts.close();
    }
  }

  @Test
  void rollingRebootFencesNobodyButPowerFailureDoes() throws LabException {
    hosts.create("node1=fd77::1", "node2=[fd77::2]:7800", "node3");
    hosts.configure(CONFIGURATION);
    awaitServices();
    for (String host : lab.plan().hostNames()) {
      assertFalse(hosts.on(host, "journalctl -u rulemaker").contains("not confined"));
      lab.attempt(host, "systemctl", "poweroff");
      hosts.await(host + " has shut down", () -> !lab.isOn(host));
      lab.powerOn(host);
      awaitServices();
    }
    assertEquals(List.of(), lab.fencedHosts());

    hosts.on(FIRST, "rulemaker property set stonith-action=off");
    lab.powerOff("node3");
    hosts.await(FIRST, "ping -c 1 -W 1 fd77::100");
    assertEquals(List.of("node3"), lab.fencedHosts());
  }

  @Test
  void servicesReturnAfterPowerCutsOfAllHosts() throws LabException, IOException {
    hosts.create("node1=node1", "node2=node2", "node3=node3");
    hosts.configure(CONFIGURATION);
    awaitServices();
    for (List<Boot> order : POWER_CUTS) {
      for (Boot boot : order) {
        lab.powerOff(boot.host());
        Files.writeString(
            lab.sharedDirectory().resolve("delays." + boot.host()),
            boot.addressSeconds() + " " + boot.nameSeconds() + "\n");
      }
      for (Boot boot : order) {
        Lab.pause(boot.powerSeconds() * 1_000L);
        lab.powerOn(boot.host());
      }
      awaitServices();
      hosts.onAll("test $(systemctl show -P NRestarts rulemaker) = 0");
    }
  }

  @Test
  void witnessExecutorAndConsoleUseIpv6() throws LabException {
    hosts.on("node3", "systemctl start rulemaker-witness");
    hosts.await("node3", "ss -ltn | grep :7820");
    hosts.on(FIRST, "rulemaker cluster init demo node1 node2 --witness fd77::3 > /shared/steps");
    hosts.on("node3", "umask 077; $(sed -n 's/^On the witness://p' /shared/steps)");
    Invitations.join(lab, FIRST, "node2 node3");
    hosts.on("node2", "ip address delete fd77::2/64 dev eth0");
    hosts.onAll("systemctl start rulemaker");
    assertTrue(
        hosts
            .on("node2", "systemctl show -P StatusText rulemaker")
            .startsWith("Waiting to start: cannot listen on '[fd77::2]:7800'"));
    hosts.on("node2", "harden late");
    hosts.awaitOnline(3);
    hosts.await(FIRST, "rulemaker cluster links | grep 'fd77::3]:7820' | grep -w up");
    hosts.on(FIRST, "rulemaker cluster console enable");
    hosts.await("node2", "curl -gksf --noproxy '*' 'https://[fd77::1]:7801/'");
  }

  private void awaitServices() throws LabException {
    hosts.await("node3", "test -e /run/held.guest");
    for (String host : lab.plan().hostNames()) {
      hosts.await(host, "test -e /run/db.role");
    }
    hosts.await(FIRST, "ping -c 1 -W 1 fd77::100; rulemaker status | grep 'Promoted:'");
  }
}
