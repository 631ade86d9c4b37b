package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabRequirements;
import io.rulemaker.harness.lab.LocalCommandRunner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the package built by {@code ./package} on hosts that have systemd but neither Java nor this
 * checkout.
 */
@Tag("long")
class PackageLabTest {
  private static final long LIMIT_MS = 120_000;

  private static final String CONFIGURATION =
      """
      primitive power stonith:fence_lab op monitor interval=60s
      primitive vip ocf:heartbeat:IPaddr2 params ip=%s cidr_netmask=24 op monitor interval=10s
      primitive httpd ocf:heartbeat:apache params configfile=/etc/httpd/conf/httpd.conf \
        statusurl="http://127.0.0.1/server-status" op monitor interval=10s
      group web vip httpd
      """;

  /** A shell command that lists all files with "rulemaker" in their name. */
  private static final String LIST_FILES =
      "find /etc /run /usr /var/lib /var/log /var/cache/rulemaker -name '*rulemaker*'"
          + " ! -path '/var/lib/containers/*' 2> /dev/null | sort";

  private Lab lab;

  private void bareHosts(int count) throws LabException, IOException {
    lab = BareHosts.boot("package", WebCluster.hosts(count));
    BareHosts.share(lab, BareHosts.packaged(), "after.deb");
  }

  @AfterEach
  void down() throws LabException {
    if (lab != null) {
      lab.close();
    }
  }

  @Test
  void toolsInArchiveUseItsLauncher(@TempDir Path directory) throws LabException, IOException {
    String archive = BareHosts.packaged("rulemaker-.*", "tar.gz").toAbsolutePath().toString();
    String script =
        """
        tar -xzf "$0" -C "$1" --strip-components=1 && env -i PATH=/usr/bin:/bin "$1/commands/crm_error" 7
        """;

    String output = LocalCommandRunner.run("sh", "-c", script, archive, directory.toString());

    assertEquals("Argument list too long", output.strip());
  }

  @Test
  void leavesNoFilesAfterPurge() throws LabException, IOException {
    bareHosts(1);
    String host = lab.plan().hosts().get(0).name();
    String before = lab.script(host, LIST_FILES);
    lab.run(host, "dpkg", "--install", "/shared/after.deb");
    lab.script(
        host,
        """
        rulemaker cluster init demo web1=192.168.1.24
        echo socket-group: haclient >> /etc/rulemaker/node.yaml
        systemctl enable --now rulemaker
        man rulemaker-cluster | grep -q adopt
        bash -c 'source /usr/share/bash-completion/completions/rulemaker; complete -p rulemaker'
        ls /var/cache/rulemaker/*/*.jsa
        ls /usr/lib/rulemaker/releases/newest/integrations/*http*.jar
        """);
    settle();
    BareHosts.share(lab, BareHosts.packaged("rulemaker-commands_.*", "deb"), "commands.deb");
    lab.script(
        host,
        """
        set -x
        apt-get install --yes /shared/commands.deb \
          pcs crmsh resource-agents-paf drbd-utils booth-pacemaker
        apt-get check
        test -z "$(dpkg-query -Wf '${db:Status-Status}\\n' corosync pacemaker | grep -x installed)"
        test "$(readlink /etc/corosync/corosync.conf)" = /var/lib/rulemaker/corosync.conf
        crm_mon -1 | grep 'Online: .* web1 '
        pcs property set maintenance-mode=true
        crm configure show | grep maintenance-mode=true
        crm_simulate -sL | grep -F '[ web1 ]'
        corosync-quorumtool -s | grep 'Quorate: *Yes'
        runuser -u hacluster -- crm_node --name | grep -x web1
        """);
    lab.run(host, "dpkg", "--purge", "--force-depends", "rulemaker-commands", "rulemaker");
    assertEquals(before, lab.script(host, LIST_FILES));
    awaitNoJvm(host);
  }

