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
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the commands of every tutorial, and of the README, on hosts that install the package built
 * by {@code ./package}. Then unplugs the active host: the service address must move, and must never
 * be on two hosts.
 */
@Tag("long")
class GuidesLabTest {
  private static final String FENCE = "rulemaker fence node ";
  private static final String ADDRESS = "10.0.0.100";
  private static final long LIMIT_MS = 120_000;

  private Lab lab;

  @AfterEach
  void down() throws LabException {
    if (lab != null) {
      lab.close();
    }
  }

  static Stream<Path> tutorials() throws IOException {
    return DocumentedCommands.tutorials().stream().map(DocumentedCommands::original).distinct();
  }

  @ParameterizedTest
  @MethodSource("tutorials")
  void tutorialCommandsSucceed(Path tutorial) throws LabException, IOException {
    follow(DocumentedCommands.of(tutorial));
  }

  @Test
  void firstTutorialSucceedsOnDebian13() throws LabException, IOException {
    List<HostCommand> commands =
        DocumentedCommands.of(Path.of("..", "docs", "tutorials", "first-cluster.md"));
    lab = BareHosts.bootDebian13("guides", hostsOf(commands));
    BareHosts.offerPackages(lab, List.of()); // The hosts already have the web server.
    run(commands);
  }

  @Test
  void readmeCommandsSucceed() throws LabException, IOException {
    List<HostCommand> commands = new ArrayList<>();
    for (String host : List.of("n1", "n2", "n3")) {
      commands.add(new HostCommand(host, "apt install ./rulemaker_*.deb"));
    }
    commands.addAll(DocumentedCommands.of(Path.of("..", "README.md"), "Run a cluster"));
    follow(commands);
  }

  /**
   * Returns the hosts that the commands name, with addresses from 10.0.0.1 in alphabetical order.
   */
  private static List<LabHost> hostsOf(List<HostCommand> commands) {
    List<LabHost> hosts = new ArrayList<>();
    for (String name : commands.stream().map(HostCommand::host).distinct().sorted().toList()) {
      hosts.add(new LabHost(name, "10.0.0." + (hosts.size() + 1)));
    }
    return hosts;
  }

  private void follow(List<HostCommand> commands) throws LabException, IOException {
    lab = BareHosts.boot("guides", hostsOf(commands));
    BareHosts.offerPackages(lab, List.of("apache2", "apache2-bin"));
    run(commands);
  }

  private void run(List<HostCommand> commands) throws LabException, IOException {
    try (AddressMonitor watch = new AddressMonitor(lab, ADDRESS)) {
      LabTerminal terminal = new LabTerminal(lab);
      int powerEvents = lab.powerLog().size();
      String previous = "";
      for (HostCommand command : commands) {
        if (command.text().equals("rulemaker status")
            && previous.startsWith("rulemaker cluster join")) {
          // The guide instructs the reader to repeat the command until all hosts are online.
          for (HostCommand join : startingWith("rulemaker cluster join", commands)) {
            awaitRejoined(join.host());
          }
        }
        terminal.run(command);
        previous = command.text();
      }
      for (HostCommand fence : startingWith(FENCE, commands)) {
        String target = fence.text().substring(FENCE.length());
        assertTrue(
            lab.powerLog().stream().skip(powerEvents).anyMatch(e -> e.endsWith("off " + target)),
            "the guide's test of fencing resets " + target);
        awaitRejoined(target);
      }
      for (HostCommand enroll : startingWith("rulemaker witness enroll", commands)) {
        assertWitnessIsUnprivileged(enroll.host());
      }
      if (commands.stream().anyMatch(command -> command.text().contains(ADDRESS))) {
        assertFailsOver(watch);
      }
      for (HostCommand enroll : startingWith("rulemaker witness enroll", commands)) {
        String stop =
            "systemctl stop rulemaker-witness; systemctl show -P Result rulemaker-witness";
        assertEquals("success", lab.script(enroll.host(), stop).strip());
      }
    }
  }

  private static List<HostCommand> startingWith(String prefix, List<HostCommand> commands) {
    return commands.stream().filter(command -> command.text().startsWith(prefix)).toList();
  }

  private void assertWitnessIsUnprivileged(String host) throws LabException {
    String status =
        lab.script(host, "cat /proc/$(systemctl show -P MainPID rulemaker-witness)/status");
    for (String expected :
        List.of(
            "Name:\tjava",
            "Uid:(\t[1-9]\\d*){4}",
            "CapBnd:\t0+",
            "CapEff:\t0+",
            "NoNewPrivs:\t1")) {
      assertTrue(
          status.lines().anyMatch(line -> line.matches(expected)), expected + " in " + status);
    }
  }

  private void assertFailsOver(AddressMonitor watch) throws LabException {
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
