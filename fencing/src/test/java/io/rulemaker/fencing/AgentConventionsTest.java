package io.rulemaker.fencing;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.agents.process.ProcessSpec;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.FencingResult;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the input that agents receive when n1 fences n2, and how their answers are read. */
class AgentConventionsTest implements AgentHost {
  private static final long TIMEOUT_MS = 10_000;

  /** The input of each call, on one line, and the pauses between the calls. */
  private final List<String> calls = new ArrayList<>();

  private String parameters = "plug port";
  private String actions = "on off reboot status list monitor";
  private String list = "n1,\nn2,\n";
  private int exitCode;
  private long durationMs;
  private long nowMs;

  @Override
  public boolean isProgram(Path path) {
    return true;
  }

  @Override
  public CompletableFuture<Void> sleep(long delayMs) {
    calls.add("pause " + delayMs);
    nowMs += delayMs;
    return completedFuture(null);
  }

  @Override
  public void run(ProcessSpec spec, Consumer<ProcessOutcome> whenDone) {
    String input = String.join(" ", spec.input().lines().toList());
    String action = input.substring(input.lastIndexOf('=') + 1);
    if (action.equals("metadata")) {
      String metadata =
          "<resource-agent><parameters>%s</parameters><actions>%s</actions></resource-agent>"
              .formatted(elements("parameter", parameters), elements("action", actions));
      whenDone.accept(exited(0, metadata));
      return;
    }
    calls.add(input);
    if (action.equals("list") || action.equals("status")) {
      whenDone.accept(exited(actions.contains(action) ? 0 : 1, list));
    } else {
      nowMs += durationMs;
      whenDone.accept(exited(exitCode, ""));
    }
  }

  private static String elements(String type, String names) {
    return Arrays.stream(names.split(" "))
        .map(name -> "<" + type + " name='" + name + "'/>")
        .collect(Collectors.joining());
  }

  private static ProcessOutcome exited(int code, String output) {
    return new ProcessOutcome(ProcessOutcome.Ending.EXITED, code, output, "", 0);
  }

  private boolean fence(String action, String configuration) {
    DeviceActions device =
        new DeviceActions(new FenceAgents(Path.of("/agents"), this), () -> nowMs);
    List<FencingResult> results = new ArrayList<>();
    new DeviceFencer(
            () -> FakeAgents.configuration("n1", configuration),
            device,
            new DeviceTargets(device, () -> nowMs),
            (delayMs, task) -> {
              throw new AssertionError("unexpected delay");
            },
            () -> 0)
        .fence(
            new FencingRequest("n2", action, TIMEOUT_MS, 0, 0), new Cancellation(), results::add);
    return results.get(0).succeeded();
  }

  private boolean reboot(String settings) {
    return fence("reboot", "primitive d stonith:fence_x params " + settings);
  }

  private boolean reboot() {
    return fence("reboot", "primitive d stonith:fence_x");
  }

  private String lastCall() {
    return calls.get(calls.size() - 1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"4711,n2", "n2,4711", "4711;N2", "4711\tn2", "4711,vm,n2,ON", "1,n1\r\n2,n2\r\n"})
  void findsTargetInAnyColumnOfList(String output) {
    list = output;
    assertTrue(reboot());
    assertEquals(List.of("action=list", "nodename=n2 port=n2 action=reboot"), calls);
  }

  @ParameterizedTest
  @ValueSource(strings = {"4711,n22", "4711,old-n2", "4711,n2.example.org", ""})
  void doesNotFenceTargetThatListOmits(String output) {
    list = output;
    assertFalse(reboot());
    assertEquals(List.of("action=list"), calls);
  }

  @Test
  void findsMappedNameWithSpaceInList() {
    list = "4711,web 1\n4712,web 2\n";
    assertTrue(reboot("pcmk_host_check=dynamic-list pcmk_host_map='n2:web\\ 2'"));
    assertEquals("nodename=n2 port=web 2 action=reboot", lastCall());
  }

  @Test
  void agentWithoutListAndStatusMayFenceAnyNode() {
    actions = "off monitor";
    assertTrue(reboot());
    assertEquals(List.of("nodename=n2 port=n2 action=off"), calls);
  }

  @Test
  void firstLevelWithoutListAndStatusPreventsSecondLevel() {
    actions = "off monitor";
    assertTrue(
        fence(
            "reboot",
            """
            primitive dump stonith:fence_kdump params label=dump
            primitive power stonith:fence_x params label=power pcmk_host_list=n2
            fencing_topology n2: dump power
            """));
    assertEquals(List.of("label=dump nodename=n2 port=n2 action=off"), calls);
  }

