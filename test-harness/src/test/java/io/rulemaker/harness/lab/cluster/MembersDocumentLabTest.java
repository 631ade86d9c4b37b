package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.cluster.DocumentedCommands.HostCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the commands of docs/how-to/members.md on bare hosts with the package, while a client
 * requests a page every 10 ms: no service may move, and no request may fail.
 */
@Tag("long")
class MembersDocumentLabTest {
  private static final Path DOCUMENT = Path.of("..", "docs", "how-to", "members.md");
  private static final long LIMIT_MS = 120_000;
  private static final String PAGE = "10.0.0.100";

  private static final String CONFIGURATION =
      """
      property stonith-enabled=false
      primitive vip ocf:heartbeat:IPaddr2 params ip=%s cidr_netmask=24 op monitor interval=10s
      primitive httpd ocf:heartbeat:apache params configfile=/etc/httpd/conf/httpd.conf \
        statusurl="http://127.0.0.1/server-status" op monitor interval=10s
      group web vip httpd
      location at-home web 100: s1
      """
          .formatted(PAGE);

  private final List<LabHost> hosts =
      IntStream.rangeClosed(1, 4).mapToObj(i -> new LabHost("s" + i, "10.0.0." + i)).toList();

  private Lab lab;
  private LabTerminal terminal;

  @AfterEach
  void down() throws LabException {
    if (lab != null) {
      lab.close();
    }
  }

  @Test
  void changesMembersAndAddressesWithoutMovingService() throws LabException, IOException {
    Path packaged = BareHosts.packaged();
    lab = BareHosts.boot("members", hosts);
    terminal = new LabTerminal(lab);
    BareHosts.share(lab, packaged, "rulemaker.deb");
    for (LabHost host : hosts) {
      WebCluster.installWebServer(lab, host.name());
      lab.run(host.name(), "dpkg", "--install", "/shared/rulemaker.deb");
    }
    type(
        "s1# rulemaker cluster init demo s1=10.0.0.1 s2=10.0.0.2 s3=10.0.0.3",
        "s1# rulemaker cluster invite --now",
        "s2# rulemaker cluster join CODE",
        "s3# rulemaker cluster join CODE");
    lab.write("s1", "/tmp/web.crm", "644", CONFIGURATION);
    settle(3);
    type("s1# rulemaker configure load /tmp/web.crm");
    try (WebMonitor client = new WebMonitor(lab, PAGE, 10, WebMonitor.LONG_REQUEST_TIMEOUT_MS)) {
      client.awaitPage(0, LIMIT_MS);
      long begin = System.currentTimeMillis();
      changeMembers();
      changeAddresses();
      Lab.pause(3_000);
      String figures =
          client.requestCount(begin)
              + " requests; longest gap "
              + client.longestOutage(begin).orElseThrow().milliseconds()
              + " ms";
      assertEquals(0, client.failureCount(begin), figures);
      assertEquals(
          1, client.pages(begin).size(), "several hosts served the page: " + client.pages(begin));
      System.out.println("No failures in " + figures);
    }
  }

  private void changeMembers() throws LabException, IOException {
    type("Add a host");
    settle(4);
    type("Remove a host");
    type("s4# rulemaker cluster destroy --yes");
    settle(3);
    lab.powerOff("s2");
    settle(2); // The leader rejects 'fence confirm' until it has detected the loss.
    type("Replace a dead host");
    lab.powerOn("s2"); // Boot s2 again and reset it to act as the replacement host.
    WebCluster.await(
        "s2 boots", LIMIT_MS, () -> lab.run("s2", "systemctl", "stop", "rulemaker").isEmpty());
    type("s2# rulemaker cluster destroy --yes");
    type("s2# rulemaker cluster join CODE");
    settle(3);
  }

  private void changeAddresses() throws LabException, IOException {
    lab.run("s2", "ip", "address", "add", "10.0.9.2/24", "dev", "eth0");
    for (String other : List.of("s1", "s3")) {
      lab.run(other, "ip", "route", "add", "10.0.9.0/24", "dev", "eth0");
    }
    List<HostCommand> commands =
        DocumentedCommands.of(DOCUMENT, "Change an address, or add a link");
    int last = commands.size() - 1;
    for (HostCommand command : commands.subList(0, last)) {
      terminal.run(command);
      if (command.text().equals("rulemaker status")) {
        settle(3);
      }
    }
    for (LabHost host : hosts.subList(0, 3)) {
      String link = host.address().replace("10.0.0.", "192.168.7.") + "/24";
      lab.run(host.name(), "ip", "address", "add", link, "dev", "eth0");
    }
    terminal.run(commands.get(last));
    type("s1# rulemaker property set maintenance-mode=true");
    for (LabHost host : hosts.subList(0, 3)) {
      lab.run(host.name(), "systemctl", "restart", "rulemaker");
      settle(3);
    }
    type("s1# rulemaker property set maintenance-mode=false");
    settle(3);
    String links = lab.run("s1", "rulemaker", "cluster", "links");
    assertTrue(links.contains("192.168.7.2"), links);
  }

  /**
   * Runs the given command lines or, if the argument is a heading, all commands in that section of
   * the guide.
   */
  private void type(String... what) throws LabException, IOException {
    List<HostCommand> commands = new ArrayList<>(DocumentedCommands.of(List.of(what)));
    if (commands.isEmpty()) {
      commands.addAll(DocumentedCommands.of(DOCUMENT, what[0]));
    }
    for (HostCommand command : commands) {
      terminal.run(command);
    }
  }

  private void settle(int count) throws LabException {
    List<LabHost> members = hosts.subList(0, count);
    WebCluster.await(
        count + " members settle",
        LIMIT_MS,
        () -> new RulemakerStack().isSettled(lab, "s1", members));
  }
}
