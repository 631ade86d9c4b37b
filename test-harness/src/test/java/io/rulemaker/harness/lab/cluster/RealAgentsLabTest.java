package io.rulemaker.harness.lab.cluster;

import static io.rulemaker.harness.lab.cluster.PackagedHosts.FIRST;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.rulemaker.harness.lab.LabException;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the distribution's IPMI and ZFS agents, with simulated hardware. */
@Tag("long")
class RealAgentsLabTest {
  @Test
  void ipmiReportsWrongPasswordAndWaitsForSlowController() throws LabException, IOException {
    try (PackagedHosts hosts = PackagedHosts.boot("ipmi", 2)) {
      new IpmiControllers(hosts.lab()).install();
      hosts.on(FIRST, "systemd-run bmc run");
      hosts.await(FIRST, "fence_ipmilan -a 127.0.0.1 -P -C 3 -l ha -p example -o status");
      hosts.create(FIRST, "node2");
      String device =
          "primitive bmc stonith:fence_ipmilan params ip=127.0.0.1 lanplus=1 cipher=3 pcmk_host_list=node2 pcmk_off_retries=1 username=ha password=";
      hosts.configure(
          device
              + """
              mistyped
              location reachable bmc -inf: node2
              primitive db ocf:test:Held
              location home db 100: node2
              property stonith-action=off
              """);
      hosts.await(FIRST, "rulemaker status | grep 'bmc.*check the username, password'");

      hosts.configure(device + "example");
      hosts.await(FIRST, "rulemaker status | grep 'bmc.*Started'");
      hosts.await("node2", "test -e /run/held.db");
      hosts.on("node2", "ip link set eth0 down");
      hosts.await(FIRST, "test -e /run/held.db");
      assertFalse(hosts.lab().isOn("node2"));
      assertEquals("1", hosts.on(FIRST, "journalctl | grep -c 'Started.*sleep 25'"), "attempts");
    }
  }

  @Test
  void zfsPoolMovesAndFailsOverWithItsData() throws LabException, IOException {
    try (PackagedHosts hosts = PackagedHosts.boot("zfs", 2)) {
      hosts.onAll("mknod /dev/fuse c 10 229; systemd-run zfs-fuse --no-daemon --no-kstat-mount");
      hosts.await("node2", "zpool list");
      hosts.await(FIRST, "zpool list");
      hosts.on(
          FIRST,
          "mkdir /shared/disks; truncate -s 100M /shared/disks/a; zpool create tank /shared/disks/a; zpool export tank");
      hosts.create(FIRST, "node2");
      hosts.configure(
          """
          primitive power stonith:fence_lab
          primitive pool ocf:heartbeat:ZFS params pool=tank importargs="-d /shared/disks" op monitor interval=10s
          primitive vip ocf:heartbeat:IPaddr2 params ip=10.77.0.100 cidr_netmask=24
          group files pool vip
          location home files 100: node1
          property stonith-action=off
          """);
      String serves = "ip address | grep 10.77.0.100; mountpoint /tank";
      hosts.await(FIRST, serves);
      hosts.on(FIRST, "echo first > /tank/a; rulemaker resource move files node2");
      hosts.await("node2", serves);
      hosts.on(FIRST, "! zpool list tank");
      hosts.on("node2", "echo second | dd of=/tank/b conv=fsync");
      hosts.lab().powerOff("node2");
      hosts.await(FIRST, serves);
      assertEquals("first\nsecond", hosts.on(FIRST, "cat /tank/a /tank/b"));
      assertEquals(List.of("node2"), hosts.lab().fencedHosts());
    }
  }
}