  @Test
  void hostListStillLimitsAgentWithoutListAndStatus() {
    actions = "off monitor";
    assertFalse(reboot("pcmk_host_list=n3"));
    assertEquals(List.of(), calls);
  }

  @Test
  void agentWithOnlyStatusIsAskedAboutTarget() {
    actions = "off status";
    assertTrue(reboot());
    assertEquals("nodename=n2 port=n2 action=status", calls.get(0));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " params pcmk_host_list=n2"})
  void successfulHeuristicIsNoFencing(String settings) {
    actions = "on off reboot monitor";
    assertFalse(fence("reboot", "primitive d stonith:fence_heuristics_ping" + settings));
    assertEquals(List.of(), calls);
  }

  @Test
  void heuristicRunsBeforeOtherDeviceOfItsLevel() {
    actions = "on off reboot monitor";
    assertTrue(
        fence(
            "off",
            """
            primitive ping stonith:fence_heuristics_ping params label=ping
            primitive power stonith:fence_x params label=power
            fencing_topology n2: ping,power
            """));
    assertEquals(
        List.of(
            "label=ping nodename=n2 port=n2 action=off",
            "label=power nodename=n2 port=n2 action=off"),
        calls);
  }

  @ParameterizedTest
  @CsvSource({
    "port=dynamic, nodename=n2 port=n2",
    "plug=dynamic, nodename=n2 port=n2",
    "port=dynamic pcmk_host_map=n2:7, nodename=n2 port=7",
    "port=dynamic plug=7, nodename=n2 plug=7",
    "vm=dynamic pcmk_host_argument=vm, nodename=n2 vm=n2",
    "mode=dynamic, mode=dynamic nodename=n2 port=n2",
    "pcmk_host_argument=NONE, nodename=n2",
    "nodename=hypervisor1, nodename=hypervisor1 port=n2"
  })
  void identifiesTarget(String settings, String expected) {
    assertTrue(reboot(settings));
    assertEquals(expected + " action=reboot", lastCall());
  }

  @Test
  void passesTargetToAgentThatDeclaresNoPort() {
    parameters = "ip";
    assertTrue(reboot());
    assertEquals("nodename=n2 port=n2 action=reboot", lastCall());
  }

  @Test
  void passesNodeIdToAgentThatDeclaresIt() {
    parameters = "port nodeid";
    assertTrue(reboot());
    assertEquals("nodeid=2 nodename=n2 port=n2 action=reboot", lastCall());
  }

  @ParameterizedTest
  @CsvSource({
    "pcmk_host_list=n2, corosync_cmap_path=corosync-cmapctl",
    "corosync_cmap_path=/opt/cmap, corosync_cmap_path=/opt/cmap",
    "corosync-cmap-path=/opt/cmap, corosync-cmap-path=/opt/cmap"
  })
  void agentFindsCmapctlOnItsSearchPathUnlessConfigured(String settings, String expected) {
    parameters = "port corosync_cmap_path";
    assertTrue(reboot(settings));
    assertEquals(expected + " nodename=n2 port=n2 action=reboot", lastCall());
  }

  @ParameterizedTest
  @CsvSource({
    "reboot, pcmk_reboot_action=cycle, cycle",
    "reboot, action=poweroff, poweroff",
    "off, action=poweroff, poweroff",
    "off, action=reboot, off",
    "reboot, action=status, reboot",
    "reboot, action=on, reboot",
    "reboot, action=poweroff pcmk_reboot_action=cycle, cycle"
  })
  void runsConfiguredActionAlthoughMetadataOmitsIt(
      String requested, String settings, String expected) {
    assertTrue(fence(requested, "primitive d stonith:fence_x params " + settings));
    assertEquals("nodename=n2 port=n2 action=" + expected, lastCall());
  }

  @ParameterizedTest
  @CsvSource({"1, 0, 1", "2, 0, 2", "4, 0, 4", "2, 6000, 2", "2, 7200, 1", "9, 2000, 3"})
  void pausesBeforeRetryUnlessMostOfTimeoutHasElapsed(int retries, long callMs, int expected) {
    exitCode = 1;
    durationMs = callMs;
    assertFalse(reboot("pcmk_host_list=n2 pcmk_reboot_retries=" + retries));
    String call = "nodename=n2 port=n2 action=reboot";
    assertEquals(call + (", pause 1000, " + call).repeat(expected - 1), String.join(", ", calls));
  }
}
