package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.Watcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a node that was fenced from its storage stays out until it has rebooted. */
class FencedIncarnationTest {
  private static final String CLUSTER =
      """
      node 1: a
      node 2: b
      node 3: c
      primitive power stonith:fence_scsi meta provides=unfencing
      primitive db Dummy op monitor interval=10s
      location home db 100: c
      property no-quorum-policy=freeze
      """;
  private static final List<String> OTHERS = List.of("a", "b");

  private ScriptedCluster cluster;

  enum History {
    NONE,
    MINORITY_LEADER,
    OTHERS_REBOOT,
    OTHERS_RESTART,
    TARGET_RESTARTS,
    HISTORY_CLEARED
  }

  @BeforeEach
  void start() throws CibException {
    Element cib = ClusterReader.parse(CLUSTER, "the test", ClusterReader.Status.NONE);
    cib.getOrCreateChild("status");
    cluster = new ScriptedCluster(CibWriter.write(cib), "a", "b", "c");
    cluster.startAll();
    cluster.settle();
    cluster.virtual.fencer().disablePowerSwitching();
  }

  @AfterEach
  void assertNeverActiveTwice() {
    assertEquals(List.of(), cluster.virtual.actualState().drainViolations());
  }

  @Test
  void exitsWhenItHasFencedItselfForAnEarlierTerm() {
    cluster.partition(List.of("c"), OTHERS);
    cluster.run(30_000);
    var request = new FencingRequest("c", "off", 60_000, 0, 0);
    var result = new FencingResult(FencingResult.Outcome.DONE, "", "power");
    var key = new TransitionKey(1, 1, 0, "an earlier leader");
    assertNull(cluster.machine("c").left);

    cluster
        .machine("c")
        .step(new MemberInput.LocalEvent(new Event.FencingFinished(key, request, result)));

    assertEquals("unclean: " + MemberOutput.Leave.FENCED.reason(), cluster.machine("c").left);
  }

  @ParameterizedTest
  @EnumSource
  void exitsWhenItReconnectsAndRejoinsAfterAReboot(History history) {
    isolateTarget();
    assertEquals(2, cluster.nodesOf("db").size());
    switch (history) {
      case NONE -> {}
      case MINORITY_LEADER -> {
        cluster.partition(List.of("a"), List.of("b"));
        restart(List.of("b"), ScriptedCluster.Machine::powerOff);
        cluster.heal();
        isolateTarget();
      }
      case OTHERS_REBOOT -> restart(OTHERS, ScriptedCluster.Machine::powerOff);
      case OTHERS_RESTART -> restart(OTHERS, ScriptedCluster.Machine::kill);
      case TARGET_RESTARTS -> restart(List.of("c"), ScriptedCluster.Machine::kill);
      case HISTORY_CLEARED ->
          assertInstanceOf(
              Reply.Done.class, cluster.machine("a").answer(new Command.ClearFencingHistory(null)));
    }
    cluster.heal();
    cluster.run(30_000);

    assertEquals("unclean: " + MemberOutput.Leave.FENCED.reason(), cluster.machine("c").left);
    assertFalse(cluster.virtual.actualState().canWrite("c"));
    restart(List.of("c"), ScriptedCluster.Machine::powerOff);
    assertEquals(Set.of("c"), cluster.nodesOf("db"));
    assertTrue(cluster.virtual.actualState().canWrite("c"));
  }

  @Test
  void recoveryWaitsUntilTheFencingIsCommitted() {
    OTHERS.forEach(node -> cluster.machine(node).diskWorks(false));
    isolateTarget();
    assertFalse(cluster.virtual.actualState().canWrite("c"));
    assertEquals(Set.of("c"), cluster.nodesOf("db"));

    OTHERS.forEach(node -> cluster.machine(node).diskWorks(true));
    cluster.run(10_000);

    assertEquals(2, cluster.nodesOf("db").size());
  }

  /** Until then, another leader could inherit a record of its fencing, and rely on that. */
  @Test
  void unfencingWaitsUntilTheReturnIsCommitted() {
    cluster.machine("c").powerOff();
    cluster.run(30_000);
    OTHERS.forEach(node -> cluster.machine(node).diskWorks(false));
    cluster.machine("c").start();
    cluster.run(30_000);
    assertFalse(cluster.virtual.actualState().canWrite("c"));

    OTHERS.forEach(node -> cluster.machine(node).diskWorks(true));
    cluster.run(10_000);

    assertEquals(Set.of("c"), cluster.nodesOf("db"));
    assertTrue(cluster.virtual.actualState().canWrite("c"));
  }

