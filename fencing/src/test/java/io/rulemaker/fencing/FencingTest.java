package io.rulemaker.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.agents.metadata.AgentMetadata;
import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.model.Cluster;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests fencing with the distribution's agents and with a test agent that stores power states in
 * files.
 */
class FencingTest {
  private static final TaskTimer NEVER = (delayMs, task) -> () -> {};

  @TempDir Path power;

  private final ProcessRunner processes = new ProcessRunner(200, 3);
  private FenceAgents agents;
  private DeviceActions actions;

  @BeforeEach
  void setUpTestAgent() throws URISyntaxException, IOException {
    Path directory = Path.of(FencingTest.class.getResource("/agents").toURI());
    assertTrue(directory.resolve("fence_test").toFile().setExecutable(true));
    // This host does not pause before a retry.
    agents = new FenceAgents(directory, (AgentHost) processes::run);
    actions = new DeviceActions(agents, System::currentTimeMillis);
    Files.writeString(power.resolve("p1"), "on");
    Files.writeString(power.resolve("p2"), "on");
  }

  @AfterEach
  void closeRunner() {
    processes.close();
  }

  private FenceDevice device(String... more) {
    Map<String, String> parameters = new HashMap<>();
    parameters.put("dir", power.toString());
    parameters.put("pcmk_host_map", "n1:p1;n2:p2");
    for (int i = 0; i < more.length; i += 2) {
      parameters.put(more[i], more[i + 1]);
    }
    return new FenceDevice("power", "fence_test", parameters);
  }

  private FencingResult fence(String target, String action, FenceDevice... devices) {
    return fence(FencingConfiguration.ofDevices(List.of(devices)), target, action);
  }

  private FencingResult fence(FencingConfiguration configuration, String target, String action) {
    return ask(fencer(configuration), target, action).orTimeout(20, TimeUnit.SECONDS).join();
  }

