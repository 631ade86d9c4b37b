package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.fixtures.ChildJvm;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.scenarios.Expectation;
import io.rulemaker.scenarios.Scenario;
import io.rulemaker.scenarios.ScenarioReader;
import io.rulemaker.scenarios.StepAction;
import io.rulemaker.scenarios.replay.Replay;
import io.rulemaker.scenarios.replay.ReplayListener;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs the same failover scenario (Apache with a virtual IP) on every message bus: as an in-process
 * replay, and with real services over JGroups and Kafka.
 */
@Tag("system")
class EveryBusTest {
  private static final String SCENARIO = "apache-vip/power-off.yaml";
  private static final String PAGE = "http://192.168.1.26/";

  /**
   * A leader steps down if the broker does not respond within the loss detection time. The
   * real-time services of a concurrent lab can keep the broker from running for several seconds.
   */
  private static final Duration KAFKA_TIMEOUT = Duration.ofSeconds(10);

  private enum Bus {
    IN_PROCESS,
    JGROUPS,
    KAFKA
  }

  @ParameterizedTest
  @EnumSource(Bus.class)
  void failsOverOnPowerLossWithoutFailingBack(Bus bus) throws Exception {
    Scenario scenario = ScenarioReader.read(Path.of("..", "scenarios", SCENARIO));
    if (bus == Bus.IN_PROCESS) {
      assertEquals(List.of(), Replay.run(scenario, new ReplayListener() {}).failures());
      return;
    }
    RulemakerStack stack =
        bus == Bus.KAFKA
            ? new RulemakerStack(ChildJvm.testClassPath(), 1).lossDetection(KAFKA_TIMEOUT)
            : new RulemakerStack().withShortTimeout();
    try (LiveCluster cluster =
        LiveCluster.start(
            "bus",
            stack,
            WebCluster.hosts(2),
            "apache2",
            "curl",
            "/usr/lib/ocf/resource.d/heartbeat/IPaddr2")) {
      cluster.load("apache-vip/cluster.xml", UnaryOperator.identity());
      for (Scenario.Step step : scenario.steps()) {
        for (StepAction action : step.actions()) {
          LabScenario.perform(action, cluster.lab());
        }
        for (Expectation expectation : step.expected()) {
          if (expectation instanceof Expectation.Running running) {
            expect(running, cluster);
          }
        }
      }
    }
  }

  /** Asserts that the group runs on the expected node and serves the page from there. */
  private static void expect(Expectation.Running running, LiveCluster cluster) throws LabException {
    String node = running.nodes().iterator().next();
    cluster.await(node + " serves the page", () -> cluster.page(PAGE).equals("hello " + node));
    cluster.settle();
    Set<String> nodes = new TreeSet<>();
    for (String member : List.of("Cluster_VIP", "WebServer")) {
      nodes.addAll(cluster.nodesOf(member));
    }
    assertEquals(running.nodes(), nodes);
  }
}
