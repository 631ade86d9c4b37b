package io.rulemaker.node.https;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.admin.FakeCluster;
import io.rulemaker.admin.status.StatusView;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.port.NearMiss;
import io.rulemaker.controller.port.NearMissSummary;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.Voting;
import io.rulemaker.membership.Voting.WitnessVerdict;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the problems that the console shows instead of "Healthy". */
class ProblemListTest {
  private final FakeCluster cluster = new FakeCluster();

  @Test
  void reportsUnreachableWitnessOnce() {
    cluster.links.add(new PeerLink(PeerLink.WITNESS, 0, "w:7820", false, 0, "no response"));

    assertEquals(List.of("witness-down"), witnessProblems(WitnessVerdict.UNKNOWN));
  }

  @Test
  void reportsWitnessUnlessItWouldGrantItsVote() {
    assertEquals(List.of(), witnessProblems(null));
    for (WitnessVerdict verdict : WitnessVerdict.values()) {
      assertEquals(
          verdict == WitnessVerdict.WOULD_GRANT ? List.of() : List.of("witness-no-vote"),
          witnessProblems(verdict));
    }
  }

  @Test
  void oddNumberOfMembersNeedsNoWitnessVote() {
    Members.first(List.of("n1", "n2", "n3"), Map.of(), false).writeTo(cluster.cib);
    assertEquals(List.of(), witnessProblems(WitnessVerdict.NOT_A_VOTER));

    Members.first(List.of("n1", "n2"), Map.of(), true).writeTo(cluster.cib);
    assertEquals(List.of("witness-no-vote"), witnessProblems(WitnessVerdict.NOT_A_VOTER));
  }

  @Test
  void nearMissIsOnlyAppendedToOtherEntries() {
    List<ProblemList.Problem> before = problems();
    NearMiss miss = new NearMiss("n2", 4_200, 0);
    cluster.nearMisses.add(new NearMissSummary(miss, System.currentTimeMillis(), 1, 0));

    List<ProblemList.Problem> after = problems();
    assertEquals(before, after.subList(0, after.size() - 1));
    assertEquals("near-miss", after.get(before.size()).kind());
  }

  private List<ProblemList.Problem> problems() {
    return ProblemList.of(StatusView.of((Reply.State) cluster.ask(new Command.Query())));
  }

  private List<String> witnessProblems(WitnessVerdict verdict) {
    cluster.voting = new Voting(List.of(), verdict);
    return problems().stream()
        .map(ProblemList.Problem::kind)
        .filter(kind -> kind.startsWith("witness"))
        .toList();
  }
}
