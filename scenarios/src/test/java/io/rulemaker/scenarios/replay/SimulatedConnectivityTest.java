package io.rulemaker.scenarios.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.scenarios.ScenarioReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the node attributes that simulated ping and ethmonitor agents set. */
class SimulatedConnectivityTest {
  private static final String CLUSTER =
      """
      cluster: |
        node 1: n1
        node 2: n2
        property stonith-enabled=false
        primitive gateway ocf:pacemaker:ping params host_list="a b" multiplier=10 op monitor interval=5s
        clone gateways gateway
        primitive link ocf:heartbeat:ethmonitor params interface=eth0 op monitor interval=5s
        clone links link
        primitive web ocf:heartbeat:Dummy
        primitive vip ocf:heartbeat:Dummy
        location web-home web 10: n1
        location vip-home vip 10: n1
        location web-needs-gateway web rule -inf: pingd ne 20
        location vip-needs-link vip rule -inf: ethmonitor-eth0 ne 1
      """;

  @TempDir Path directory;

  private String passes(String rest) throws Exception {
    Path file = Files.writeString(directory.resolve("s.yaml"), CLUSTER + rest);
    List<String> lines = new ArrayList<>();
    ReplayResult result = Replay.run(ScenarioReader.read(file), new ReplayPrinter(lines::add));
    assertEquals(List.of(), result.failures());
    return String.join("\n", lines);
  }

  @Test
  void servicesFollowTheConnectivityThatTheyNeed() throws Exception {
    passes(
        """
        steps:
          - expect: {running: {web: n1, vip: n1}}
          - connectivity-lost: {node: n1, resource: links}
            expect: {running: {web: n1, vip: n2}}
          - node-reboots: n1
            expect: {running: {web: n1, vip: n2}}
          - connectivity-lost: [n1, n2]
            expect: {stopped: [web, vip]}
          - connectivity-restored: n1
            expect: {running: {web: n1, vip: n1}}
        """);
  }

  @Test
  void attributeSurvivesARestartOfThePingAgentButNotAStop() throws Exception {
    passes(
        """
        steps:
          - service-fails: {resource: gateway, node: n1}
            expect: {done: start gateway, not-done: stop web}
          - stop: gateways
            expect: {stopped: web}
        """);
  }

  @Test
  void namesAttributeThatNoSimulatedAgentSets() throws Exception {
    String output =
        passes(
            """
              location web-needs-san web rule -inf: not_defined san
              location vip-likes-ssd vip rule 10: defined ssd
            steps: [expect: {stopped: web}]
            """);
    assertTrue(output.contains("no simulated agent sets, node attribute 'san';"), output);
  }
}