  /**
   * Installs with {@code --nodeps}: the lab hosts run Debian, so the dependencies are present but
   * not in the rpm database.
   */
  @Test
  void installsUpgradesAndRemovesRpm() throws LabException, IOException {
    assumeTrue(LabRequirements.has("rpm"), "[rpm] is not installed");
    bareHosts(1);
    String host = lab.plan().hosts().get(0).name();
    BareHosts.share(lab, BareHosts.packaged("rulemaker-\\d.*", "rpm"), "rulemaker.rpm");
    lab.script(
        host,
        """
        rpm --install --nodeps /shared/rulemaker.rpm
        rulemaker cluster init demo web1=192.168.1.24
        systemctl enable --now rulemaker
        """);
    settle();
    BareHosts.share(lab, BareHosts.packaged("rulemaker-commands-.*", "rpm"), "commands.rpm");
    lab.script(
        host,
        """
        rpm --install --nodeps /shared/commands.rpm
        rpm --query --whatprovides corosync pacemaker pacemaker-cli
        crm_mon -1 | grep 'Online: .* web1 '
        /usr/libexec/pacemaker/pacemaker-schedulerd metadata | grep no-quorum-policy
        grep 'name: web1' /etc/corosync/corosync.conf
        rpm --erase rulemaker-commands
        test ! -L /etc/corosync/corosync.conf
        """);
    String service = lab.run(host, "systemctl", "show", "--property", "MainPID", "rulemaker");
    lab.run(host, "rpm", "--upgrade", "--nodeps", "--force", "/shared/rulemaker.rpm");
    assertEquals(service, lab.run(host, "systemctl", "show", "--property", "MainPID", "rulemaker"));
    lab.run(host, "rpm", "--erase", "--nodeps", "rulemaker");
    awaitNoJvm(host);
    assertEquals(
        "/etc/rulemaker/node.yaml\n",
        lab.script(host, "ls /etc/rulemaker/*.yaml /usr/bin/rul* || true"));
  }

  @Test
  void servesEveryRequestDuringRollingUpgrade() throws LabException, IOException {
    bareHosts(3);
    List<LabHost> hosts = lab.plan().hosts();
    String first = hosts.get(0).name();
    String members =
        hosts.stream()
            .map(host -> host.name() + "=" + host.address() + ":7800")
            .collect(Collectors.joining(" "));
    for (LabHost host : hosts) {
      WebCluster.installWebServer(lab, host.name());
      lab.run(host.name(), "dpkg", "--install", "/shared/after.deb");
    }
    lab.script(first, "rulemaker cluster init demo " + members);
    Invitations.join(lab, first);
    for (LabHost host : hosts) {
      lab.run(host.name(), "systemctl", "enable", "--now", "rulemaker");
    }
    lab.write(first, "/tmp/web.crm", "644", CONFIGURATION.formatted(lab.plan().address(26)));
    settle();
    lab.run(first, "rulemaker", "configure", "load", "/tmp/web.crm");
    try (WebMonitor client =
        new WebMonitor(lab, lab.plan().address(26), 10, WebMonitor.LONG_REQUEST_TIMEOUT_MS)) {
      client.awaitPage(0, LIMIT_MS);
      long begin = System.currentTimeMillis();
      lab.run(first, "rulemaker", "property", "set", "maintenance-mode=true");
      for (LabHost host : hosts) {
        lab.run(host.name(), "dpkg", "--install", "/shared/after.deb");
        lab.script(host.name(), "rulemaker cluster upgrade --local; systemctl restart rulemaker");
        settle();
      }
      lab.run(first, "rulemaker", "property", "set", "maintenance-mode=false");
      settle();
      Lab.pause(5_000);
      long longest = client.longestOutage(begin).orElseThrow().milliseconds();
      String figures = client.requestCount(begin) + " requests; longest gap " + longest + " ms";
      assertEquals(0, client.failureCount(begin), figures);
      assertEquals(
          1, client.pages(begin).size(), "several hosts served the page: " + client.pages(begin));
      System.out.println("No failures in " + figures);
    }
  }

  /**
   * A worker that is still starting notices that the service has exited only after its startup
   * completes.
   */
  private void awaitNoJvm(String host) throws LabException {
    WebCluster.await(
        "no JVM remains", LIMIT_MS, () -> lab.script(host, "pgrep java || true").isEmpty());
  }

  private void settle() throws LabException {
    List<LabHost> hosts = lab.plan().hosts();
    String first = hosts.get(0).name();
    WebCluster.await(
        "the cluster settles", LIMIT_MS, () -> new RulemakerStack().isSettled(lab, first, hosts));
  }
}
