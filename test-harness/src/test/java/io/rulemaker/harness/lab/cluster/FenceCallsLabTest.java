package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.LabRequirements;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Runs the configurations in {@code fence/cases.txt} under Rulemaker and under the distribution's
 * Pacemaker, and compares the state-changing fence agent calls with the expected calls in that
 * file. {@code -Dfence.cases=REGEX} selects cases by name.
 */
@Tag("long")
class FenceCallsLabTest {
  private static final List<String> HOSTS = List.of("node1", "node2");
  private static final long LIMIT_MS = 120_000;
  private static final String APP =
      """
      primitive app ocf:heartbeat:Dummy meta priority=1
      location app-on-node2 app 100: node2
      """;

  /** Replaces the minutes for which node1, having less to lose, would let node2 fence first. */
  private static final String SHORT_DELAY = "property priority-fencing-delay=1s\n";

  private WebCluster cluster;

  /** A test case: a fencing configuration and the fence agent calls expected for it. */
  private record Case(String name, String configuration, String calls) {
    static Case parse(String text, String stack) {
      String[] sections = text.split("(?m)^-- ");
      String[] head = sections[0].split("\n", 2);
      for (int i = 1; i < sections.length; i++) {
        String[] section = sections[i].split("\n", 2);
        if (section[0].equals("both") || section[0].equals(stack)) {
          return new Case(head[0], head[1], section[1].strip());
        }
      }
      throw new IllegalArgumentException("case '" + head[0] + "' has no calls for " + stack);
    }
  }

  @TestFactory
  Stream<DynamicTest> rulemakerMakesExpectedFenceAgentCalls() throws IOException {
    return cases("rulemaker", new RulemakerStack().withShortTimeout());
  }

  @TestFactory
  Stream<DynamicTest> pacemakerMakesExpectedFenceAgentCalls() throws IOException {
    assumeTrue(
        PacemakerStack.unmetRequirement().isEmpty(),
        () -> PacemakerStack.unmetRequirement().orElseThrow());
    return cases("pacemaker", new PacemakerStack());
  }

  @Test
  void fencesFailedPeerAfterDeviceConfigurationIsCorrected() throws Exception {
    start(new RulemakerStack().withShortTimeout());
    Lab lab = cluster.lab();
    configure(
        "primitive power stonith:fence_lab params pcmk_host_map=node1:node1;node2:typo\n" + APP);
    awaitApp("node2");
    assertFalse(lab.attempt("node1", "rulemaker", "fence", "check").succeeded());
    lab.powerOff("node2");
    lab.run(
        "node1",
        "rulemaker",
        "resource",
        "param",
        "power",
        "pcmk_host_map=node1:node1;node2:node2");
    WebCluster.await("app runs on node1", LIMIT_MS, () -> runsApp("node1"));
    WebCluster.await("the device has rebooted node2", LIMIT_MS, () -> lab.isOn("node2"));
    awaitApp("node2");
    lab.run("node2", "rulemaker", "fence", "check");
    assertTrue(
        lab.run("node1", "rulemaker", "status").contains("node1 0 min ago, node2 0 min ago"));
  }

  @Test
  void doesNotUnfenceFabricFencedNodeWhenLinkRecovers() throws Exception {
    start(new RulemakerStack().withShortTimeout());
    Lab lab = cluster.lab();
    configure(
        "primitive switch stonith:fence_fabric params label=switch pcmk_delay_base=node1:600s meta provides=unfencing\n"
            + APP);
    awaitApp("node2");
    takeCalls("load");
    lab.network().cut("node1", "node2");
    WebCluster.await("app runs on node1", LIMIT_MS, () -> runsApp("node1"));
    assertEquals("loss node2 by node1: switch off node2\n", takeCalls("loss"));
    lab.network().heal();
    WebCluster.await(
        "the service of node2 exits",
        40_000,
        () -> !lab.attempt("node2", "lab-service", "pid").succeeded());
    assertEquals("", takeCalls("heal"));
  }

  @BeforeEach
  void requireLab() {
    assumeTrue(
        LabRequirements.unmetRequirement().isEmpty(),
        () -> LabRequirements.unmetRequirement().orElseThrow());
    assumeTrue(
        LabRequirements.has("fence_scsi") && LabRequirements.has("stonith"),
        "the packages fence-agents and cluster-glue are not installed");
  }

  @AfterEach
  void removeLab() throws LabException {
    if (cluster != null) {
      cluster.close();
      cluster = null;
    }
  }

