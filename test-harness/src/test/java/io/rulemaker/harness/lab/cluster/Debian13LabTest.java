package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the command lines of {@code debian-13/commands.txt} on Pacemaker 3.0, adopts that cluster
 * with the packages, and runs them again. {@code -Drulemaker.commands=FILE} selects other lines.
 */
@Tag("long")
class Debian13LabTest {
  private static final String FIRST = "node1";
  private static final long LIMIT_MS = 180_000;
  private static final Duration INSTALL_LIMIT = Duration.ofMinutes(5);
  private static final Path COMMANDS =
      Path.of(
          System.getProperty("rulemaker.commands", "src/test/resources/debian-13/commands.txt"));

  /** The properties whose values the cluster manager chooses. */
  private static final Set<String> GENERATED =
      Set.of(
          "dc-version",
          "cluster-infrastructure",
          "last-lrm-refresh",
          "time-zone",
          "loss-detection");

  private static final String ADOPTED =
      """
      pcs stonith create power fence_lab
      pcs resource create kept ocf:pacemaker:Stateful promotable
      pcs property set stonith-enabled=true
      crm_resource --wait
      """;

  /** A restart or a change of role would write the state file again. */
  private static final String SERVICE_STATE =
      "find /run -name 'Stateful-kept*' -printf '%i %T@ ' -exec cat {} +";

  /** Restores the configuration that the cluster had at first. */
  private static final String RESET =
      """
      crm_attribute --name maintenance-mode --delete
      crm_attribute --name stop-all-resources --update true
      crm_resource --wait
      cibadmin --replace --scope configuration --xml-file /root/initial.xml
      crm_resource --refresh
      """;

  /** Counts the JVMs that the tools start, which run the packaged launcher. */
  private static final String COUNT_JVMS =
      """
      printf '#!/bin/sh\\necho "$*" >> /tmp/jvms\\nexit 1\\n' > /tmp/launcher
      mount --bind /tmp/launcher /usr/lib/rulemaker/rulemaker
      chmod +x /tmp/launcher
      : > /tmp/jvms
      pcs resource create fast ocf:heartbeat:Dummy > /dev/null
      pcs stonith list | grep -q fence_ipmilan
      crm configure verify > /dev/null
      cat /tmp/jvms
      """;

  /** The shells must accept a configuration that only the 3.x schemas allow, and our options. */
  private static final String OLDER_SYNTAX =
      """
      rulemaker configure load /dev/stdin << END
      primitive old Stateful
      ms olds old
      location sites olds rule 10: site eq a rule 20: site eq b
      END
      cibadmin --query | crm_verify --xml-pipe
      pcs property set loss-detection=20s fencing-timeout=70s
      test "$(rulemaker property get stonith-timeout)" = 70s
      pcs constraint config | grep 'site eq b'
      """;

  private Lab lab;

  /**
   * The result of a command line. It has only the changes, so that a difference is reported once.
   */
  private record Result(String line, int exitCode, List<String> added, List<String> removed) {}

  @AfterEach
  void down() throws LabException {
    if (lab != null) {
      lab.close();
    }
  }

  @Test
  void adoptedClusterBehavesLikePacemaker() throws LabException, IOException, CibException {
    Path main = BareHosts.packaged();
    lab = BareHosts.bootDebian13("trixie", LabPlan.numbered(3));
    BareHosts.share(lab, main, "rulemaker.deb");
    BareHosts.share(lab, BareHosts.packaged("rulemaker-commands_.*", "deb"), "commands.deb");
    List<String> lines =
        Files.readAllLines(COMMANDS).stream().filter(line -> line.matches("[^#].*")).toList();
    startPacemaker();
    List<Result> expected = run(lines);
    printTimes("Pacemaker");

    lab.script(FIRST, RESET + ADOPTED);
    List<String> services = onAll(SERVICE_STATE);
    assertEquals(1, services.stream().filter(state -> state.contains("Promoted")).count());
    adopt();
    assertEquals(services, onAll(SERVICE_STATE), "the resources were restarted");
    assertEquals(List.of(), lab.fencedHosts());
    assertTrue(lab.run(FIRST, "cibadmin", "-Q").contains("validate-with=\"pacemaker-4.0\""));

    lab.script(FIRST, RESET);
    List<Result> actual = run(lines);
    printTimes("Rulemaker");
    assertAll(
        IntStream.range(0, lines.size())
            .mapToObj(i -> () -> assertEquals(expected.get(i), actual.get(i))));
    assertEquals("", lab.run(FIRST, "unshare", "--mount", "bash", "-ec", COUNT_JVMS));
    lab.script(FIRST, OLDER_SYNTAX);
    assertUnitOfCrmshFollowsService();
  }

