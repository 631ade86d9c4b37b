package io.rulemaker.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.FencingResult;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the sequence of agent calls made when node n2 is fenced. */
class AgentCallsTest {
  private static final String POWER = "primitive power stonith:fence_power params label=power\n";
  private static final String FABRIC =
      "primitive fabric stonith:fence_fabric params label=fabric\n";
  private static final String LOCAL = "primitive local stonith:fence_local params label=local\n";

  private final FakeAgents host = new FakeAgents();

  private FencingResult fence(String node, String configuration, FencingRequest request) {
    DeviceActions actions = new DeviceActions(host.agents, () -> 0);
    List<FencingResult> results = new ArrayList<>();
    new DeviceFencer(
            () -> FakeAgents.configuration(node, configuration),
            actions,
            new DeviceTargets(actions, () -> 0),
            (delayMs, task) -> {
              host.calls.add("wait " + delayMs);
              task.run();
              return () -> {};
            },
            () -> 0)
        .fence(request, new Cancellation(), results::add);
    return results.get(0);
  }

  private static FencingRequest request(String action) {
    return new FencingRequest("n2", action, 5_000, 0, 0);
  }

  private void assertCalls(String action, String configuration, String... calls) {
    host.calls.clear();
    FencingResult result = fence("n1", configuration, request(action));
    assertEquals(List.of(calls), host.calls);
    assertTrue(result.succeeded(), result.reason());
  }

  @Test
  void rebootWithFabricDeviceLeavesPortOff() {
    assertCalls("reboot", FABRIC, "fabric off n2");
  }

  @Test
  void multiDeviceRebootRestoresPowerButNotStorageAccess() {
    String provides = "primitive p stonith:fence_onoff params label=p meta provides=unfencing\n";
    assertCalls(
        "reboot",
        FABRIC + LOCAL + POWER + provides + "fencing_topology n2: fabric,local,p,power",
        "fabric off n2",
        "local off n2",
        "p off n2",
        "power off n2",
        "power on n2");
  }

  @Test
  void multiDeviceRebootLeavesDeviceOffIfItsRebootActionIsOff() {
    String stays = "primitive b stonith:fence_power params label=b pcmk_reboot_action=off\n";
    assertCalls(
        "reboot",
        POWER + stays + "fencing_topology n2: power,b",
        "power off n2",
        "b off n2",
        "power on n2");
  }

  @Test
  void unfencesWithAllMatchingDevicesWithoutDelay() {
    assertCalls(
        "on",
        """
        primitive a stonith:fence_fabric params label=a pcmk_host_map=n2:a2 pcmk_delay_base=9
        primitive b stonith:fence_onoff params label=b pcmk_host_map=n2:b2 meta provides=unfencing
        primitive other stonith:fence_fabric params label=other pcmk_host_list=n3
        """,
        "a on a2",
        "b on b2");
  }

  @Test
  void unfencingSkipsPowerDevicesIfNodeHasNoFencingLevels() {
    assertCalls("on", POWER + FABRIC, "fabric on n2");
  }

  @Test
  void unfencingFailsIfOneDeviceFailsOrCannotBeQueried() {
    String broken = "primitive b stonith:fence_fabric params label=b fail=on\n";
    FencingResult result = fence("n1", FABRIC + broken, request("on"));
    assertFalse(result.succeeded());
    assertEquals(List.of("b"), result.remaining());
    String missing = "primitive b stonith:fence_missing meta provides=unfencing\n";
    assertFalse(fence("n1", FABRIC + missing, request("on")).succeeded());
  }

  @Test
  void reportsDevicesThatAnotherNodeMustRun() {
    String configuration =
        FABRIC
            + LOCAL
            + "primitive b stonith:fence_fabric params label=b\nlocation not-n1 b -inf: n1\n";
    FencingResult first = fence("n1", configuration, request("on"));
    assertFalse(first.succeeded());
    assertEquals(List.of("fabric on n2"), host.calls);
    assertTrue(fence("n2", configuration, request("on").limitedTo(first.remaining())).succeeded());
    assertEquals(List.of("fabric on n2", "local on n2", "b on n2"), host.calls);
  }

  @Test
  void actionMarkedOnTargetRunsOnlyOnTargetNode() {
    String self = "primitive self stonith:fence_self params label=self\n";
    assertEquals(List.of("self"), fence("n1", self, request("off")).remaining());
    assertEquals(List.of(), host.calls);
    assertTrue(fence("n2", self, request("off")).succeeded());
  }

  @Test
  void fencingLevelMayNameClonedDeviceByPrimitiveId() {
    assertCalls("reboot", POWER + "clone all power\nfencing_topology n2: power", "power reboot n2");
  }

  @Test
  void nodeBannedFromCloneCannotUseClonedDevice() {
    String banned = POWER + "clone all power\nlocation not-n1 all -inf: n1\n";
    assertEquals(FencingResult.Outcome.NO_DEVICE, fence("n1", banned, request("off")).outcome());
    assertEquals(1, FakeAgents.configuration("n3", banned).devices().size());
  }

  @Test
  void doesNotOverrideConfiguredPlugWithNodeName() {
    assertCalls("off", POWER.strip() + " plug=vm-2 pcmk_host_list=n2", "power off vm-2");
  }

  @Test
  void hostMapPortMayContainSeparators() {
    assertCalls("off", POWER.strip() + " pcmk_host_map='n1:1;n2:rack\\ 2=b'", "power off rack 2=b");
  }

  @Test
  void deprecatedActionOffParameterTurnsRebootIntoPowerOff() {
    assertCalls("reboot", POWER.strip() + " action=off", "power off n2");
  }

  @Test
  void matchesAgentTargetListIgnoringCase() {
    assertCalls("off", POWER, "power off n2");
  }

  @Test
  void appliesPriorityDelayOncePerLevel() {
    fence(
        "n1",
        FABRIC + LOCAL + "fencing_topology n2: fabric,local",
        new FencingRequest("n2", "off", 5_000, 700, 0));
    assertEquals(List.of("wait 700", "fabric off n2", "local off n2"), host.calls);
  }
}