  private DeviceFencer fencer(FencingConfiguration configuration) {
    return new DeviceFencer(
        () -> configuration,
        actions,
        new DeviceTargets(actions, System::currentTimeMillis),
        (delayMs, task) -> {
          CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS).execute(task);
          return () -> {};
        },
        () -> 0);
  }

  private static CompletableFuture<FencingResult> ask(
      DeviceFencer fencer, String target, String action) {
    CompletableFuture<FencingResult> answer = new CompletableFuture<>();
    fencer.fence(
        new FencingRequest(target, action, 5_000, 0, 0), new Cancellation(), answer::complete);
    return answer;
  }

  private String power(String port) throws IOException {
    return Files.readString(power.resolve(port)).strip();
  }

  @Test
  void switchesOffMappedPort() throws IOException {
    FencingResult result = fence("n1", "off", device());
    assertTrue(result.succeeded(), result.reason());
    assertEquals("off", power("p1"));
    assertEquals("on", power("p2"));
    assertTrue(Files.readString(power.resolve("log")).contains("off p1 n1"));
  }

  @Test
  void rebootFallsBackToOffIfAgentCannotReboot() throws IOException {
    assertTrue(fence("n2", "reboot", device()).succeeded());
    assertEquals("off", power("p2"));
    assertEquals(
        List.of("off p2 n2"),
        Files.readAllLines(power.resolve("log")).stream()
            .filter(line -> line.startsWith("o"))
            .toList());
  }

  @Test
  void retriesFailedActionWithinTimeout() {
    assertTrue(fence("n1", "off", device("fail", "1")).succeeded());
    FencingResult failed = fence("n2", "off", device("fail", "99"));
    assertEquals(FencingResult.Outcome.FAILED, failed.outcome());
    assertEquals("'off' of device 'power' returned 1: connection refused", failed.reason());
  }

  @Test
  void fallsBackToNextDeviceWhenDeviceHangs() throws IOException {
    FenceDevice second =
        new FenceDevice(
            "backup", "fence_test", Map.of("dir", power.toString(), "pcmk_host_map", "n1:p1"));
    FencingResult result =
        fence("n1", "off", device("hang", "off", "pcmk_off_timeout", "400ms"), second);
    assertTrue(result.succeeded(), result.reason());
    assertEquals("backup", result.device());
    assertEquals("off", power("p1"));
  }

  @Test
  void reportsNoDeviceForUnknownTarget() {
    FencingResult result = fence("n9", "off", device());
    assertEquals(FencingResult.Outcome.NO_DEVICE, result.outcome());
    assertTrue(result.reason().contains("'n9'"));
  }

  private DeviceActions.Power status(String node) {
    return DeviceActions.power(actions.perform(device(), "status", node, 5_000).join());
  }

  @Test
  void readsPowerStateAndTargetListFromAgent() {
    FenceDevice listing = new FenceDevice("power", "fence_test", Map.of("dir", power.toString()));
    assertEquals(DeviceActions.Power.ON, status("n1"));
    fence("n1", "off", device());
    assertEquals(DeviceActions.Power.OFF, status("n1"));
    DeviceTargets targets = new DeviceTargets(actions, System::currentTimeMillis);
    assertTrue(targets.reaches(listing, "p2").join());
    assertFalse(targets.reaches(listing, "n2").join());
  }

  @Test
  void deviceCheckQueriesWithoutSwitchingPower() throws IOException {
    DeviceCheck check =
        new DeviceCheck(agents, System::currentTimeMillis, FencingPrecondition.NONE);
    FencingConfiguration configured = FencingConfiguration.ofDevices(List.of(device()));
    assertTrue(check.ask(configured, "n1", true, List.of()).get(0).proves());
    assertEquals(List.of(), check.ask(configured, "n9", true, List.of()));
    assertEquals("on", power("p1"));
    FenceDevice broken = new FenceDevice("gone", "fence_nosuch", Map.of("pcmk_host_list", "n1"));
    DeviceCheck.Answer answer =
        check.ask(FencingConfiguration.ofDevices(List.of(broken)), "n1", true, List.of()).get(0);
    assertFalse(answer.proves());
    assertTrue(answer.problem().contains("fence_nosuch"), answer.problem());
  }

  @Test
  void deviceResourceIsRunningOnlyBetweenStartAndStop() {
    DeviceRunner runner = new DeviceRunner(agents, actions, () -> 0, NEVER);
    assertEquals(7, operation(runner, "fence_test", "monitor").exitCode());
    assertEquals(0, operation(runner, "fence_test", "start").exitCode());
    assertEquals(0, operation(runner, "fence_test", "monitor").exitCode());
    assertEquals(0, operation(runner, "fence_test", "stop").exitCode());
    assertEquals(7, operation(runner, "fence_test", "monitor").exitCode());
    assertEquals(5, operation(runner, "fence_nosuch", "start").exitCode());
  }

  @Test
  void startReportsHowLongTheAgentTook() {
    Iterator<Long> timesMs = List.of(1_000L, 1_250L).iterator();
    DeviceRunner runner = new DeviceRunner(agents, actions, timesMs::next, NEVER);
    assertEquals(250, operation(runner, "fence_test", "start").execTimeMs());
  }

  @Test
  void startDoesNotWaitIndefinitelyForDeviceThatIsFencing() throws IOException {
    agents.metadata("fence_test").join();
    CompletableFuture<?> fencing = actions.perform(device("hang", "off"), "off", "n1", 5_000);
    TaskTimer hundredTimesFaster =
        (delayMs, task) -> {
          CompletableFuture.delayedExecutor(delayMs / 100, TimeUnit.MILLISECONDS).execute(task);
          return () -> {};
        };
    DeviceRunner runner = new DeviceRunner(agents, actions, () -> 0, hundredTimesFaster);

    OperationResult result = operation(runner, "fence_test", "start");

    assertEquals(0, result.exitCode());
    assertTrue(result.exitReason().startsWith("not checked"), result.exitReason());
    fencing.join();
    // The queued monitor still runs and writes to the log. Wait for an action queued behind it.
    assertTrue(actions.perform(device(), "status", "n1", 5_000).join().succeeded());
    assertEquals(
        List.of("off", "monitor", "status"),
        Files.readAllLines(power.resolve("log")).stream().map(line -> line.split(" ")[0]).toList());
  }

  @Test
  void startFailsForUnresponsiveDevice() {
    power = power.resolve("missing");
    assertEquals(
        1,
        operation(new DeviceRunner(agents, actions, () -> 0, NEVER), "fence_test", "start")
            .exitCode());
  }

  private OperationResult operation(DeviceRunner runner, String agent, String task) {
    CompletableFuture<OperationResult> answer = new CompletableFuture<>();
    runner.perform(
        new OperationRequest(
            "power",
            new AgentId("stonith", null, agent),
            task,
            0,
            "n1",
            Map.of("dir", power.toString()),
            Map.of(),
            5_000,
            0),
        answer::complete);
    return answer.orTimeout(10, TimeUnit.SECONDS).join();
  }

  @Test
  @Tag("system")
  void readsMetadataOfInstalledAgent() {
    FenceAgents installed = new FenceAgents(Path.of("/usr/sbin"), processes);
    assumeTrue(
        installed.has("fence_ipmilan"),
        "skipped: fence_ipmilan is not installed (apt-get install fence-agents)");
    AgentMetadata metadata = installed.metadata("fence_ipmilan").join();
    assertEquals("fence_ipmilan", metadata.name());
    assertTrue(metadata.parameter("ip").isPresent());
    assertTrue(metadata.offers("reboot") && metadata.offers("monitor"));
  }

  @Test
  void namesMissingAgentInFailureReason() {
    var missing = new FenceDevice("x", "fence_nosuch", Map.of("pcmk_host_list", "n1"));
    FencingResult result = fence("n1", "off", missing);
    assertEquals(
        "fence agent 'fence_nosuch' of device 'x' is not installed on this node", result.reason());
  }

  private String powerResource(String id, String more) {
    return "<primitive id='"
        + id
        + "' class='stonith' type='fence_test'><instance_attributes id='"
        + id
        + "-ia'><nvpair id='"
        + id
        + "-dir' name='dir' value='"
        + power
        + "'/><nvpair id='"
        + id
        + "-map' name='pcmk_host_map' value='n1:p1;n2:p2'/>"
        + more
        + "</instance_attributes></primitive>";
  }

  private static String setting(String name, String value) {
    return "<nvpair id='" + name + value + "' name='" + name + "' value='" + value + "'/>";
  }

  private FencingConfiguration configured(String options, String resources, String rest) {
    String text =
        "<cib><configuration><crm_config><cluster_property_set id='o'>"
            + options
            + "</cluster_property_set></crm_config><nodes><node id='1' uname='n1'>"
            + "<instance_attributes id='n1-a'><nvpair id='n1-rack' name='rack' value='a'/>"
            + "</instance_attributes></node><node id='2' uname='n2'/></nodes><resources>"
            + resources
            + "</resources>"
            + rest
            + "</configuration><status/></cib>";
    try {
      Cluster cluster =
          new Scheduler(PolicySet.builtIn())
              .observe(new ClusterSnapshot(CibReader.parse(text, "test"), 1));
      return FencingConfiguration.of(
          cluster,
          "n2",
          problem -> {
            throw new AssertionError(problem);
          });
    } catch (CibException e) {
      throw new AssertionError(e);
    }
  }

  private static String topology(String... levels) {
    StringBuilder text = new StringBuilder("<constraints/><fencing-topology>");
    for (int i = 0; i < levels.length; i++) {
      text.append("<fencing-level id='fl").append(i).append("' ").append(levels[i]).append("/>");
    }
    return text.append("</fencing-topology>").toString();
  }

  private List<String> switched() throws IOException {
    return Files.readAllLines(power.resolve("log")).stream()
        .filter(line -> line.startsWith("o"))
        .toList();
  }

  @Test
  void fallsBackToNextLevelWhenLevelFails() throws IOException {
    FencingConfiguration configuration =
        configured(
            "",
            powerResource("broken", setting("fail", "99")) + powerResource("good", ""),
            topology(
                "target='n1' index='2' devices='good'", "target='n1' index='1' devices='broken'"));
    FencingResult result = fence(configuration, "n1", "off");
    assertTrue(result.succeeded(), result.reason());
    assertEquals("good", result.device());
    assertEquals(List.of("off p1 n1", "off p1 n1", "off p1 n1"), switched());
  }

  @Test
  void multiDeviceLevelRequiresEveryDeviceToSwitchOff() throws IOException {
    String devices = powerResource("left", "") + powerResource("right", "");
    FencingResult result =
        fence(
            configured("", devices, topology("target='n1' index='1' devices='left,right'")),
            "n1",
            "reboot");
    assertTrue(result.succeeded(), result.reason());
    assertEquals("left+right", result.device());
    assertEquals(List.of("off p1 n1", "off p1 n1", "on p1 n1", "on p1 n1"), switched());
    String broken = powerResource("left", "") + powerResource("right", setting("fail", "99"));
    FencingResult half =
        fence(
            configured("", broken, topology("target='n2' index='1' devices='left,right'")),
            "n2",
            "off");
    assertEquals(FencingResult.Outcome.FAILED, half.outcome());
  }

  @Test
  void prefersLevelsThatMatchByNameOverPatternOverAttribute() {
    FencingConfiguration configuration =
        configured(
            "",
            powerResource("a", "") + powerResource("b", "") + powerResource("c", ""),
            topology(
                "target-attribute='rack' target-value='a' index='1' devices='a'",
                "target-pattern='n[1-9]' index='1' devices='b'",
                "target='n2' index='1' devices='c'"));
    assertEquals("b", fence(configuration, "n1", "off").device());
    assertEquals("c", fence(configuration, "n2", "off").device());
    FencingConfiguration byAttribute =
        configured(
            "",
            powerResource("a", ""),
            topology("target-attribute='rack' target-value='a' index='1' devices='a'"));
    assertEquals(1, byAttribute.levels("n1").size());
    assertEquals(0, byAttribute.levels("n2").size());
  }

  @Test
  void ignoresStoppedOrBannedDevice() {
    String stopped =
        powerResource("a", "")
            .replace(
                "</primitive>",
                "<meta_attributes id='a-m'><nvpair id='a-r' name='target-role'"
                    + " value='Stopped'/></meta_attributes></primitive>");
    assertEquals(List.of(), configured("", stopped, "").devices());
    String repelled =
        "<constraints><rsc_location id='l' rsc='a' node='n2' score='-1'/></constraints>";
    assertEquals(List.of(), configured("", powerResource("a", ""), repelled).devices());
    assertEquals(1, configured("", powerResource("a", ""), "<constraints/>").devices().size());
  }

  @Test
  void doesNotMergeRequestWithRunningOne() throws IOException {
    DeviceFencer fencer = fencer(FencingConfiguration.ofDevices(List.of(device())));
    CompletableFuture<FencingResult> one = ask(fencer, "n1", "off");
    CompletableFuture<FencingResult> other = ask(fencer, "n1", "off");
    assertTrue(one.orTimeout(20, TimeUnit.SECONDS).join().succeeded());
    assertTrue(other.orTimeout(20, TimeUnit.SECONDS).join().succeeded());
    assertEquals(List.of("off p1 n1", "off p1 n1"), switched());
  }

  /** The cluster repeats a request that times out, which must not build up a backlog of reboots. */
  @Test
  void callsAgentOnceForEqualRequestsThatWaitForDevice() throws IOException {
    actions.offers(device(), "off").join(); // Cached metadata keeps the requests in order.
    actions.perform(device("hang", "off", "pcmk_off_retries", "1"), "off", "n2", 2_000);
    List<CompletableFuture<DeviceActions.Result>> results =
        Stream.of("off", "off", "off", "on", "off", "off")
            .map(action -> actions.perform(device(), action, "n1", 5_000))
            .toList();

    results.forEach(each -> assertTrue(each.orTimeout(20, TimeUnit.SECONDS).join().succeeded()));
    assertEquals(List.of("off p2 n2", "off p1 n1", "on p1 n1", "off p1 n1"), switched());
  }

  @Test
  void serializesDeviceActionsUnlessActionLimitIsRaised() {
    DeviceSlots<String> slots = new DeviceSlots<>("withdrawn");
    List<CompletableFuture<String>> started = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      slots.run(device(), powerOff(i), new CompletableFuture<>(), () -> begin(started));
    }
    assertEquals(1, started.size());
    started.get(0).complete("done");
    assertEquals(2, started.size());
    started.get(1).completeExceptionally(new IllegalStateException("broken"));
    assertEquals(3, started.size());
    for (int i = 0; i < 2; i++) {
      slots.run(
          new FenceDevice("free", "fence_test", Map.of("pcmk_action_limit", "-1")),
          powerOff(i),
          new CompletableFuture<>(),
          () -> begin(started));
    }
    assertEquals(5, started.size());
  }

  @Test
  void waitingActionBeginsOnlyIfOneOfItsCallersStillWantsIt() {
    DeviceSlots<String> slots = new DeviceSlots<>("withdrawn");
    List<CompletableFuture<String>> started = new ArrayList<>();
    CompletableFuture<Void> withdrawn = new CompletableFuture<>();
    var running = slots.run(device(), powerOff(1), withdrawn, () -> begin(started));
    var alone = slots.run(device(), powerOff(2), withdrawn, () -> begin(started));
    var sharing = slots.run(device(), powerOff(3), withdrawn, () -> begin(started));
    var wanted = slots.run(device(), powerOff(3), new CompletableFuture<>(), () -> begin(started));

    withdrawn.complete(null);
    started.get(0).complete("first");
    started.get(1).complete("second");

    assertEquals(2, started.size());
    assertEquals(
        List.of("first", "withdrawn", "withdrawn", "second"),
        Stream.of(running, alone, sharing, wanted).map(it -> it.getNow("pending")).toList());
  }

  private static DeviceSlots.Call powerOff(int node) {
    return new DeviceSlots.Call("fence_test", "off", "n" + node, Map.of(), 5_000);
  }

  private static CompletableFuture<String> begin(List<CompletableFuture<String>> started) {
    CompletableFuture<String> action = new CompletableFuture<>();
    started.add(action);
    return action;
  }

  @Test
  void fallsBackToWatchdogWhenDevicesFail() {
    DeviceFencer fencer =
        fencer(configured("", powerResource("broken", setting("fail", "99")), ""));
    FencingResult result = ask(fencer, new FencingRequest("n1", "off", 5_000, 0, 300));
    assertTrue(result.succeeded(), result.reason());
    assertEquals(FencingResult.WATCHDOG, result.device());
    for (FencingRequest other :
        List.of(
            new FencingRequest("n1", "off", 5_000, 0, 0),
            new FencingRequest("n1", "on", 5_000, 0, 300))) {
      assertEquals(FencingResult.Outcome.FAILED, ask(fencer, other).outcome());
    }
  }

  private static FencingResult ask(DeviceFencer fencer, FencingRequest request) {
    CompletableFuture<FencingResult> answer = new CompletableFuture<>();
    fencer.fence(request, new Cancellation(), answer::complete);
    return answer.orTimeout(20, TimeUnit.SECONDS).join();
  }
}