  private void startPacemaker() throws LabException {
    // The long token timeout prevents false failures on a busy machine.
    String settings =
        PacemakerStack.corosyncConfiguration(lab.plan())
            .replace("totem {\n", "totem {\n token: 20000\n");
    for (String host : lab.plan().hostNames()) {
      lab.write(host, "/etc/corosync/corosync.conf", "644", settings);
    }
    onAll(
        """
        install -d /etc/corosync/uidgid.d /var/lib/corosync
        systemctl enable --now --no-block corosync pacemaker
        """);
    PacemakerStack pacemaker = new PacemakerStack();
    WebCluster.await(
        "Pacemaker is idle", LIMIT_MS, () -> pacemaker.isSettled(lab, FIRST, lab.plan().hosts()));
    lab.script(
        FIRST,
        """
        crm_attribute --name stonith-enabled --update false
        cibadmin --query --scope configuration > /root/initial.xml
        """);
  }

  private void adopt() throws LabException {
    onAll("dpkg --install /shared/rulemaker.deb");
    lab.script(FIRST, "rulemaker cluster adopt");
    Invitations.join(lab, FIRST);
    onAll("rulemaker cluster adopt --switch");
    lab.script(FIRST, "rulemaker cluster adopt --finish");
    onAll(
        """
        DEBIAN_FRONTEND=noninteractive apt-get install --yes /shared/commands.deb
        ln -sf /var/lib/rulemaker/corosync.conf /etc/corosync
        """);
  }

  /** Prints the median times of the commands that make the most calls to the tools. */
  private void printTimes(String product) throws LabException {
    for (String command :
        List.of(
            "pcs resource create timed$0 ocf:heartbeat:Dummy",
            "pcs stonith list",
            "crm configure verify")) {
      long[] timesMs = new long[3];
      for (int run = 0; run < timesMs.length; run++) {
        long start = System.nanoTime();
        lab.run(FIRST, "bash", "-c", command, String.valueOf(run));
        timesMs[run] = Duration.ofNanos(System.nanoTime() - start).toMillis();
      }
      Arrays.sort(timesMs);
      System.out.printf("%-45s %s %6d ms%n", command, product, timesMs[1]);
    }
  }

  private void assertUnitOfCrmshFollowsService() throws LabException {
    lab.script(
        FIRST,
        """
        systemctl stop rulemaker
        timeout 30 sh -c 'while systemctl is-active pacemaker; do sleep 1; done'
        systemctl start rulemaker
        timeout 30 sh -c 'until systemctl is-active pacemaker; do sleep 1; done'
        dpkg --remove --force-depends rulemaker-commands
        test "$(systemctl is-active pacemaker rulemaker | xargs)" = "inactive active"
        """);
  }

  private List<String> onAll(String script) throws LabException {
    List<String> outputs = new ArrayList<>();
    for (String host : lab.plan().hostNames()) {
      outputs.add(lab.runWithin(INSTALL_LIMIT, host, "bash", "-ec", script));
    }
    return outputs;
  }

  private List<Result> run(List<String> lines) throws LabException, CibException {
    List<Result> results = new ArrayList<>();
    List<String> before = List.of();
    for (String line : lines) {
      int exitCode = lab.attempt(FIRST, "bash", "-c", line).exitCode();
      List<String> after = configuration();
      results.add(new Result(line, exitCode, without(after, before), without(before, after)));
      before = after;
    }
    return results;
  }

  private static List<String> without(List<String> lines, List<String> excluded) {
    List<String> remaining = new ArrayList<>(lines);
    excluded.forEach(remaining::remove);
    return remaining;
  }

  /** Returns a line for each element, with its sorted attributes and the preceding element. */
  private List<String> configuration() throws LabException, CibException {
    byte[] xml =
        lab.run(FIRST, "cibadmin", "-Q", "-o", "configuration").getBytes(StandardCharsets.UTF_8);
    List<String> lines = new ArrayList<>();
    String previous = "";
    for (Element element :
        CibReader.readWithComments(new ByteArrayInputStream(xml), "CIB")
            .findAll(each -> !GENERATED.contains(each.get("name", "")))) {
      Map<String, String> attributes = new TreeMap<>();
      element.forEachAttribute(attributes::put);
      if (element.get("id", "").startsWith("cli-")) {
        attributes.replace("end", "TIME"); // The lifetime of a move starts when the command runs.
      }
      if (!attributes.isEmpty()) {
        String line = element.parent().id() + "/" + element.name() + attributes;
        lines.add(line + " after " + previous);
        previous = line;
      }
    }
    return lines;
  }
}
