package io.rulemaker.harness.sim;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.simulator.ActualState;
import io.rulemaker.simulator.InvariantViolation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Verifies that the safety checker detects each kind of violation, without false positives. */
class SafetyCheckerTest {
  private final ActualState actualState = new ActualState();
  private final SafetyChecker safety = new SafetyChecker(actualState, true, () -> false);

  @Test
  void detectsSecondActiveInstance() {
    start("n1");
    start("n2");
    assertCaught("db was started on n2 while", safety::check);
  }

  @Test
  void acceptsStopFollowedByStartOnAnotherNode() {
    start("n1");
    stop("n1");
    start("n2");
    assertDoesNotThrow(() -> safety.check());
  }

  @Test
  void acceptsMultipleActiveInPartitionedClusterWithoutFencing() {
    SafetyChecker lenient = new SafetyChecker(actualState, false, () -> false);
    start("n1");
    start("n2");
    assertDoesNotThrow(lenient::check);
  }

  @Test
  void detectsMultipleActiveInConnectedClusterWithoutFencing() {
    SafetyChecker strict = new SafetyChecker(actualState, false, () -> true);
    start("n1");
    start("n2");
    assertCaught("db was started on n2 while", strict::check);
  }

  @Test
  void detectsStartBeforeFailedNodeIsFenced() {
    start("n1");
    loseN1();
    assertCaught("before its previous node n1", () -> start("n2"));
  }

  @Test
  void acceptsStartAfterFailedNodeIsFenced() {
    start("n1");
    loseN1();
    safety.fenced("n1");
    assertDoesNotThrow(() -> start("n2"));
  }

  @Test
  void acceptsStartAfterFailedNodeRejoinsAndIsProbed() {
    start("n1");
    loseN1();
    safety.ended("n1", request("n1", "monitor"), OperationResult.done(ExitCode.NOT_RUNNING));
    assertDoesNotThrow(() -> start("n2"));
  }

  @Test
  void detectsActionsFromTwoLeadersInOneTerm() {
    safety.ordered(null, action("n1", 64, "one"));
    assertTwoLeaders(null, action("n2", 64, "other"));
  }

  @Test
  void detectsExecutorReceivingActionsFromTwoLeadersInOneTerm() {
    safety.ordered("x1-2", action("x1", 64, "one"));
    assertTwoLeaders("x1-2", action("x1", 64, "other"));
    assertTwoLeaders("x1-2", own("stop", "other"));
  }

  @Test
  void acceptsStopAndDemoteInitiatedByExecutor() {
    safety.ordered("x1-2", action("x1", 64, "one"));
    for (String task : List.of("stop", "demote")) {
      assertDoesNotThrow(() -> safety.ordered("x1-2", own(task, "x1-2")));
    }
    assertDoesNotThrow(() -> safety.ordered("x1-2", action("x1", 64, "one")));
  }

  @Test
  void rejectsStartOrPromoteInitiatedByExecutor() {
    safety.ordered("x1-2", action("x1", 64, "one"));
    assertTwoLeaders("x1-2", own("start", "x1-2"));
    assertTwoLeaders("x1-2", own("promote", "x1-2"));
  }

  @Test
  void treatsStopAsSelfInitiatedOnlyIfIssuedByCurrentExecutorSession() {
    safety.ordered("x1-2", action("x1", 64, "one"));
    assertTwoLeaders("x1-2", own("stop", "x2-2")); // The action comes from another node.
    assertTwoLeaders("x1-2", own("stop", "x1-1")); // The action comes from an earlier process.
    assertTwoLeaders("x1-2~2", own("stop", "x1-2")); // The action comes from an earlier session.
    assertTwoLeaders("x1-2", own("stop", "x1-2-3"));
    assertTwoLeaders(null, own("stop", "x1-2")); // Members never initiate actions themselves.
    PerformOperation counted =
        new PerformOperation(new TransitionKey(4, 1, 0, "x1-2"), 64, "x1", request("x1", "stop"));
    assertTwoLeaders("x1-2", counted);
  }

  private void assertTwoLeaders(String instance, PerformOperation action) {
    assertCaught(
        "two leaders dispatched actions in term 64", () -> safety.ordered(instance, action));
  }

  private static PerformOperation own(String task, String controller) {
    return new PerformOperation(
        new TransitionKey(0, 1, 0, controller), 64, "x1", request("x1", task));
  }

  @Test
  void detectsActionExecutedForSupersededLeader() {
    PerformOperation old = action("n1", 64, "one");
    PerformOperation young = action("n1", 129, "other");
    safety.ordered(null, old);
    safety.ordered(null, young);
    safety.called("n1", young.request());
    assertCaught(
        "for term 64 after an operation for term 129", () -> safety.called("n1", old.request()));
  }

  @Test
  void detectsGracefulShutdownWithResourcesStillRunning() {
    start("n1");
    assertCaught(
        "n1 left cleanly, but still runs",
        () -> safety.left("n1", new MemberOutput.Leave(true, "asked")));
    assertDoesNotThrow(() -> safety.left("n1", new MemberOutput.Leave(false, "told to go")));
  }

  @Test
  void acceptsOnlyUnmanagedResourcesAfterGracefulShutdown() throws CibException {
    start("n1");
    MemberOutput.Leave leave = new MemberOutput.Leave(true, "asked");

    decideShutdownOfN1("property maintenance-mode=true");
    assertDoesNotThrow(() -> safety.left("n1", leave));

    decideShutdownOfN1("property maintenance-mode=false");
    assertCaught("n1 left cleanly, but still runs", () -> safety.left("n1", leave));
  }

