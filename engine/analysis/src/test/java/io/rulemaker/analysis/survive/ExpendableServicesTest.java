package io.rulemaker.analysis.survive;

import static io.rulemaker.analysis.survive.Forecasts.THREE_NODES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the meta attribute {@code expendable}. */
class ExpendableServicesTest {
  private static final String CLUSTER =
      """
      node n1
      node n2
      primitive power stonith:fence_x
      primitive prod Dummy op monitor interval=10s meta priority=10
      location home prod 100: n1
      """;

  private static final String TEST_DATABASE =
      CLUSTER
          + """
            primitive test Dummy op monitor interval=10s meta expendable=%s
            colocation apart -inf: test prod
            """;

  @Test
  void expendableServiceMayStopForAnotherOne() throws CibException {
    assertTrue(Forecasts.of(TEST_DATABASE.formatted("false")).verdict().startsWith("no"));
    Forecasts forecasts = Forecasts.of(TEST_DATABASE.formatted("true"));
    assertEquals("yes", forecasts.verdict());
    assertEquals(List.of("test"), forecasts.named("node n1 loses power").degraded());
  }

  @Test
  void membersInheritTheAttributeFromTheirGroup() throws CibException {
    String text =
        CLUSTER
            + """
              primitive mount Dummy op monitor interval=10s
              primitive export Dummy op monitor interval=10s
              group local mount export meta expendable=true
              location only local rule -inf: #uname ne n2
              """;
    assertEquals("yes", Forecasts.of(text).verdict());
  }

  @Test
  void expendableServiceMayAlreadyBeStopped() throws CibException {
    String text =
        CLUSTER
            + """
              primitive test Dummy meta expendable=true
              location nowhere test rule -inf: defined #uname
              """;
    assertEquals("yes", Forecasts.of(text).verdict());
  }

  @Test
  void dependentOfAnExpendableServiceStillCounts() throws CibException {
    String text =
        TEST_DATABASE.formatted("true")
            + "primitive app Dummy op monitor interval=10s\ncolocation near inf: app test\n";
    assertEquals(List.of("app"), Forecasts.of(text).stoppedIf("node n1 loses power"));
  }

  @Test
  void splitBrainOfAnExpendableServiceStillCounts() throws CibException {
    String text =
        THREE_NODES
            + """
              primitive test Dummy meta expendable=true
              location home test 100: n1
              property stonith-enabled=false
              """;
    assertEquals(List.of("test"), Forecasts.of(text).named("node n1 loses power").multipleActive());
  }
}