  @Test
  void operatorCanEndTheWaitForTheCommit() {
    cluster.machine("b").diskWorks(false);
    cluster.machine("c").powerOff();
    cluster.run(200_000);
    assertEquals(Set.of(), cluster.nodesOf("db"));

    cluster.machine("a").answer(new Command.ConfirmDown("c"));
    cluster.run(5_000);

    assertEquals(1, cluster.nodesOf("db").size());
  }

  @Test
  void restartOfTheServiceDoesNotEndTheFencing() {
    isolateTarget();
    cluster.machine("c").kill();
    cluster.heal();

    cluster.machine("c").start();

    assertTargetStaysFenced();
  }

  @Test
  void appliesToAnExecutorThatReconnectsToARestartedLeaderDuringTheFencing() {
    cluster.addExecutor("x").start();
    cluster.run(10_000);
    reconnectDuringFencing("x", List.of("a", "b", "c"));

    assertEquals("unclean: " + MemberOutput.Leave.FENCED.reason(), cluster.machine("x").left);
    assertFalse(cluster.virtual.actualState().canWrite("x"));
  }

  /** Its return causes an election, and the new leader cannot rely on the fencing. */
  @Test
  void memberThatStaysAfterAnInheritedFencingRegainsItsStorage() {
    reconnectDuringFencing("c", OTHERS);

    assertEquals(Set.of("c"), cluster.nodesOf("db"));
    assertTrue(cluster.virtual.actualState().canWrite("c"));
  }

  /** The result is still unprocessed when the next term begins, before its first decision. */
  @Test
  void memberRegainsItsStorageAfterAFencingThatEndedDuringADecision() {
    cluster.fencingWorks(false);
    isolateTarget();
    cluster.fencingWorks(true);
    cluster.fencingMs = 1_000;
    cluster.virtual.setDecisionDuration(6_000);
    cluster.machine("a").ask(new Command.FenceNow("c", "off", null));
    cluster
        .machine("a")
        .ask(new Command.SubmitEvent(new Event.AttributeChanged("b", "standby", "on")));
    cluster.run(2_000);
    assertFalse(cluster.virtual.actualState().canWrite("c"));

    cluster.virtual.setDecisionDuration(0);
    cluster.heal();
    cluster.run(60_000);

    assertEquals(Set.of("c"), cluster.nodesOf("db"));
    assertTrue(cluster.virtual.actualState().canWrite("c"));
  }

