package io.rulemaker.harness.lab.cluster;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.fixtures.ChildJvm;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests clusters on real brokers that have the default record limit, or different clocks. */
@Tag("long")
class KafkaLimitsLabTest {
  private static final long LIMIT_MS = 900_000;
  private static final String FENCING =
      """
      primitive power stonith:fence_lab
      property stonith-enabled=true
      rsc_defaults resource-stickiness=1
      """;

  /** A member that rejoins needs the whole status, which is far larger than one record. */
  @Test
  void runsThousandResourcesWithDefaultRecordLimit() throws LabException {
    RulemakerStack stack = new RulemakerStack(ChildJvm.testClassPath(), 1);
    try (LiveCluster cluster = LiveCluster.start("klarge", stack, LabPlan.numbered(3))) {
      Lab lab = cluster.lab();
      List<String> hosts = lab.plan().hostNames();
      List<String> power = lab.powerLog();
      stack.load(lab, "node1", resources(1_000) + FENCING);
      cluster.await("all resources run", LIMIT_MS, () -> running(lab, hosts) == 1_000);
      assertEquals(power, lab.powerLog());

      String leader = cluster.status().path("leader").asText();
      List<String> others = lab.plan().hostsExcept(leader);
      lab.powerOff(leader);
      cluster.await("all resources fail over", LIMIT_MS, () -> running(lab, others) == 1_000);
      cluster.await(
          "the fenced member has rejoined",
          LIMIT_MS,
          () -> stack.isSettled(lab, leader, lab.plan().hosts()));

      assertEquals(1_000, running(lab, hosts));
      assertEquals(List.of(leader), List.copyOf(lab.fencedHosts()));
    }
  }

  @Test
  void rollingRestartOfBrokersWithDifferentClocksHasNoEffect() throws LabException, IOException {
    RulemakerStack stack = new RulemakerStack(ChildJvm.testClassPath(), 3);
    try (LiveCluster cluster = LiveCluster.start("kskew", stack, LabPlan.numbered(3), "faketime")) {
      Lab lab = cluster.lab();
      cluster.load("node1", resources(3) + FENCING);
      List<String> power = lab.powerLog();
      String starts = startTimes(lab);

      stack.brokers().skewClocks(60);
      stack.brokers().restartGracefully();
      for (long pid : stack.brokers().pids()) {
        String maps = Files.readString(Path.of("/proc/" + pid + "/maps"), StandardCharsets.UTF_8);
        assertTrue(maps.contains("libfaketime"), "a broker has the real clock");
      }
      stack.brokers().restartGracefully(); // Now each partition moves between different clocks.

      cluster.command("node1", "property", "set", "batch-limit=5");
      cluster.settle();
      assertEquals(power, lab.powerLog(), cluster.diagnostics());
      assertEquals(starts, startTimes(lab), cluster.diagnostics());
      assertEquals(3, running(lab, lab.plan().hostNames()));
    }
  }

  private static String resources(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> "primitive r" + i + " ocf:heartbeat:Dummy\n")
        .collect(joining());
  }

  private static String stateFiles(Lab lab, String host) throws LabException {
    return lab.run(host, "find", "/run", "-name", "Dummy-*.state", "-printf", "%p %T@\\n");
  }

  private static String startTimes(Lab lab) throws LabException {
    StringBuilder times = new StringBuilder();
    for (String host : lab.plan().hostNames()) {
      times.append(stateFiles(lab, host));
    }
    return times.toString();
  }

  private static long running(Lab lab, List<String> hosts) throws LabException {
    long count = 0;
    for (String host : hosts) {
      count += stateFiles(lab, host).lines().count();
    }
    return count;
  }
}
