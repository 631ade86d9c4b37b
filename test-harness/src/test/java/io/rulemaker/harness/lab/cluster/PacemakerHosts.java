package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.LabRequirements;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A cluster of the distribution's Pacemaker under systemd, on which Rulemaker is installed.
 *
 * @param members the hosts of the cluster; the lab may have more
 */
record PacemakerHosts(Lab lab, List<LabHost> members) implements AutoCloseable {
  private static final long LIMIT_MS = 90_000;
  private static final Path UNIT = Path.of("../cli/dist/src/main/packaging/rulemaker.service");

  /** Creates the hosts, of which the first ones are members; skips the test if it cannot. */
  static PacemakerHosts create(String name, int hosts, int members, String... programs)
      throws LabException {
    assumeTrue(
        LabRequirements.unmetRequirement().isEmpty(),
        () -> LabRequirements.unmetRequirement().orElseThrow());
    assumeTrue(
        PacemakerStack.unmetRequirement().isEmpty(),
        () -> PacemakerStack.unmetRequirement().orElseThrow());
    for (String program : programs) {
      assumeTrue(Files.exists(Path.of(program)), "'" + program + "' is not installed");
    }
    Lab.removeAbandoned();
    List<LabHost> all = LabPlan.numbered(hosts);
    return new PacemakerHosts(
        Lab.create(LabPlan.temporary(name, all, 256, LiveCluster.program())),
        all.subList(0, members));
  }

  /**
   * Boots the members, and starts Corosync and Pacemaker.
   *
   * @param quorum the lines to add to that section of {@code corosync.conf}
   */
  void start(String quorum) throws LabException, IOException {
    StringBuilder nodes = new StringBuilder();
    for (LabHost host : members) {
      nodes.append(
          " node {\n  ring0_addr: %s\n  name: %s\n  nodeid: %d\n }\n"
              .formatted(host.address(), host.name(), members.indexOf(host) + 1));
    }
    String configuration =
        """
        totem {
         version: 2
         cluster_name: lab
         transport: knet
        }
        nodelist {
        %s}
        quorum {
         provider: corosync_votequorum
        %s}
        """
            .formatted(nodes, quorum);
    for (LabHost host : members) {
      String name = host.name();
      lab.write(name, "/etc/corosync/corosync.conf", "644", configuration);
      lab.write(name, "/etc/systemd/system/rulemaker.service", "644", Files.readString(UNIT));
      lab.script(name, "ln -s /usr/local/bin/rulemaker /usr/bin; mkdir -p /var/lib/corosync");
      lab.useSystemd(name);
      lab.run(name, "systemctl", "enable", "--now", "corosync", "pacemaker");
    }
  }

  /** Waits until all members are online, and Pacemaker is idle. */
  void settle() throws LabException {
    WebCluster.await(
        "Pacemaker is idle",
        LIMIT_MS,
        () -> new PacemakerStack().isSettled(lab, members.get(0).name(), members));
  }

  /** Adds a configuration in crmsh syntax. */
  void load(String configuration) throws LabException {
    settle();
    new PacemakerStack().load(lab, members.get(0).name(), configuration);
    settle();
  }

  /** Runs {@code cluster adopt}, which must succeed, and returns its output. */
  String adopt(String host, String options) throws LabException {
    String output = tryAdopt(host, options);
    assertTrue(output.endsWith("exit code 0"), host + ": " + options + ":\n" + output);
    return output;
  }

  /** Runs {@code cluster adopt}, and returns its output, which ends with the exit code. */
  String tryAdopt(String host, String options) throws LabException {
    String command = "rulemaker cluster adopt " + options + " 2>&1; echo exit code $?";
    return lab.attempt(host, "sh", "-c", command).output().strip();
  }

  /** Waits until a script succeeds on a host. */
  void await(String host, String script) throws LabException {
    try {
      WebCluster.await(
          script,
          LIMIT_MS,
          () -> {
            Lab.pause(500);
            return lab.attempt(host, "sh", "-c", script).succeeded();
          });
    } catch (LabException e) {
      String state = "rulemaker status 2>&1; journalctl -n 30 -o cat";
      throw new LabException(
          e.getMessage() + "\n" + lab.attempt(host, "sh", "-c", state).output(), e);
    }
  }

  @Override
  public void close() throws LabException {
    lab.close();
  }
}