  @Test
  void idleNodeRegainsItsStorageAfterAFencingThatTimedOutButTookEffect() {
    setStandby("on");
    cluster.virtual.fencer().setConfirmDelay(600_000);
    cluster.machine("a").ask(new Command.FenceNow("c", "off", null));
    cluster.run(200_000);
    cluster.virtual.fencer().setConfirmDelay(0);
    assertEquals(null, cluster.machine("c").left);

    setStandby("off");

    assertEquals(Set.of("c"), cluster.nodesOf("db"));
    assertTrue(cluster.virtual.actualState().canWrite("c"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"nothing", "quorum", "fencing"})
  void resourceThatNeedsNoUnfencingDoesNotDelayIt(String requires) throws CibException {
    String text =
        CLUSTER + "primitive ping Dummy meta requires=%s\nclone pings ping\n".formatted(requires);
    configure(text.replace("db 100: c", "db -inf: c"));
    cluster.run(60_000);
    cluster.performed.clear();

    cluster.virtual.fencer().setConfirmDelay(600_000);
    cluster.machine("a").ask(new Command.FenceNow("c", "off", null));
    cluster.run(5_000);
    assertFalse(cluster.virtual.actualState().canWrite("c"));
    cluster.run(200_000);
    cluster.virtual.fencer().setConfirmDelay(0);
    configure(text);
    cluster.run(60_000);

    assertEquals(Set.of("c"), cluster.nodesOf("db"));
    assertTrue(cluster.virtual.actualState().canWrite("c"));
    assertEquals(Set.of("a", "b", "c"), cluster.nodesOf("ping"));
    assertTrue(
        cluster.performed.stream().noneMatch(each -> each.request().resource().equals("ping")));
  }

  private void reconnectDuringFencing(String target, List<String> others) {
    cluster.fencingWorks(false);
    cluster.partition(List.of(target), others);
    cluster.run(30_000);
    restart(others, ScriptedCluster.Machine::kill);
    cluster.fencingWorks(true);
    cluster.fencingMs = 10_000;
    cluster.machine("a").ask(new Command.FenceNow(target, "off", null));
    cluster.run(1_000);
    cluster.fencingMs = 50;
    cluster.heal();
    cluster.run(60_000);
  }

  /** The unfencing would let the member win a fencing race that it has already lost. */
  @Test
  void memberOfAPairDoesNotTakeOverItsOwnUnfencingFromItsLostPeer() throws CibException {
    String pair =
        CLUSTER.replace("node 2: b\n", "").replace("fence_scsi", "fence_brocade")
            + "property concurrent-fencing=true\n";
    Element cib = ClusterReader.parse(pair, "the test", ClusterReader.Status.NONE);
    cluster =
        new ScriptedCluster(
            Set.of(ScriptedCluster.QuorumOption.TWO_NODE), CibWriter.write(cib), "a", "c");
    cluster.virtual.fencer().disablePowerSwitching();
    cluster.virtual.fencer().setExtraLatency(10_000);
    List<String> fencersOfA = new ArrayList<>();
    cluster.virtual.watch(
        new Watcher() {
          @Override
          public void fencing(SimulatedService fencer, Effect.FenceNode action) {
            if (action.request().unfences() && action.request().target().equals("a")) {
              fencersOfA.add(fencer.node());
            }
          }
        });
    cluster.startAll();
    cluster.until(() -> !fencersOfA.isEmpty());
    assertEquals("a", cluster.machine("c").state().leader());

    cluster.virtual.fencer().setBroken("c", true);
    cluster.partition(List.of("a"), List.of("c"));
    cluster.run(120_000);

    assertEquals(List.of("c"), fencersOfA);
    assertFalse(cluster.virtual.actualState().canWrite("a"));
  }

  @Test
  void fencedMemberOfAPairDoesNotRestoreAnyAccess() throws CibException {
    Element cib =
        ClusterReader.parse(
            CLUSTER.replace("node 2: b\n", ""), "the test", ClusterReader.Status.NONE);
    cluster =
        new ScriptedCluster(
            Set.of(ScriptedCluster.QuorumOption.TWO_NODE), CibWriter.write(cib), "a", "c");
    cluster.startAll();
    cluster.settle();
    cluster.virtual.fencer().disablePowerSwitching();
    cluster.virtual.fencer().setBroken("a", true);
    cluster.partition(List.of("a"), List.of("c"));
    cluster.run(30_000);

    cluster
        .machine("c")
        .ask(new Command.SubmitEvent(new Event.AttributeChanged("c", "#node-unfenced", null)));
    cluster.run(30_000);

    assertFalse(cluster.virtual.actualState().canWrite("c"));
  }

  @Test
  void idleNodeRegainsItsStorageAfterAFencingThatNoLeaderRemembers() {
    setStandby("on");
    fenceWithoutRecord();

    setStandby("off");

    assertTrue(cluster.virtual.actualState().canWrite("c"));
  }

  @Test
  void unfencingWithoutQuorumIsRepeatedWithQuorum() {
    cluster.machine("c").powerOff();
    isolateTarget();
    cluster.machine("c").start();
    cluster.run(60_000);
    assertTrue(cluster.virtual.actualState().canWrite("c"), "c unfences itself in order to probe");
    cluster.machine("a").answer(new Command.FenceNow("c", "off", null));

    fenceWithoutRecord();

    assertEquals(Set.of("c"), cluster.nodesOf("db"));
    assertTrue(cluster.virtual.actualState().canWrite("c"));
  }

  @Test
  void activeNodeRegainsItsStorageOnlyAfterItsResourcesHaveStopped() {
    fenceWithoutRecord();
    assertFalse(cluster.virtual.actualState().canWrite("c"));

    setStandby("on");
    setStandby("off");

    assertEquals(Set.of("c"), cluster.nodesOf("db"));
    assertTrue(cluster.virtual.actualState().canWrite("c"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void nodeRegainsItsStorageAfterAStartHasFailedWithoutIt(boolean failureIsFatal) {
    cluster.setProperty("start-failure-is-fatal", Boolean.toString(failureIsFatal));
    cluster.virtual.actualState().requireStorage(resource -> true);
    cluster.virtual.actualState().revokeStorage("c"); // No leader learns of this fencing.
    cluster.run(60_000);
    cluster
        .machine("a")
        .answer(new Command.SubmitEvent(new Event.HistoryCleared(null, null, true)));
    cluster.run(60_000);

    assertEquals(Set.of("c"), cluster.nodesOf("db"));
    assertTrue(cluster.virtual.actualState().canWrite("c"));
  }

  @Test
  void changeOfTheDeviceDoesNotUnfenceALostNode() throws CibException {
    changeDeviceAndLoseTarget(true);
  }

  @Test
  void changeOfTheDeviceDoesNotUnfenceALostNodeWithoutConcurrentFencing() throws CibException {
    changeDeviceAndLoseTarget(false);
  }

  @Test
  void unfencingThatIsDueDuringAFencingDoesNotUndoIt() throws CibException {
    useFabricDevice("");
    cluster.virtual.fencer().setExtraLatency(10_000);
    cluster.machine("a").ask(new Command.FenceNow("c", "off", null));
    cluster.run(1_000);

    changeFabricDevice("");

    assertTargetStaysFenced();
  }

  @Test
  void slowUnfencingDoesNotUndoALaterFencing() throws CibException {
    beginSlowUnfencing();

    cluster.machine("a").ask(new Command.FenceNow("c", "off", null));

    assertTargetStaysFenced();
  }

  @Test
  void slowUnfencingDoesNotUndoTheFencingOfALostNode() throws CibException {
    beginSlowUnfencing();

    isolateTarget();

    assertTargetStaysFenced();
  }

  @Test
  void fencingThatWaitedForAnUnfencingSparesARebootedNode() throws CibException {
    beginSlowUnfencing();
    cluster.machine("c").powerOff();
    cluster.run(5_000);

    cluster.machine("c").start();
    cluster.run(120_000);

    assertNull(cluster.machine("c").left);
    assertEquals(Set.of("c"), cluster.nodesOf("db"));
    assertTrue(cluster.virtual.actualState().canWrite("c"));
  }

  private void beginSlowUnfencing() throws CibException {
    useFabricDevice("pcmk_action_limit=-1");
    cluster.virtual.fencer().setExtraLatency(20_000);
    changeFabricDevice("pcmk_action_limit=-1");
    cluster.run(1_000);
    cluster.virtual.fencer().setExtraLatency(0);
  }

  private void useFabricDevice(String parameters) throws CibException {
    configureFabric("ip=192.0.2.1 " + parameters);
    cluster.run(60_000);
  }

  /** Makes the cluster unfence all nodes again. */
  private void changeFabricDevice(String parameters) throws CibException {
    configureFabric("ip=192.0.2.2 " + parameters);
  }

  private void configureFabric(String parameters) throws CibException {
    configure(
        CLUSTER.replace("fence_scsi", "fence_brocade params " + parameters)
            + "property concurrent-fencing=true\n");
  }

  private void assertTargetStaysFenced() {
    cluster.run(120_000);
    assertTrue(cluster.nodesOf("db").stream().anyMatch(OTHERS::contains));
    assertFalse(cluster.virtual.actualState().canWrite("c"));
  }

  private void changeDeviceAndLoseTarget(boolean concurrent) throws CibException {
    String fabric = CLUSTER.replace("fence_scsi", "fence_brocade params ip=ADDRESS");
    String settings = "property transition-delay=5s concurrent-fencing=" + concurrent + "\n";
    configure(fabric.replace("ADDRESS", "192.0.2.1") + settings);
    cluster.run(60_000);

    configure(fabric.replace("ADDRESS", "192.0.2.2") + settings);
    isolateTarget();

    assertTrue(cluster.nodesOf("db").stream().anyMatch(OTHERS::contains));
    assertFalse(cluster.virtual.actualState().canWrite("c"));
  }

  private void configure(String text) throws CibException {
    Element cib = ClusterReader.parse(text, "the test", ClusterReader.Status.NONE);
    cluster
        .machine("a")
        .answer(new Command.ChangeConfiguration(null, cib.child("configuration"), "t", "test"));
  }

  @Test
  void lossOfQuorumRestartsNoFrozenResource() {
    cluster.performed.clear();
    cluster.partition(List.of("a"), List.of("b"));
    isolateTarget();
    cluster.heal();
    cluster.run(60_000);

    assertFalse(
        cluster.performed.stream().anyMatch(each -> each.request().key().equals("db_stop_0")));
    assertEquals(Set.of("c"), cluster.nodesOf("db"));
  }

  private void setStandby(String value) {
    cluster
        .machine("a")
        .answer(new Command.SubmitEvent(new Event.AttributeChanged("c", "standby", value)));
    cluster.settle();
  }

  private void fenceWithoutRecord() {
    OTHERS.forEach(node -> cluster.machine(node).diskWorks(false));
    isolateTarget();
    assertFalse(cluster.virtual.actualState().canWrite("c"));
    OTHERS.forEach(node -> cluster.machine(node).powerOff());
    OTHERS.forEach(node -> cluster.machine(node).diskWorks(true));
    cluster.heal();
    OTHERS.forEach(node -> cluster.machine(node).start());
    cluster.run(60_000);
  }

  private void isolateTarget() {
    cluster.partition(List.of("c"), OTHERS);
    cluster.run(30_000);
  }

  private void restart(List<String> nodes, Consumer<ScriptedCluster.Machine> end) {
    nodes.stream().map(cluster::machine).forEach(end);
    nodes.forEach(node -> cluster.machine(node).start());
    cluster.run(60_000);
  }
}
