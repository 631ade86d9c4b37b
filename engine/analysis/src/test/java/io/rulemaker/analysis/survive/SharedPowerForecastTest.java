package io.rulemaker.analysis.survive;

import static io.rulemaker.analysis.survive.Forecasts.THREE_NODES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.controller.report.FailureForecast;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the forecasts for fence devices that lose power together with their targets. */
class SharedPowerForecastTest {
  private static final String DB =
      "primitive db Dummy op monitor interval=10s\nlocation home db 100: n1\n";
  private static final String ROOMS =
      """
      node n1 attributes room=a
      node n2 attributes room=a
      node n3 attributes room=b
      node n4 attributes room=b
      node n5 attributes room=c
      """;
  private static final String HOST = "node n1 and its management controller lose power";

  private static String boards(String agent, int count) {
    StringBuilder text = new StringBuilder();
    for (int i = 1; i <= count; i++) {
      text.append(
          "primitive board%d stonith:%s params pcmk_host_list=n%d\n".formatted(i, agent, i));
    }
    return text.toString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"fence_ipmilan", "fence_ilo5_ssh", "fence_redfish", "external/ipmi"})
  void hostCannotBeFencedWithoutItsManagementController(String agent) throws CibException {
    Forecasts forecasts = Forecasts.of(THREE_NODES + boards(agent, 3) + DB);
    FailureForecast host = forecasts.named(HOST);
    assertEquals(List.of("db"), host.stopped());
    assertEquals(List.of("n1"), host.unfenceable());
    assertTrue(host.advice().contains("second fencing level"), host.advice());
    assertEquals(
        "yes, if no host loses power together with its management controller", forecasts.verdict());
    assertEquals(List.of(), forecasts.stoppedIf("resource db fails and its stop hangs"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "property stonith-watchdog-timeout=-1",
        "primitive pdu stonith:fence_apc\nfencing_topology n1: board1 pdu",
        "primitive disk stonith:fence_sbd"
      })
  void independentFallbackRemovesTheCondition(String fallback) throws CibException {
    String text = THREE_NODES + boards("fence_ipmilan", 3) + DB + fallback + "\n";
    assertEquals("yes", Forecasts.of(text).verdict());
  }

  @Test
  void levelThatAlsoNeedsTheControllerIsNoFallback() throws CibException {
    String level = "primitive pdu stonith:fence_apc\nfencing_topology n1: board1,pdu\n";
    String text = THREE_NODES + boards("fence_ipmilan", 3) + DB + level;
    assertEquals(List.of("db"), Forecasts.of(text).stoppedIf(HOST));
  }

  @Test
  void controllerOfOneHostStillFencesItWhenAnotherHostLosesPower() throws CibException {
    String text = THREE_NODES + boards("fence_ipmilan", 3) + DB;
    assertEquals(
        List.of(),
        Forecasts.of(text).stoppedIf("node n2 and its management controller lose power"));
  }

  @Test
  void roomTakesItsManagementControllersDown() throws CibException {
    Forecasts forecasts = Forecasts.of(ROOMS + boards("fence_ipmilan", 5) + DB);
    FailureForecast room = forecasts.named("room a loses power");
    assertEquals(List.of("db"), room.stopped());
    assertEquals(List.of("n1", "n2"), room.unfenceable());
    assertTrue(room.advice().contains("second fencing level"), room.advice());
    assertTrue(forecasts.verdict().startsWith("no"), forecasts.verdict());
  }

  @Test
  void roomWithOneHostIsAFailureDomain() throws CibException {
    String nodes = "node n1 attributes room=a\nnode n2 attributes room=b\n";
    assertEquals(
        List.of("db"),
        Forecasts.of(nodes + boards("fence_idrac", 2) + DB).stoppedIf("room a loses power"));
  }

  @Test
  void powerSwitchFailsWithTheOnlyRoomThatItServes() throws CibException {
    String text =
        ROOMS
            + DB
            + "primitive near stonith:fence_apc params pcmk_host_map=\"n1:1;n2:2\"\n"
            + "primitive far stonith:fence_apc params pcmk_host_list=n3,n4,n5\n";
    Forecasts forecasts = Forecasts.of(text);
    assertEquals(List.of("db"), forecasts.stoppedIf("room a loses power"));
    assertEquals(List.of(), forecasts.named("room b loses power").unfenceable());
    assertEquals(List.of(), forecasts.stoppedIf("node n1 loses power"));
  }

  @Test
  void cloudApiOutlivesARoom() throws CibException {
    assertEquals("yes", Forecasts.of(ROOMS + boards("fence_aws", 5) + DB).verdict());
  }
}
