package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.cluster.DocumentedCommands.HostCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the commands of docs/tutorials/first-cluster.md, and the equivalent commands for Pacemaker,
 * on two bare hosts. Prints the number of commands, the time until the first page is served, and
 * the outage after the active host loses power.
 */
@Tag("long")
class FirstClusterLabTest {
  private static final List<LabHost> HOSTS =
      List.of(new LabHost("s1", "10.0.0.1"), new LabHost("s2", "10.0.0.2"));

  private static final long LIMIT_MS = 120_000;

  /** The distribution packages that the hosts install. */
  private static final List<String> PACKAGES =
      List.of(
          "apache2",
          "apache2-bin",
          "corosync",
          "pacemaker",
          "pacemaker-cli-utils",
          "pacemaker-resource-agents",
          "pcs");

  private static final String PACEMAKER =
      """
      s1# apt install pacemaker pcs apache2
      s1# systemctl disable --now apache2
      s2# apt install pacemaker pcs apache2
      s2# systemctl disable --now apache2
      s1# pcs cluster destroy
      s2# pcs cluster destroy
      s1# echo hacluster:secret | chpasswd
      s2# echo hacluster:secret | chpasswd
      s1# pcs host auth s1 s2 -u hacluster -p secret
      s1# pcs cluster setup demo s1 s2 --start --enable
      s1# pcs property set stonith-enabled=false
      s1# pcs resource create vip ocf:heartbeat:IPaddr2 ip=10.0.0.100 \
        op monitor interval=10s --group web
      s1# pcs resource create server ocf:heartbeat:apache \
        configfile=/etc/apache2/apache2.conf statusurl=http://localhost/server-status \
        op monitor interval=10s --group web
      """;

  private Lab lab;

  @AfterEach
  void down() throws LabException {
    if (lab != null) {
      lab.close();
    }
  }

  @Test
  void buildsClusterFromPackageWithTutorialCommands() throws LabException, IOException {
    boot();
    // Skip the witness steps, so that both stacks are measured without fencing.
    List<HostCommand> commands =
        DocumentedCommands.of(Path.of("..", "docs", "tutorials", "first-cluster.md"));
    measure("Rulemaker", commands.stream().takeWhile(each -> !each.host().equals("w")).toList());
  }

  @Test
  void buildsEquivalentClusterWithPacemakerAndPcs() throws LabException, IOException {
    boot();
    measure("Pacemaker and pcs", DocumentedCommands.of(PACEMAKER.lines().toList()));
  }

  private void boot() throws LabException, IOException {
    lab = BareHosts.boot("first", HOSTS);
    BareHosts.offerPackages(lab, PACKAGES);
    for (LabHost host : HOSTS) {
      lab.write(host.name(), "/var/www/html/index.html", "644", "hello " + host.name() + "\n");
      lab.script(
          host.name(),
          "apt-get purge -y pcs crmsh pacemaker pacemaker-resource-agents corosync pacemaker-cli-utils");
    }
  }

  private void measure(String what, List<HostCommand> commands) throws LabException {
    try (WebMonitor client =
        new WebMonitor(lab, "10.0.0.100", 10, WebMonitor.LONG_REQUEST_TIMEOUT_MS)) {
      LabTerminal terminal = new LabTerminal(lab);
      long begin = System.currentTimeMillis();
      long page = 0;
      int typed = 0;
      for (HostCommand command : commands) {
        long start = System.currentTimeMillis();
        terminal.run(command);
        System.out.printf(
            "%6.1f s  %s# %s%n",
            (System.currentTimeMillis() - start) / 1e3, command.host(), command.text());
        if (page == 0) {
          typed++;
          page = client.pageSince(begin).isPresent() ? System.currentTimeMillis() : 0;
        }
      }
      client.awaitPage(begin, LIMIT_MS);
      double seconds = ((page == 0 ? System.currentTimeMillis() : page) - begin) / 1e3;
      Lab.pause(5_000);

      long off = System.currentTimeMillis();
      String host = client.pageSince(off - 1_000).orElseThrow().replace("hello ", "");
      lab.powerOff(host);
      WebCluster.await(
          "the other host serves the page",
          LIMIT_MS,
          () -> client.pageSince(off).filter(shown -> !shown.endsWith(host)).isPresent());
      System.out.printf(
          "%s: %d commands and %.0f s to the first page; back %.1f s after the power-off of its"
              + " host%n",
          what, typed, seconds, client.longestOutage(off).orElseThrow().milliseconds() / 1e3);
      assertTrue(lab.isOn(HOSTS.get(host.equals("s1") ? 1 : 0).name()));
    } catch (LabException e) {
      throw new LabException(e.getMessage() + journals(), e);
    }
  }

  private String journals() {
    StringBuilder text = new StringBuilder();
    for (LabHost host : HOSTS) {
      text.append("\nJournal of ").append(host.name()).append(":\n");
      try {
        text.append(lab.run(host.name(), "journalctl", "--no-pager", "--lines=100"));
      } catch (LabException e) {
        text.append("Not available: ").append(e.getMessage());
      }
    }
    return text.toString();
  }
}
