package io.rulemaker.analysis.survive;

import static io.rulemaker.analysis.survive.Forecasts.THREE_NODES;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.CibException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the forecasts for clusters whose agents set node attributes. */
class AgentAttributesForecastTest {
  @Test
  void primaryWhoseStorageFailsGivesUpItsScore() throws CibException {
    Forecasts forecasts =
        Forecasts.of(
            Forecasts.THREE_NODES
                + """
                primitive power stonith:fence_virsh
                rsc_defaults resource-stickiness=100 migration-threshold=1
                primitive storage Dummy op monitor interval=10s
                clone storage-clone storage meta interleave=true
                primitive db Stateful op monitor interval=10s role=Promoted op monitor interval=11s
                clone db-clone db meta promotable=true interleave=true
                order storage-first Mandatory: storage-clone db-clone
                """);

    assertEquals(List.of(), forecasts.outages());
  }

  private static final String CLUSTER = THREE_NODES + "primitive power stonith:fence_x\n";

  private static final String FLAG =
      CLUSTER
          + """
            primitive flag ocf:pacemaker:attribute %s op monitor interval=10s
            primitive web Dummy op monitor interval=10s
            location home flag 100: n1
            location follow web rule -inf: %s
            """;

  private static String promotable(String name, String meta) {
    return """
           primitive %1$s ocf:pacemaker:Stateful op monitor interval=10s \
             op monitor interval=11s role=Promoted
           clone %1$s-clone %1$s meta promotable=true %2$s
           """
        .formatted(name, meta);
  }

  private static String stacked(String upper, String lower) {
    return promotable(upper, "clone-max=1")
        + """
          colocation %1$s-with-%2$s inf: %1$s-clone %2$s-clone:Promoted
          order %2$s-first Mandatory: %2$s-clone:promote %1$s-clone:start
          """
            .formatted(upper, lower);
  }

  @Test
  void promotesCloneThatStartsAfterAnotherPromotion() throws CibException {
    String text = CLUSTER + promotable("lower", "") + stacked("upper", "lower");
    assertEquals("yes", Forecasts.of(text).verdict());
  }

  @Test
  void promotesThreeStackedClones() throws CibException {
    String text = CLUSTER + promotable("a", "") + stacked("b", "a") + stacked("c", "b");
    Forecasts forecasts = Forecasts.of(text);
    assertEquals(List.of(), forecasts.report().down());
    assertEquals(List.of(), forecasts.stoppedIf("node n1 loses power"));
  }

  @Test
  void promotesInstanceThatFirstStartsOnANodeAfterTheFailure() throws CibException {
    String text = CLUSTER + promotable("db", "clone-max=1") + "location l db-clone 100: n1\n";
    assertEquals(
        Set.of("db", "db (promoted)"),
        Forecasts.of(text).named("node n1 loses power").downtimeSeconds().keySet());
  }

  @Test
  void crashOfAPromotedInstanceAlsoFailsItsDemotion() throws CibException {
    String text = CLUSTER + "location only db-clone rule -inf: #uname ne n1\n";
    String crash = "resource db fails once";
    assertEquals(
        List.of("db", "db (promoted)"),
        Forecasts.of(text + promotable("db", "migration-threshold=2")).stoppedIf(crash));
    assertEquals(
        List.of(), Forecasts.of(text + promotable("db", "migration-threshold=3")).stoppedIf(crash));
  }

  @Test
  void serviceFollowsTheAttributeOfAnotherResource() throws CibException {
    Forecasts forecasts = Forecasts.of(FLAG.formatted("", "opa-flag ne 1"));
    assertEquals(List.of("resource web fails permanently on n1"), forecasts.outages());
    assertEquals(
        Set.of("flag", "web"),
        forecasts.named("resource flag fails permanently on n1").downtimeSeconds().keySet());
  }

  @Test
  void usesTheConfiguredNameAndValues() throws CibException {
    String parameters = "params name=role active_value=live inactive_value=idle";
    assertEquals(
        List.of(), Forecasts.of(FLAG.formatted(parameters, "role ne live")).report().down());
    assertEquals(
        "no, web is not running", Forecasts.of(FLAG.formatted(parameters, "role ne 1")).verdict());
  }

  @Test
  void serviceStopsWithTheResourceThatSetsItsAttribute() throws CibException {
    String text =
        FLAG.formatted("", "opa-flag ne 1") + "location only flag rule -inf: #uname ne n1\n";
    assertEquals(
        List.of("flag", "web"),
        Forecasts.of(text).stoppedIf("resource flag fails permanently on n1"));
  }

  @Test
  void serviceLeavesANodeWhosePingResourceCannotRun() throws CibException {
    String text =
        CLUSTER
            + """
              primitive reach ocf:pacemaker:ping params host_list=a op monitor interval=10s
              clone reaches reach
              primitive web Dummy op monitor interval=10s
              location home web 100: n1
              location connected web rule -inf: not_defined pingd
              """;
    Forecasts forecasts = Forecasts.of(text);
    assertEquals(
        Set.of("web"),
        forecasts.named("resource reach fails permanently on n1").downtimeSeconds().keySet());
    assertEquals(Set.of(), forecasts.named("resource reach fails once").downtimeSeconds().keySet());
  }
}