  private Stream<DynamicTest> cases(String name, ClusterStack stack) throws IOException {
    String text = resource("cases.txt").replaceAll("(?m)^#.*\n", "");
    return Arrays.stream(text.split("(?m)^== "))
        .skip(1)
        .map(each -> Case.parse(each, name))
        .filter(each -> each.name().matches(System.getProperty("fence.cases", ".*")))
        .map(each -> dynamicTest(each.name(), () -> check(each, stack)));
  }

  private void check(Case each, ClusterStack stack) throws Exception {
    String calls;
    try {
      if (cluster == null) {
        start(stack);
      }
      calls = play(each);
    } catch (LabException e) {
      String callsSoFar = cluster == null ? "" : takeCalls("calls");
      removeLab(); // Discard the lab, because the next case needs a healthy cluster.
      throw new AssertionError(each.name() + ": " + e.getMessage() + "\n" + callsSoFar, e);
    }
    assertLinesMatch(each.calls().lines(), calls.lines(), each.name());
  }

  /**
   * Runs a case: loads its configuration, powers off node2, and boots node2 after the failover.
   * Returns the fence agent calls.
   */
  private String play(Case each) throws LabException, CibException {
    Lab lab = cluster.lab();
    configure(each.configuration() + APP + SHORT_DELAY);
    awaitApp("node2");
    String calls = takeCalls("load");
    lab.powerOff("node2");
    awaitApp("node1");
    calls += takeCalls("loss");
    lab.powerOn("node2");
    awaitApp("node2");
    calls += takeCalls("join");
    reset(calls.startsWith("load"));
    return calls.strip();
  }

  private void reset(boolean unfenced) throws LabException, CibException {
    configure("property stonith-enabled=false\n");
    cluster.awaitAllConverged(LIMIT_MS);
    for (String host : unfenced ? HOSTS : List.<String>of()) {
      cluster.lab().run(host, "attrd_updater", "-n", "#node-unfenced", "-D");
    }
    cluster.lab().script("node1", "rm -rf /shared/calls /shared/keys /shared/reservation");
    cluster.awaitAllConverged(LIMIT_MS);
  }

  private void configure(String text) throws LabException, CibException {
    var cib = ClusterReader.parse(text, "case", ClusterReader.Status.NONE);
    cluster.configure(CibWriter.write(cib.child("configuration")));
  }

  private boolean runsApp(String host) throws LabException {
    return Files.exists(cluster.lab().file(host, "/run/resource-agents/Dummy-app.state"));
  }

  private void awaitApp(String host) throws LabException {
    WebCluster.await("app runs on " + host, LIMIT_MS, () -> runsApp(host));
    cluster.awaitConverged(LIMIT_MS);
  }

  /**
   * Returns and clears the recorded calls. They are sorted by target, because two nodes may be
   * unfenced concurrently.
   */
  private String takeCalls(String phase) throws LabException {
    return cluster
        .lab()
        .script("node1", "touch /shared/calls; cat /shared/calls; rm /shared/calls")
        .lines()
        .sorted(Comparator.comparing(line -> line.split(" ")[0]))
        .map(line -> phase + " " + line + "\n")
        .collect(Collectors.joining());
  }

  private void start(ClusterStack stack) throws LabException, IOException {
    Lab.removeAbandoned();
    LabPlan plan = LabPlan.temporary("calls", LabPlan.numbered(2), 256, LiveCluster.program());
    cluster = WebCluster.start(plan, stack, 26);
    Lab lab = cluster.lab();
    for (String host : HOSTS) {
      for (String agent : List.of("power", "onoff", "fabric", "local", "cloud", "bare")) {
        lab.write(host, "/usr/sbin/fence_" + agent, "755", resource("fence_recorder"));
      }
      lab.write(host, "/usr/local/bin/sg_persist", "755", resource("sg_persist"));
      lab.write(host, "/usr/bin/ipmitool", "755", resource("ipmitool"));
      lab.write(
          host, "/usr/lib/stonith/plugins/external/recorder", "755", resource("glue_recorder"));
      if (stack instanceof RulemakerStack) {
        String script = Files.readString(Path.of("../cli/compat/src/main/scripts/crm_node"));
        lab.write(host, "/usr/sbin/attrd_updater", "755", script);
      }
    }
  }

  private static String resource(String name) throws IOException {
    try (InputStream text = FenceCallsLabTest.class.getResourceAsStream("fence/" + name)) {
      return new String(text.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
