package io.rulemaker.harness.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.admin.analysis.Survival;
import io.rulemaker.admin.status.SafetyWarning;
import io.rulemaker.analysis.survive.FailureReport;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.Reply;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.Timing;
import io.rulemaker.simulator.VirtualCluster;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the survival verdict and the warning of an idle cluster in which disks fail and recover.
 */
class UnwritableSurvivalTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a b c       |           | b   | no, b cannot store a vote in time
          a b c       |           | a   | no, a cannot store a vote in time
          a b         |           | b   | no, b cannot store a vote in time
          a b         | witness=w | b   | no, b cannot store a vote in time
          a b c d e   |           | b c | no, b, c cannot store a vote in time
          a b c d e   |           | b   | yes, if no service depends on b, which cannot store a vote in time
          """)
  void verdictFollowsTheDisks(String members, String property, String failing, String verdict)
      throws CibException {
    VirtualCluster cluster = start(Set.of(members.split(" ")), property == null ? "" : property);
    List<String> nodes = List.of(failing.split(" "));
    nodes.forEach(node -> cluster.machine(node).disk().setFailing(true));
    cluster.pass(6_000);
    SimulatedMachine leader = cluster.machine(cluster.machine("a").state().leader());
    RuntimeFacts facts = new RuntimeFacts(2, cluster.lossDetectionMs(), 4_000, leader.quorum());
    FailureReport report =
        new FailureReport(leader.state().cib(), leader.wallMs() / 1000, cluster.policies(), facts);
    leader.service().take(new MemberInput.Analyzed(new Reply.Findings(report.summary())));
    assertAllReport(cluster, verdict, nodes);
    assertEquals(verdict, report.verdict(report.singles(), "single failure").toString());

    nodes.forEach(node -> cluster.machine(node).disk().setFailing(false));
    assertAllReport(cluster, "yes", List.of());
  }

  private static void assertAllReport(VirtualCluster cluster, String verdict, List<String> warned) {
    cluster.pass(6_000);
    for (SimulatedMachine member : cluster.machines()) {
      assertEquals(verdict, Survival.summary(member.state()).verdict().toString());
      assertEquals(
          warned,
          SafetyWarning.withoutSbd(member.state()).stream().map(SafetyWarning::node).toList());
    }
  }

  private static VirtualCluster start(Set<String> members, String property) throws CibException {
    String text =
        """
        primitive power stonith:fence_sim
        primitive db Dummy op monitor interval=10s
        property stonith-enabled=true %s
        """
            .formatted(property);
    VirtualCluster cluster =
        new VirtualCluster(
            new QuorumCounter.Settings(
                members,
                members.size() == 2,
                /* waitForAll= */ false,
                /* autoTieBreaker= */ false,
                null),
            PolicySet.builtIn(),
            ClusterReader.parse(text, "the test", ClusterReader.Status.NONE),
            SimulationRun.START_MS,
            new RandomChoices.None(new Timing(100, 20, 500, 1_000, 2_000)),
            null);
    cluster.all().forEach(cluster::boot);
    cluster.pass(60_000);
    return cluster;
  }
}
