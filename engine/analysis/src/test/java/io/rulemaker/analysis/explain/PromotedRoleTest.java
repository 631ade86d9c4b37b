package io.rulemaker.analysis.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.rules.PolicySet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the answer to the question why the primary is on its node. */
class PromotedRoleTest {
  private static final String CLUSTER =
      """
      node 1: n1 attributes master-db=5
      node 2: n2 attributes master-db=7
      primitive db ocf:pacemaker:Stateful op monitor interval=10s role=Promoted
      clone db-clone db meta promotable=true
      property stonith-enabled=false
      """;

  @TempDir Path directory;

  private ResourceExplanation explain(String constraint) throws Exception {
    Path file = Files.writeString(directory.resolve("cluster.crm"), CLUSTER + constraint);
    Element cib = ClusterReader.read(file, ClusterReader.Status.NODES_UP);
    Explainer explainer = Explainer.of(cib, PolicySet.builtIn(), 1_000_000);
    return explainer.resource(explainer.find("db-clone"));
  }

  @Test
  void summaryAndScoresNameTheDecidingConstraint() throws Exception {
    ResourceExplanation clone = explain("location home db-clone role=Promoted 500: n1");

    assertEquals(
        "the promoted role is on n1: prefers n1 for promotion (+500, constraint home)",
        clone.decision());
    assertEquals(
        List.of("n1=505", "n2=7"),
        clone.promoted().nodes().stream().map(each -> each.node() + "=" + each.score()).toList());
  }

  @Test
  void summaryNamesThePromotionScoresOfTheAgent() throws Exception {
    String why = explain("").decision();

    assertTrue(why.contains("prefers n2 for promotion (+7 against +5 on n1"), why);
  }

  @Test
  void placementScoresListADependentOfThePromotedRoleOnce() throws Exception {
    ResourceExplanation clone =
        explain(
            """
            primitive app ocf:heartbeat:Dummy
            location home app 500: n1
            colocation with-primary inf: app db-clone:Promoted
            """);
    ResourceExplanation.NodeExplanation n1 =
        clone.nodes().stream().filter(each -> each.node().equals("n1")).findFirst().orElseThrow();

    assertEquals(500, n1.score());
    assertEquals(List.of(500), n1.contributions().stream().map(each -> each.score()).toList());
  }

  @Test
  void summaryGivesTheReasonIfNoInstanceIsPromoted() throws Exception {
    ResourceExplanation clone =
        explain(
            "location never db-clone role=Promoted -inf: n1\nlocation nor db-clone role=Promoted -inf: n2");

    assertTrue(clone.promoted().cause().down());
    assertTrue(clone.decision().matches("no instance is promoted: .*never.*"), clone.decision());
  }
}
