package io.rulemaker.harness.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.harness.generate.SmallClusters;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.Timing;
import io.rulemaker.simulator.VirtualCluster;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which changes two members without fencing may lose while a third waits to be added. */
class SimulatedOperatorTest {
  private static final List<String> MEMBERS = List.of("n1", "n2");

  private final RandomChoices random =
      new RandomChoices.None(new Timing(100, 20, 500, 1_000, 2_000));
  private final VirtualCluster cluster =
      new VirtualCluster(
          new QuorumCounter.Settings(
              Set.copyOf(MEMBERS),
              /* twoNode= */ true,
              /* waitForAll= */ false,
              /* autoTieBreaker= */ false,
              null),
          PolicySet.builtIn(),
          SmallClusters.cib(1, MEMBERS, false),
          SimulationRun.START_MS,
          random,
          null);
  private final SimulatedOperator operator = new SimulatedOperator(cluster, random);

  @BeforeEach
  void startCluster() {
    cluster.all().forEach(cluster::boot);
    cluster.pass(60_000);
    cluster.addMachine("n3");
  }

  @Test
  void acceptsLossOfOnlyOneOfTwoConflictingChanges() {
    cluster.network().isolate("n2");
    cluster.pass(30_000);
    MEMBERS.forEach(this::changeAt);

    assertEquals(Set.of(), operator.lost(Set.of("change-2")));
    assertEquals(Set.of("change-1", "change-2"), operator.lost(Set.of()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2"})
  void recognizesConflictWhileThirdMemberHasNoVoteYet(String isolated) {
    Command add = new Command.AddMembers(List.of(new Command.MemberAddress("n3", List.of())));
    operator.send(cluster.machine("n1"), add, reply -> assertInstanceOf(Reply.Done.class, reply));
    cluster.pass(1_000);
    cluster.network().isolate(isolated);
    cluster.boot(cluster.machine("n3"));
    cluster.pass(30_000);
    MEMBERS.forEach(this::changeAt);

    assertEquals(Set.of(), operator.lost(Set.of("change-2")));
    assertEquals(Set.of("change-1", "change-2"), operator.lost(Set.of()));
  }

  @Test
  void reportsLossOfReplicatedChange() {
    MEMBERS.forEach(this::changeAt);

    assertEquals(Set.of("change-1"), operator.lost(Set.of("change-2")));
  }

  private void changeAt(String node) {
    SimulatedMachine member = cluster.machine(node);
    Element cib = member.disk().durable().cib();
    Element configuration = cib.child("configuration").copy();
    operator.submit(
        member,
        cib,
        Command.ChangeConfiguration.of(cib, configuration, "a change", "the test", 0),
        reply -> {});
    cluster.pass(10_000);
  }
}