  @Test
  void formerPrimitiveOfUniqueCloneIsAnOrphan() throws CibException {
    String clone = "property stop-orphan-resources=false\nprimitive db Dummy\nclone c db";
    MemberOutput.Leave leave = new MemberOutput.Leave(true, "asked");
    start("n1");

    decideShutdownOfN1(clone + " meta globally-unique=true");
    assertDoesNotThrow(() -> safety.left("n1", leave));

    decideShutdownOfN1(clone);
    assertCaught("n1 left cleanly, but still runs", () -> safety.left("n1", leave));
  }

  @Test
  void instanceOfUniqueCloneIsAnOrphanFromCloneMaxOn() throws CibException {
    String clone =
        "property stop-orphan-resources=false\nprimitive db Dummy\nclone c db meta globally-unique=true";
    MemberOutput.Leave leave = new MemberOutput.Leave(true, "asked");
    startInstance("db:2", "n1");

    decideShutdownOfN1(clone + " clone-max=2");
    assertDoesNotThrow(() -> safety.left("n1", leave));

    decideShutdownOfN1(clone + " clone-max=3");
    assertCaught("n1 left cleanly, but still runs", () -> safety.left("n1", leave));
  }

  @Test
  void maintenanceOfLostHolderKeepsResourceUnmanagedUntilItIsFenced() throws CibException {
    String n2InMaintenance = "node 2: n2 attributes maintenance=true\nprimitive db Dummy";
    MemberOutput.Leave leave = new MemberOutput.Leave(true, "asked");
    start("n1");
    safety.ordered(null, action("n2", 64, "one"));
    safety.poweredOff("n2");

    decideShutdownOfN1(n2InMaintenance);
    assertDoesNotThrow(() -> safety.left("n1", leave));

    safety.fenced("n2");
    decideShutdownOfN1(n2InMaintenance);
    assertCaught("n1 left cleanly, but still runs", () -> safety.left("n1", leave));
  }

  /** {@code crm_simulate} also lets the source shut down without a stop. */
  @Test
  void maintenanceOfMigrationTargetKeepsResourceUnmanagedUntilItIsStopped() throws CibException {
    String n2InMaintenance = "node 2: n2 attributes maintenance=true\nprimitive db Dummy";
    MemberOutput.Leave leave = new MemberOutput.Leave(true, "asked");
    OperationRequest stop = request("n2", "stop");
    start("n1");
    safety.called(
        "n1",
        new OperationRequest(
            "db",
            stop.agent(),
            "migrate_to",
            0,
            "n1",
            Map.of(),
            Map.of("migrate_target", "n2"),
            1,
            0));

    decideShutdownOfN1(n2InMaintenance);
    assertDoesNotThrow(() -> safety.left("n1", leave));

    safety.called("n2", stop);
    decideShutdownOfN1(n2InMaintenance);
    assertCaught("n1 left cleanly, but still runs", () -> safety.left("n1", leave));
  }

  private void decideShutdownOfN1(String configuration) throws CibException {
    Element cib =
        ClusterReader.parse(
            "property stonith-enabled=false\n" + configuration,
            "the test",
            ClusterReader.Status.NONE);
    cib.getOrCreateChild("status")
        .add("node_state", "1")
        .set("uname", "n1")
        .add("transient_attributes", "1")
        .add("instance_attributes", "status-1")
        .addPair("status-1-shutdown", "shutdown", "1");
    safety.wanted("n2", new MemberOutput.SaveInput(1, "pe-input", 1, cib));
  }

  @Test
  void detectsMoreInstancesThanCloneMax() {
    startInstance("db", "n1");
    startInstance("db", "n2");
    assertDoesNotThrow(safety::check);

    startInstance("db", "n3");

    assertCaught("instance db was started on n3 while", safety::check);
  }

  @Test
  void detectsGloballyUniqueInstanceOnTwoNodes() {
    startInstance("db:0", "n1");
    startInstance("db:0", "n2");

    assertCaught("instance db:0 was started on n2 while", safety::check);
  }

  private void startInstance(String id, String node) {
    AgentId agent = AgentId.parse("ocf:sim:Dummy");
    OperationRequest request =
        new OperationRequest(
            id, agent, "start", 0, node, Map.of(), Map.of("clone_max", "2"), 20_000, 0);
    safety.called(node, request);
    actualState.perform(request);
  }

  private static void assertCaught(String text, Executable step) {
    String message = assertThrows(InvariantViolation.class, step).getMessage();
    assertTrue(message.contains(text), message);
  }

  private void loseN1() {
    actualState.powerOff("n1");
    safety.poweredOff("n1");
  }

  private void start(String node) {
    OperationRequest request = request(node, "start");
    safety.called(node, request);
    actualState.perform(request);
  }

  private void stop(String node) {
    OperationRequest request = request(node, "stop");
    safety.called(node, request);
    safety.ended(node, request, actualState.perform(request));
  }

  private static PerformOperation action(String node, long term, String controller) {
    return new PerformOperation(
        new TransitionKey(1, 1, 0, controller), term, node, request(node, "start"));
  }

  private static OperationRequest request(String node, String task) {
    return new OperationRequest(
        "db", AgentId.parse("ocf:sim:Dummy"), task, 0, node, Map.of(), Map.of(), 20_000, 0);
  }
}
