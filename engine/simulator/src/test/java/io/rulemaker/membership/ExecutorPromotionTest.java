package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.simulator.ActualState;
import io.rulemaker.simulator.AgentFault;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests a promotable clone whose promoted instance is on an executor. */
class ExecutorPromotionTest {
  private static final List<String> MEMBERS = List.of("a", "b", "c");
  private static final String RESOURCES =
      """
      <resources>
        <clone id="sql-clone">
          <meta_attributes id="sql-meta">
            <nvpair id="sql-promotable" name="promotable" value="true"/>
          </meta_attributes>
          <primitive id="sql" class="ocf" provider="heartbeat" type="Stateful"/>
        </clone>
      """;
  private static final String CONSTRAINTS =
      """
      <constraints>
        <rsc_location id="l" rsc="sql-clone" role="Promoted" score="100" node="x"/>
      </constraints>
      """;

  /** The failed probe hides that the instance is promoted. */
  @Test
  void promotionWaitsForRecoveryOfFailedInstanceOnExecutor() {
    String cib =
        ScriptedCluster.cib(true)
            .replace("<resources>", RESOURCES)
            .replace("<constraints/>", CONSTRAINTS);
    ScriptedCluster cluster = new ScriptedCluster(cib, "a", "b", "c");
    ActualState actual = cluster.virtual.actualState();
    cluster.addExecutor("x");
    cluster.startAll();
    cluster.until(() -> actual.promotedNodesOf("sql").equals(Set.of("x")));
    cluster.settle();
    removeConstraints(cluster.machine("a"));
    cluster.settle();
    assertEquals(Set.of("x"), actual.promotedNodesOf("sql"));

    cluster.virtual.setDecisionDuration(100); // The probe ends during a decision.
    actual.arm(new AgentFault("sql", "x", "probe", ExitCode.ERROR, false, "", 1));
    MEMBERS.forEach(member -> cluster.machine(member).kill());
    MEMBERS.forEach(member -> cluster.machine(member).start());
    cluster.settle();

    assertEquals(List.of(), actual.drainViolations());
    assertEquals(1, actual.promotedNodesOf("sql").size(), cluster.describe());
  }

  private static void removeConstraints(ScriptedCluster.Machine machine) {
    Element configuration = machine.state().cib().child("configuration").copy();
    configuration.child("constraints").removeChildren(any -> true);
    machine.answer(new Command.ChangeConfiguration(null, configuration, "a deletion", "the test"));
  }
}
