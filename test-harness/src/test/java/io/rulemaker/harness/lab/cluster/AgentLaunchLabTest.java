package io.rulemaker.harness.lab.cluster;

import static io.rulemaker.harness.lab.cluster.PackagedHosts.FIRST;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.LabException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the processes of agents under systemd. */
@Tag("long")
class AgentLaunchLabTest {
  private static final String CONFIGURATION =
      """
      primitive agent ocf:test:probe
      primitive script lsb:probe
      primitive device stonith:fence_probe params pcmk_host_list=node1
      primitive slow ocf:test:Held op start timeout=2s
      alert notify "/usr/local/bin/probe" to nobody
      property stonith-enabled=false
      """;

  private static final String START_PACEMAKER =
      """
      echo '[ $1 != start ] || sleep 60' > /etc/held.slow
      for product in pacemaker rulemaker; do
        echo 'http_proxy="http://proxy:3128"' >> /etc/default/$product
        mkdir /etc/systemd/system/$product.service.d
        printf '[Service]\\nEnvironment=SITE=east\\n' > /etc/systemd/system/$product.service.d/site.conf
      done
      mkdir -p /etc/corosync /var/lib/corosync
      printf '%s\\n' 'totem {' 'version: 2' 'cluster_name: demo' } \\
        'quorum {' 'provider: corosync_votequorum' } \\
        'nodelist {' 'node {' 'ring0_addr: 10.77.0.1' 'name: node1' 'nodeid: 1' } } > /etc/corosync/corosync.conf
      systemctl daemon-reload
      systemctl start pacemaker
      """;

  @Test
  void agentsInheritTheSameAsUnderPacemaker() throws LabException, IOException {
    try (PackagedHosts hosts = PackagedHosts.boot("launch", 1)) {
      for (String prefix :
          List.of(
              "/usr/lib/ocf/resource.d/test/",
              "/etc/init.d/",
              "/usr/sbin/fence_",
              "/usr/local/bin/")) {
        hosts.install("probe", prefix + "probe");
      }
      hosts.on(FIRST, START_PACEMAKER);
      hosts.await(FIRST, "crm_mon -1 | grep Online");
      String report = hosts.on(FIRST, "rulemaker cluster adopt --check || :");
      assertTrue(report.contains("pacemaker.service.d/site.conf"), report);
      hosts.lab().write(FIRST, "/tmp/test.crm", "644", CONFIGURATION);
      hosts.on(FIRST, "crm --force configure load update /tmp/test.crm");
      Set<String> theirs = recorded(hosts);
      hosts.on(FIRST, "systemctl stop pacemaker corosync; rm /tmp/probe.*");
      hosts.create(FIRST);
      hosts.configure(CONFIGURATION);
      Set<String> ours = recorded(hosts);

      assertTrue(ours.containsAll(List.of("fence http_proxy=http://proxy:3128", "ocf SITE=east")));
      assertEquals(unjustified(theirs, ours), unjustified(ours, theirs));
      assertEquals(
          4,
          ours.stream().filter(line -> line.contains(" PATH=/var/lib/rulemaker/tools:")).count());
      hosts.on(
          FIRST,
          "systemd-run --scope --unit libpod-1 systemctl show -P Before libpod-1.scope | grep rulemaker");
    }
  }

  private static Set<String> recorded(PackagedHosts hosts) throws LabException {
    hosts.await(FIRST, "ls /tmp/probe.{ocf,lsb,fence,alert}");
    return new TreeSet<>(
        hosts
            .on(FIRST, "grep . /tmp/probe.* | sed 's/[^.]*.//; s/:/ /'")
            .lines()
            .map(String::strip)
            .toList());
  }

  private static List<String> unjustified(Set<String> lines, Set<String> others)
      throws IOException {
    String justified =
        Files.readAllLines(Path.of("src/test/resources/hosts/launch-differences.txt")).stream()
            .filter(line -> !line.startsWith("#"))
            .collect(Collectors.joining("|", "(", ")=.*"));
    return lines.stream()
        .filter(line -> !others.contains(line) && !line.matches(justified))
        .toList();
  }

  @Test
  void agentsThatAreBlockedOnStorageTimeOut() throws LabException, IOException {
    try (PackagedHosts hosts = PackagedHosts.boot("blocked", 1)) {
      hosts.on(
          FIRST,
          """
          truncate -s 8M /shared/disk; mkfs.ext4 -q /shared/disk; mount -o loop /shared/disk /mnt
          echo '[ $1 != monitor ] || [ ! -e $state ] || : > /mnt/check' > /etc/held.checker
          echo '[ $1 != start ] || touch /mnt/data' > /etc/held.writer
          """);
      hosts.create(FIRST);
      hosts.on(FIRST, "fsfreeze --freeze /mnt");
      try {
        hosts.configure(
            """
            primitive checker ocf:test:Held op monitor interval=2s timeout=3s meta migration-threshold=1
            primitive writer ocf:test:Held op start timeout=3s op stop timeout=3s
            property stonith-enabled=false
            """);
        hosts.await(
            FIRST,
            "rulemaker status | grep 'checker.*cannot be killed'; test ! -e /run/held.checker");
        hosts.await(FIRST, "rulemaker status | grep 'writer.*FAILED.*blocked'");
      } finally {
        hosts.on(FIRST, "fsfreeze --unfreeze /mnt");
      }
      hosts.on(FIRST, "rulemaker resource cleanup writer");
      hosts.await(FIRST, "test -e /run/held.writer");
    }
  }

  @Test
  void resourceStartsIfSystemdCannotCreateItsScope() throws LabException, IOException {
    try (PackagedHosts hosts = PackagedHosts.boot("scope", 1)) {
      hosts.create(FIRST);
      hosts.on(
          FIRST,
          "echo '[ $1 != start ] || { echo start >> /tmp/calls; exit 1; }' > /etc/held.broken");
      hosts.configure("primitive broken ocf:test:Held\nproperty stonith-enabled=false");
      hosts.await(FIRST, "rulemaker status -f | grep 'broken.*fail-count'");
      assertEquals(
          "start", hosts.on(FIRST, "cat /tmp/calls"), "a failed agent is not called again");
      hosts.on(FIRST, "rm -f /run/systemd/private /run/dbus/system_bus_socket");
      hosts.configure("primitive db ocf:test:Held");
      hosts.await(FIRST, "test -e /run/held.db");
    }
  }
}
