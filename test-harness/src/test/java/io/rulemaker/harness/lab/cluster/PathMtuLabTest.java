package io.rulemaker.harness.lab.cluster;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a cluster on a network that silently drops large packets. */
@Tag("system")
class PathMtuLabTest {
  private static final String HOME = "node3";

  @Test
  void smallClusterSurvivesAndNamesBlackHole() throws LabException {
    changeAndFailOver(1, 1_400, true);
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({"1400,false", "1400,true", "1280,false", "1280,true", "900,false", "900,true"})
  void largeClusterSurvivesBlackHole(int limitBytes, boolean allPaths) throws LabException {
    changeAndFailOver(100, limitBytes, allPaths);
  }

  /** Only the receiver notices the stall, so the sender gets connections that it has accepted. */
  @Tag("long")
  @ParameterizedTest
  @ValueSource(ints = {1_400, 600})
  void oneWayBlackHoleDuringLargeChangeLosesNobody(int limitBytes) throws LabException {
    RulemakerStack stack = new RulemakerStack().lossDetection(Duration.ofSeconds(7));
    try (LiveCluster cluster = LiveCluster.start("mtu", stack, LabPlan.numbered(3))) {
      Lab lab = cluster.lab();
      cluster.load("node1", "primitive power stonith:fence_lab\nproperty stonith-enabled=true\n");
      List<String> power = lab.powerLog();
      for (String host : lab.plan().hostNames()) {
        lab.script(host, "ip link set eth0 gso_max_segs 1");
      }
      Random random = new Random(1);
      for (String receiver : lab.plan().hostNames()) {
        dropLargePackets(lab, receiver, "", limitBytes);
        String value = new BigInteger(300_000, random).toString(Character.MAX_RADIX);
        cluster.command("node1", "resource", "meta", "power", "note=" + value);
        Lab.pause(12_000); // Longer than a member without a connection is tolerated.
        assertEquals(power, lab.powerLog(), "a healthy host was fenced");
        lab.run(receiver, "nft", "delete table ip mtu");
      }
    }
  }

  private static void dropLargePackets(Lab lab, String host, String match, int limitBytes)
      throws LabException {
    lab.run(
        host,
        "nft",
        "table ip mtu { chain in { type filter hook prerouting priority -500; iifname != lo %s ip length > %s drop; }; }"
            .formatted(match, limitBytes));
  }

  private static void changeAndFailOver(int resources, int limitBytes, boolean allPaths)
      throws LabException {
    RulemakerStack stack = new RulemakerStack().lossDetection(Duration.ofSeconds(7));
    try (LiveCluster cluster = LiveCluster.start("mtu", stack, LabPlan.numbered(3))) {
      Lab lab = cluster.lab();
      cluster.load(
          "node1",
          IntStream.range(0, resources)
                  .mapToObj(i -> "primitive r" + i + " ocf:heartbeat:Dummy\n")
                  .collect(joining())
              + """
              primitive power stonith:fence_lab
              location home r0 1000: node3
              property stonith-enabled=true
              rsc_defaults resource-stickiness=1
              """);
      assertEquals(Set.of(HOME), cluster.nodesOf("r0"));
      List<String> power = lab.powerLog();
      for (String host : lab.plan().hostNames()) {
        String source = allPaths || host.equals(HOME) ? "" : "ip saddr 10.77.0.3";
        dropLargePackets(lab, host, source, limitBytes);
      }

      cluster.command("node1", "configure", "primitive", "added", "ocf:heartbeat:Dummy");
      cluster.await("the new resource starts", () -> !cluster.nodesOf("added").isEmpty());
      String advice = "drops packets above " + limitBytes + " bytes";
      cluster.await(
          "status names the path MTU", () -> cluster.command("node1", "status").contains(advice));
      assertTrue(cluster.command("node1", "cluster", "links").contains(advice));
      assertEquals(power, lab.powerLog(), "a healthy host was fenced");
      assertEquals(Set.of(HOME), cluster.nodesOf("r0"));

      lab.script(HOME, "lab-service disable");
      lab.powerOff(HOME);
      cluster.await("r0 fails over", () -> isRunning(lab, "node1") || isRunning(lab, "node2"));
      assertEquals(
          List.of(),
          lab.powerLog().stream().skip(power.size()).filter(line -> !line.endsWith(HOME)).toList());

      lab.run("node1", "ip", "link", "set", "eth0", "mtu", Integer.toString(limitBytes));
      cluster.await(
          "the remedy ends the warning",
          () -> !cluster.command("node1", "status").contains(advice));
    }
  }

  private static boolean isRunning(Lab lab, String host) throws LabException {
    return lab.attempt(host, "test", "-e", "/run/resource-agents/Dummy-r0.state").exitCode() == 0;
  }
}
