package io.rulemaker.harness.forecast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.rulemaker.harness.forecast.ForecastReplay.Comparison;
import io.rulemaker.scenarios.StepAction;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the services that stop in a forecast are those that stop in a replay. */
class ForecastAgreementTest {
  private static final String CLUSTER =
      "node 1: n1\nnode 2: n2\nnode 3: n3\nprimitive power stonith:fence_ipmilan\n";

  private static void assertAgreement(String cluster, List<StepAction> degradation)
      throws Exception {
    List<Comparison> all = ForecastReplay.compare(cluster, degradation);
    assertFalse(all.isEmpty());
    assertEquals(List.of(), all.stream().filter(each -> !each.agrees()).toList());
  }

  @Test
  void agreesWhileAMemberIsDown() throws Exception {
    assertAgreement(
        CLUSTER + "primitive web Dummy op monitor interval=10s\n",
        List.of(new StepAction.LoseNodes(List.of("n2"))));
  }

  @Test
  void agreesForStackedPromotableClones() throws Exception {
    String monitors = "op monitor interval=10s op monitor interval=11s role=Promoted";
    assertAgreement(
        CLUSTER
            + """
              primitive lower ocf:pacemaker:Stateful %1$s
              primitive upper ocf:pacemaker:Stateful %1$s
              clone lowers lower meta promotable=true
              clone uppers upper meta promotable=true clone-max=1
              colocation together inf: uppers lowers:Promoted
              order lower-first Mandatory: lowers:promote uppers:start
              """
                .formatted(monitors),
        List.of());
  }

  @Test
  void agreesForAServiceThatFollowsAnAttribute() throws Exception {
    String cluster =
        CLUSTER
            + """
              primitive flag ocf:pacemaker:attribute op monitor interval=10s
              primitive web Dummy op monitor interval=10s
              location follow web rule -inf: opa-flag ne 1
              """;
    List<Comparison> all = ForecastReplay.compare(cluster, List.of());
    assertEquals(List.of(), all.stream().filter(each -> !each.agrees()).toList());
    assertEquals(
        3, all.stream().filter(each -> each.forecast().failure().contains(" web ")).count());
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 200);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("long")
  void agreesForGeneratedClusters(long seed) throws Exception {
    GeneratedCluster cluster = GeneratedCluster.of(seed);
    assertAgreement(cluster.cib(), cluster.degradation());
  }
}
