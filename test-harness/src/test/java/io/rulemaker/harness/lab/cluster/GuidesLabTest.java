package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.LabRequirements;
import io.rulemaker.harness.lab.cluster.DocumentedCommands.HostCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the commands from the guides on lab hosts, then unplugs the active host. The service address
 * must move, and must never be on two hosts.
 */
@Tag("long")
class GuidesLabTest {
  private static final Path FIRST_CLUSTER = Path.of("..", "docs", "tutorials", "first-cluster.md");
  private static final Path TWO_SERVERS = Path.of("..", "docs", "tutorials", "two-servers.md");
  private static final String ADDRESS = "10.0.0.100";
  private static final long LIMIT_MS = 120_000;

  private Lab lab;

  @AfterEach
  void down() throws LabException {
    if (lab != null) {
      lab.close();
    }
  }

  @Test
  void clusterBuiltFromFirstClusterGuideFailsOver() throws LabException, IOException {
    boot("s1", "s2", "w");
    follow(DocumentedCommands.of(FIRST_CLUSTER), "s2");
  }

  @Test
  void clusterWithWitnessAddedFromGuideFailsOver() throws LabException, IOException {
    boot("s1", "s2", "w");
    List<HostCommand> commands = new ArrayList<>();
    DocumentedCommands.of(FIRST_CLUSTER).stream()
        .takeWhile(command -> !command.host().equals("w"))
        .forEach(commands::add);
    commands.add(DocumentedCommands.of(TWO_SERVERS).get(0)); // This command starts the witness.
    commands.addAll(DocumentedCommands.of(TWO_SERVERS, "Add a witness to an existing cluster"));
    commands.addAll(DocumentedCommands.of(TWO_SERVERS, "Test fencing"));
    follow(commands, "s2");
  }

  @Test
  void clusterBuiltFromReadmeFailsOver() throws LabException, IOException {
    boot("n1", "n2", "n3");
    follow(DocumentedCommands.of(Path.of("..", "README.md"), "Run a cluster"), "n3");
  }

  /**
   * Boots hosts that run this checkout under the package's systemd units. The hosts already have a
   * watchdog.
   */
  private void boot(String... names) throws LabException, IOException {
    assumeTrue(
        LabRequirements.unmetRequirement().isEmpty(),
        () -> LabRequirements.unmetRequirement().orElseThrow());
    assumeTrue(Files.exists(Path.of("/usr/sbin/apache2")), "apache2 is not installed");
    List<LabHost> hosts = new ArrayList<>();
    for (String name : names) {
      hosts.add(new LabHost(name, "10.0.0." + (hosts.size() + 1)));
    }
    Lab.removeAbandoned();
    lab = Lab.create(LabPlan.temporary("guides", hosts, 256, LiveCluster.program()));
    for (String host : names) {
      for (String unit : List.of("rulemaker.service", "rulemaker-witness.service")) {
        String text = Files.readString(Path.of("../cli/dist/src/main/packaging", unit));
        // Allow reading the home directory, which holds the libraries of a checkout.
        String usable =
            text.replace("ProtectHome=yes", "ProtectHome=read-only")
                .replace("CapabilityBoundingSet=\n", "AmbientCapabilities=CAP_DAC_READ_SEARCH\n");
        lab.write(host, "/etc/systemd/system/" + unit, "644", usable);
      }
      WebCluster.installWebServer(lab, host);
      lab.script(
          host,
          """
          ln -s /usr/local/bin/rulemaker /usr/bin
          ln -sf /bin/true /usr/local/sbin/apt
          ln -sf /bin/true /usr/local/sbin/modprobe
          ln -sf /bin/true /usr/sbin/apache2ctl
          mkdir -p /etc/apache2 /etc/modules-load.d
          ln -sf /etc/httpd/conf/httpd.conf /etc/apache2/apache2.conf
          printf '[Service]\\nExecStart=true\\n' > /etc/systemd/system/apache2.service
          """);
      lab.useSystemd(host);
    }
  }

  private void follow(List<HostCommand> commands, String testedHost) throws LabException {
    try (AddressMonitor watch = new AddressMonitor(lab, ADDRESS)) {
      int powerEvents = lab.powerLog().size();
      LabTerminal terminal = new LabTerminal(lab);
      String previous = "";
      for (HostCommand command : commands) {
        if (command.text().startsWith("rulemaker status")
            && previous.startsWith("rulemaker cluster join")) {
          // The guide instructs the reader to repeat the command until all hosts are online.
          for (LabHost host : lab.plan().hosts()) {
            awaitRejoined(host.name());
          }
        }
        terminal.run(command);
        previous = command.text();
      }
      assertTrue(
          lab.powerLog().stream().skip(powerEvents).anyMatch(e -> e.endsWith("off " + testedHost)),
          "the guide's test of fencing resets " + testedHost);
      awaitRejoined(testedHost);

      WebCluster.await(
          "exactly one host has the address", LIMIT_MS, () -> watch.holders().size() == 1);
      String active = watch.holders().get(0);
      int beforeFailure = lab.powerLog().size();
      lab.network().unplug(active);
      WebCluster.await(
          active + " is reset or loses the address",
          LIMIT_MS,
          () ->
              lab.powerLog().stream()
                      .skip(beforeFailure)
                      .anyMatch(event -> event.endsWith("on " + active))
                  || watch.holders().stream().anyMatch(host -> !host.equals(active)));
      // Power off the host: a reboot would reconnect it, and it could take the address back.
      lab.powerOff(active);
      WebCluster.await(
          "another host has the address",
          LIMIT_MS,
          () -> watch.holders().stream().anyMatch(host -> !host.equals(active)));
      assertEquals(List.of(), watch.findOverlappingOwners(0));
    }
  }

  private void awaitRejoined(String host) throws LabException {
    String first = lab.plan().hosts().get(0).name();
    WebCluster.await(
        host + " rejoins",
        LIMIT_MS,
        () ->
            lab.attempt(first, "rulemaker", "status")
                .output()
                .matches("(?s).*Online: \\[[^]]* " + host + " .*"));
  }
}
