package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.scenarios.Expectation;
import io.rulemaker.scenarios.Scenario;
import io.rulemaker.scenarios.ScenarioReader;
import io.rulemaker.scenarios.StepAction;
import io.rulemaker.scenarios.replay.Replay;
import io.rulemaker.scenarios.replay.ReplayListener;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Verifies that a partition of a two-node cluster has the same outcome on real hosts as in a
 * replay.
 */
@Tag("system")
class SplitLabTest {
  private static final String AGENT = "/usr/lib/ocf/resource.d/heartbeat/Dummy";
  private static LiveCluster cluster;

  @BeforeAll
  static void up() throws LabException {
    cluster = LiveCluster.start("split", LabPlan.numbered(2), AGENT);
  }

  @AfterAll
  static void down() throws LabException {
    if (cluster != null) {
      cluster.close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"without-fencing", "with-fencing"})
  void partitionHasSameOutcomeAsInReplay(String name) throws Exception {
    Scenario scenario = ScenarioReader.read(Path.of("..", "scenarios", "split", name + ".yaml"));
    assertEquals(List.of(), Replay.run(scenario, new ReplayListener() {}).failures());
    Path configured = Path.of(scenario.clusterName());
    cluster.configure(
        CibWriter.write(
            ClusterReader.read(configured, ClusterReader.Status.NONE).child("configuration")));
    for (Scenario.Step step : scenario.steps()) {
      for (StepAction action : step.actions()) {
        LabScenario.perform(action, cluster.lab());
      }
      if (step.actions().stream().anyMatch(StepAction.Heal.class::isInstance)) {
        cluster.settle();
      }
      for (Expectation expectation : step.expected()) {
        if (expectation instanceof Expectation.Running running) {
          cluster.await(
              step.name() + ": " + running.resource() + " runs on " + running.nodes(),
              () -> nodesOf(running.resource()).equals(running.nodes()));
        } else if (expectation instanceof Expectation.Fenced fenced) {
          for (String node : fenced.nodes()) {
            cluster.await(node + " is fenced", () -> !cluster.lab().isOn(node));
          }
        }
      }
    }
  }

  /** Returns the hosts on which a resource actually runs, regardless of the reported status. */
  private static Set<String> nodesOf(String resource) throws LabException {
    Set<String> nodes = new TreeSet<>();
    for (String host : List.of("node1", "node2")) {
      String state = "/run/resource-agents/Dummy-" + resource + ".state";
      if (cluster.lab().isOn(host)
          && cluster.lab().attempt(host, "test", "-e", state).succeeded()) {
        nodes.add(host);
      }
    }
    return nodes;
  }
}
