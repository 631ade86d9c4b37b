package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.membership.MemberOutput.SaveInput;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that each decision's input is saved in a series chosen by the decision's outcome (L-12).
 */
class DecisionInputsTest {

  /**
   * Starts a cluster without fencing, sets the given option, and waits for the cluster to converge.
   */
  private static ScriptedCluster changed(String option, String value) {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    cluster.savedInputs.clear();
    cluster.setProperty(option, value);
    cluster.settle();
    return cluster;
  }

  private static SaveInput last(ScriptedCluster cluster) {
    return cluster.savedInputs.get(cluster.savedInputs.size() - 1);
  }

  @Test
  void savesNormalDecisionInPeInputSeries() {
    ScriptedCluster cluster = changed("batch-limit", "5");
    assertEquals("pe-input", last(cluster).series());
    assertEquals(4000, last(cluster).limit());
  }

  @Test
  void savesDecisionWithConfigurationErrorInPeErrorSeries() {
    ScriptedCluster cluster = changed("no-quorum-policy", "perhaps");
    ScriptedCluster.Machine a = cluster.machine("a");
    a.answer(new Command.SubmitEvent(new Event.AttributeChanged("a", "master-k", "1")));
    cluster.settle();
    assertTrue(cluster.savedInputs.size() > 1);
    assertTrue(cluster.savedInputs.stream().allMatch(input -> input.series().equals("pe-error")));
    assertEquals(5000, last(cluster).limit(), "a lasting error must not fill the disk");
    for (String node : List.of("a", "b")) {
      List<String> notes = cluster.machine(node).state().notes();
      assertEquals(
          1, notes.stream().filter(note -> note.contains("'perhaps'")).count(), notes.toString());
    }
  }

  @Test
  void savesFencingDecisionInPeWarnSeries() {
    ScriptedCluster cluster = ScriptedCluster.three(true);
    cluster.savedInputs.clear();
    cluster.machine("c").kill();
    cluster.settle();
    assertTrue(cluster.savedInputs.stream().anyMatch(input -> input.series().equals("pe-warn")));
    assertEquals(5000, last(cluster).limit());
  }

  @Test
  void appliesSeparateRetentionLimitToEachSeries() {
    assertEquals(7, last(changed("pe-input-series-max", "7")).limit());
    assertEquals(4000, last(changed("pe-warn-series-max", "7")).limit());
    assertEquals(4000, last(changed("pe-input-series-max", "many")).limit());
  }

  /**
   * Without the recorded time, failure expiry or a date-based rule would give a different result on
   * replay.
   */
  @Test
  void recordsExecutionDateForReproducibleReplay() {
    ScriptedCluster cluster = new ScriptedCluster(ScriptedCluster.cib(false), "a");
    cluster.startAll();
    cluster.settle();
    for (SaveInput input : cluster.savedInputs) {
      long now = Long.parseLong(input.cib().get("execution-date"));
      assertTrue(Math.abs(cluster.nowMs() / 1000 - now) < 60);
      assertFalse(
          new Scheduler(PolicySet.builtIn())
              .schedule(new ClusterSnapshot(input.cib(), now))
              .cluster()
              .resources
              .isEmpty());
    }
    assertEquals(
        cluster.savedInputs.stream().map(SaveInput::decision).distinct().count(),
        cluster.savedInputs.size());
  }

  @Test
  void reportsConfigurationProblemWithTimestampUntilFixed() {
    ScriptedCluster cluster = changed("no-quorum-policy", "perhaps");
    cluster.machine("a").kill();
    cluster.settle();
    ScriptedCluster.Machine b = cluster.machine("b");
    List<String> notes = b.state().notes().stream().filter(n -> n.contains("'perhaps'")).toList();
    assertEquals(1, notes.size(), "a new leader does not repeat the note: " + notes);
    assertTrue(notes.get(0).matches(".* \\(since [-0-9T:]+Z\\)"), notes.get(0));

    Element configuration = b.state().cib().child("configuration").copy();
    configuration.descendants("nvpair").stream()
        .filter(pair -> pair.id().equals("o9"))
        .forEach(pair -> pair.set("value", "stop"));
    b.answer(new Command.ChangeConfiguration(null, configuration, "a fix", "the test"));
    cluster.settle();

    for (String node : List.of("b", "c")) {
      assertEquals(List.of(), cluster.machine(node).state().notes());
    }
  }
}
