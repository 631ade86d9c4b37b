package io.rulemaker.membership;

import static io.rulemaker.membership.ScriptedCluster.QuorumOption.TWO_NODE;
import static io.rulemaker.membership.ScriptedCluster.QuorumOption.WAIT_FOR_ALL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.simulator.AgentFault;
import io.rulemaker.simulator.Watcher;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests leader failure, node failure and partitions (L-3, L-5, L-6, L-18, L-33). */
class LeaderLossTest {

  private static List<String> performed(ScriptedCluster cluster) {
    return cluster.performed.stream()
        .map(action -> action.node() + " " + action.request().key())
        .toList();
  }

  @Test
  void takesOverWithoutReprobingHealthyNodes() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    String place = cluster.nodesOf("db").iterator().next();
    assertEquals("a", place);
    cluster.machine("c").answer(new Command.SubmitEvent(attribute("b", "colour", "red")));
    long term = cluster.machine("b").state().term();
    cluster.performed.clear();
    cluster.machine("a").powerOff();
    cluster.settle();
    Reply.State state = cluster.machine("c").state();
    assertEquals("b", state.leader());
    assertTrue(state.term() > term);
    assertEquals(1, cluster.nodesOf("db").size());
    assertTrue(ScriptedCluster.text(state.cib()).contains("colour"), "attributes are kept");
    assertTrue(
        cluster.performed.stream()
            .noneMatch(action -> action.request().key().equals("db_monitor_0")),
        performed(cluster).toString());
  }

  @Test
  void replacesLeaderThatCannotReceiveBeforeWatchdogsExpire() {
    ScriptedCluster cluster = WatchdogClusters.three("c", "loss-detection=7s");
    cluster.startAll();
    cluster.settle();
    assertEquals("a", cluster.machine("c").state().leader());
    cluster.performed.clear();

    cluster.virtual.network().cut("b", "a");
    cluster.virtual.network().cut("c", "a");
    cluster.run(60_000);

    assertTrue(cluster.machine("c").up(), "the healthy follower was reset");
    assertTrue(cluster.machine("c").state().quorate());
    assertEquals(Set.of("c"), cluster.nodesOf("db"));
    assertTrue(performed(cluster).stream().noneMatch(action -> action.contains("db_st")));
  }

  @Test
  void newLeaderDoesNotResendUnchangedHistories() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    cluster.statuses.clear();
    cluster.initialStatuses.clear();

    cluster.machine("a").powerOff();
    cluster.settle();

    assertEquals(List.of(), cluster.statuses);
    assertEquals(1, cluster.initialStatuses.size());
    assertTrue(cluster.initialStatuses.get(0).unchangedNodes().containsAll(List.of("b", "c")));
    assertEquals(
        ScriptedCluster.text(cluster.machine("b").state().cib()),
        ScriptedCluster.text(cluster.machine("c").state().cib()));
  }

  /**
   * Member c still follows the failed leader, so it rejects the candidate at first. The candidate
   * must wait for c instead of leading without quorum and stopping resources.
   */
  @Test
  void retriesVoteRequestToMemberThatDetectsFailureLate() {
    ScriptedCluster cluster = new ScriptedCluster(ScriptedCluster.cib(false, "b"), "a", "b", "c");

    cluster.startAll();
    cluster.settle();
    assertEquals(Set.of("b"), cluster.nodesOf("db"));
    cluster.performed.clear();
    ScriptedCluster.Machine late = cluster.machine("c");
    late.freezeView(true);
    cluster.machine("a").powerOff();
    cluster.run(60);
    late.freezeView(false);
    cluster.settle();
    assertEquals("b", late.state().leader());
    assertTrue(cluster.machine("b").state().quorate());
    assertFalse(performed(cluster).contains("b db_stop_0"), performed(cluster).toString());
  }

  /**
   * An undelivered stop never gets a result. If the new leader waited for one, the stop would stay
   * pending forever.
   */
  @Test
  void doesNotWaitForActionThatWasNeverDelivered() {
    ScriptedCluster cluster = new ScriptedCluster(ScriptedCluster.cib(false, "c"), "a", "b", "c");

    cluster.startAll();
    cluster.settle();
    assertEquals(Set.of("c"), cluster.nodesOf("db"));
    cluster.performed.clear();
    cluster.cut("a", "c"); // Actions sent to c are lost, but status updates still reach b.
    ScriptedCluster.Machine a = cluster.machine("a");
    a.answer(new Command.SubmitEvent(attribute("c", "standby", "on")));
    cluster.until(() -> status(cluster.machine("b")).contains("op-status=\"-1\""));
    a.answer(new Command.SubmitEvent(attribute("c", "standby", null)));
    cluster.run(10);
    a.powerOff();
    cluster.settle();
    assertEquals("b", cluster.machine("c").state().leader());
    assertEquals(Set.of("c"), cluster.nodesOf("db"), cluster.describe());
    assertEquals(List.of("c db_monitor_0", "c db_monitor_10000"), performed(cluster));
    assertFalse(status(cluster.machine("b")).contains("op-status=\"-1\""));
  }

  /** Regression test: unconfigured resources are not probed, so the resource ran indefinitely. */
  @Test
  void stopsDeletedResourceAlthoughStopActionWasLost() {
    ScriptedCluster cluster = new ScriptedCluster(ScriptedCluster.cib(false, "c"), "a", "b", "c");
    cluster.startAll();
    cluster.settle();
    assertEquals(Set.of("c"), cluster.nodesOf("db"));
    cluster.cut("a", "c");
    ScriptedCluster.Machine a = cluster.machine("a");
    deleteAllResources(a);
    cluster.until(() -> status(cluster.machine("b")).contains("op-status=\"-1\""));
    a.powerOff();
    cluster.settle();
    assertEquals(Set.of(), cluster.nodesOf("db"), cluster.describe());
  }

  @Test
  void stopsDeletedResourceWhoseStopWaitsForHungMonitor() {
    ScriptedCluster cluster = new ScriptedCluster(ScriptedCluster.cib(false, "c"), "a", "b", "c");
    cluster.virtual.actualState().arm(new AgentFault("db", "c", "monitor", 0, true, "", 1));
    cluster.startAll();
    cluster.until(() -> performed(cluster).contains("c db_monitor_10000"));
    deleteAllResources(cluster.machine("a"));
    // Only a new leader dispatches the stop while the first monitor has no result.
    cluster.machine("a").kill();
    cluster.until(() -> performed(cluster).contains("c db_stop_0"));
    cluster.machine("a").start();
    cluster.until(() -> "b".equals(cluster.machine("a").state().leader()));
    cluster.run(100);
    cluster.machine("b").kill();
    cluster.run(30_000);
    cluster.settle();
    assertEquals(Set.of(), cluster.nodesOf("db"), cluster.describe());
  }

  @Test
  void newLeaderDoesNotRepeatStopOfDeletedResource() {
    ScriptedCluster cluster = new ScriptedCluster(ScriptedCluster.cib(false, "c"), "a", "b", "c");
    cluster.startAll();
    cluster.settle();
    List<String> calls = new ArrayList<>();
    cluster.virtual.watch(
        new Watcher() {
          @Override
          public void called(String node, OperationRequest request) {
            calls.add(request.key());
          }
        });
    cluster.stopMs = 5_000;
    deleteAllResources(cluster.machine("a"));
    cluster.until(() -> calls.contains("db_stop_0"));
    cluster.machine("a").powerOff();
    cluster.run(10_000);
    cluster.settle();
    assertEquals(1, Collections.frequency(performed(cluster), "c db_stop_0"));
    assertEquals(List.of("db_stop_0"), calls);
    assertEquals(Set.of(), cluster.nodesOf("db"));
  }

  private static void deleteAllResources(ScriptedCluster.Machine machine) {
    Element configuration = machine.state().cib().child("configuration").copy();
    configuration.child("resources").removeChildren(any -> true);
    configuration.child("constraints").removeChildren(any -> true);
    machine.answer(new Command.ChangeConfiguration(null, configuration, "a deletion", "the test"));
  }

  private static String status(ScriptedCluster.Machine machine) {
    return ScriptedCluster.text(machine.state().cib().child("status"));
  }

  private static Event attribute(String node, String name, String value) {
    return new Event.AttributeChanged(node, name, value);
  }

  @Test
  void startsNothingBeforeLostLeaderIsFenced() {
    ScriptedCluster cluster = ScriptedCluster.three(true);
    String place = cluster.nodesOf("db").iterator().next();
    cluster.machine(place).kill(); // Killing the service leaves its resources running.
    cluster.run(70);
    assertEquals(Set.of(place), cluster.nodesOf("db"));
    cluster.settle();
    assertEquals(1, cluster.fenced.size());
    assertEquals(place, cluster.fenced.get(0).request().target());
    assertEquals(1, cluster.nodesOf("db").size());
    assertNotEquals(Set.of(place), cluster.nodesOf("db"));
    List<Reply.Fencing> fencings = cluster.machine("c").state().fencings();
    assertEquals("done", fencings.get(fencings.size() - 1).outcome());
  }

  @Test
  void probesFencedNodeWhenItRejoins() {
    ScriptedCluster cluster = ScriptedCluster.three(true);
    cluster.machine("c").powerOff();
    cluster.settle();
    cluster.performed.clear();
    cluster.machine("c").start();
    cluster.settle();
    assertEquals("a", cluster.machine("c").state().leader());
    assertTrue(performed(cluster).contains("c db_monitor_0"), performed(cluster).toString());
  }

  @Test
  void redirectsOperationResultToNewLeader() {
    ScriptedCluster cluster = new ScriptedCluster(ScriptedCluster.cib(false, "b"), "a", "b", "c");
    cluster.startAll();
    cluster.until(() -> cluster.performed.stream().anyMatch(LeaderLossTest::isStart));
    assertEquals("a", cluster.machine("b").state().leader());
    cluster.machine("a").powerOff(); // The leader fails while the start on b is in progress.
    cluster.settle();
    assertEquals(Set.of("b"), cluster.nodesOf("db"));
    String status = ScriptedCluster.text(cluster.machine("c").state().cib().child("status"));
    assertFalse(status.contains("rc-code=\"193\""), status);
    assertTrue(status.contains("db_monitor_10000"), status);
  }

  private static boolean isStart(PerformOperation action) {
    return action.request().key().equals("db_start_0");
  }

  @Test
  void minorityPartitionStopsItsResourcesEvenIfFencingFails() {
    ScriptedCluster cluster = ScriptedCluster.three(true);
    cluster.fencingWorks(false);
    String place = cluster.nodesOf("db").iterator().next();
    List<String> others =
        cluster.machines.keySet().stream().filter(name -> !name.equals(place)).toList();
    cluster.partition(List.of(place), others);
    cluster.run(5_000);
    assertEquals(Set.of(), cluster.nodesOf("db"), "the minority stops its resources");
    assertFalse(cluster.machine(place).state().quorate());
    assertTrue(cluster.machine(others.get(0)).state().quorate());
    assertTrue(cluster.fenced.stream().allMatch(f -> f.request().target().equals(place)));
    cluster.heal();
    cluster.settle();
    String leader = cluster.machine("a").state().leader();
    for (ScriptedCluster.Machine machine : cluster.machines.values()) {
      assertEquals(leader, machine.state().leader(), cluster.describe());
      assertEquals(cluster.machine("a").state().term(), machine.state().term(), cluster.describe());
    }
    assertEquals(1, cluster.nodesOf("db").size(), cluster.describe());
  }

  @Test
  void rejectsActionsOfPausedLeaderAfterItResumes() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    cluster.machine("a").pause(true);
    cluster.until(() -> "b".equals(cluster.machine("c").state().leader()));
    long term = cluster.machine("c").state().term();
    cluster.run(3_000);
    cluster.performed.clear();
    cluster.machine("a").pause(false);
    cluster.run(50);
    assertTrue(
        cluster.performed.stream().allMatch(action -> action.term() >= term),
        "no action of the former leader is executed");
    cluster.settle();
    for (ScriptedCluster.Machine machine : cluster.machines.values()) {
      assertEquals("b", machine.state().leader(), cluster.describe());
    }
  }

  @Test
  void replacesLeaderThatCanReceiveButNotSend() {
    ScriptedCluster cluster = ScriptedCluster.three(true);
    cluster.cut("a", "b");
    cluster.cut("a", "c"); // Node a still receives from b and c, but they do not receive from a.
    cluster.until(() -> "b".equals(cluster.machine("c").state().leader()));
    cluster.until(() -> !cluster.machine("a").up());
    cluster.settle();
    assertEquals(1, cluster.nodesOf("db").size(), cluster.describe());
    assertEquals("a", cluster.fenced.get(0).request().target());
  }

  @Test
  void keepsQuorumWithOneOfTwoNodesOnceBothWereSeen() {
    ScriptedCluster cluster =
        new ScriptedCluster(Set.of(TWO_NODE, WAIT_FOR_ALL), ScriptedCluster.cib(true), "a", "b");
    cluster.machine("a").start();
    cluster.run(60_000);
    assertEquals("a", cluster.machine("a").state().leader());
    assertFalse(cluster.machine("a").state().quorate(), "a has never seen b");
    assertEquals(Set.of(), cluster.nodesOf("db"));
    cluster.machine("b").start();
    cluster.settle();
    assertTrue(cluster.machine("b").state().quorate());
    cluster.machine("a").powerOff();
    cluster.settle();
    assertTrue(cluster.machine("b").state().quorate());
    assertEquals(Set.of("b"), cluster.nodesOf("db"));
    assertEquals("a", cluster.fenced.get(0).request().target());
  }

  @Test
  void propagatesWaitForAllStateToJoiningMember() {
    ScriptedCluster cluster =
        new ScriptedCluster(Set.of(WAIT_FOR_ALL), ScriptedCluster.cib(false), "a", "b", "c");
    cluster.startAll();
    cluster.settle();
    cluster.machine("c").powerOff();
    cluster.machine("b").powerOff();
    cluster.settle();
    cluster.machine("b").start();
    cluster.settle();
    cluster.machine("a").powerOff();
    cluster.machine("c").start();
    cluster.settle();
    assertTrue(cluster.machine("b").state().quorate(), "b learned from a that all were seen");
  }

  @Test
  void keepsResourcesRunningAcrossQuickServiceRestart() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    String place = cluster.nodesOf("db").iterator().next();
    cluster.performed.clear();
    cluster.detectionMs = 500; // The service restarts before the other members detect its exit.
    cluster.machine(place).kill();
    cluster.machine(place).start();
    cluster.settle();
    assertEquals(List.of(place + " db_monitor_0", place + " db_monitor_10000"), performed(cluster));
    assertEquals(Set.of(place), cluster.nodesOf("db"));
  }

  @Test
  void retriesFailedFencingFromAnotherNode() {
    ScriptedCluster cluster = ScriptedCluster.three(true);
    cluster.fencingWorks(false);
    cluster.machine("c").powerOff();
    cluster.until(() -> cluster.fenced.size() >= 2);
    assertEquals(
        cluster.fenced.get(0).key(),
        cluster.fenced.get(1).key(),
        "the second fencer retries the same action");
    cluster.fencingWorks(true);
    cluster.settle();
    assertEquals(1, cluster.nodesOf("db").size());
  }

  @Test
  void acceptsManualConfirmationInPlaceOfFencing() {
    ScriptedCluster cluster = ScriptedCluster.three(true);
    cluster.fencingWorks(false);
    String place = cluster.nodesOf("db").iterator().next();
    cluster.machine(place).powerOff();
    cluster.run(3_000);
    assertEquals(Set.of(), cluster.nodesOf("db"));
    String other = place.equals("c") ? "b" : "c";
    Reply alive = cluster.machine(other).answer(new Command.ConfirmDown(other));
    assertEquals(Reply.Kind.INVALID, ((Reply.Refused) alive).kind());
    Reply reply = cluster.machine(other).answer(new Command.ConfirmDown(place));
    assertTrue(reply instanceof Reply.Done, reply.toString());
    cluster.settle();
    assertEquals(1, cluster.nodesOf("db").size(), cluster.describe());
  }

  @Test
  void fencesNodeOnClientRequest() {
    ScriptedCluster cluster = ScriptedCluster.three(true);
    Reply reply = cluster.machine("b").answer(new Command.FenceNow("c", "off"));
    assertTrue(reply instanceof Reply.Done, reply.toString());
    cluster.settle();
    assertFalse(cluster.machine("c").up());
    assertEquals(1, cluster.fenced.size(), "the node is fenced only once");
    assertEquals(1, cluster.nodesOf("db").size());
  }

  /**
   * Regression test: a rebooted node received a status with its old history. It then became leader
   * and assumed that it was still running the resources of its previous instance.
   */
  @Test
  void doesNotSendRejoiningNodeItsStaleHistory() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    String place = cluster.nodesOf("db").iterator().next();
    String other = place.equals("b") ? "c" : "b";
    cluster.machine(other).powerOff();
    cluster.run(30);
    cluster.statuses.clear();
    cluster.machine(other).start();
    cluster.settle();
    MemberMessage.FullStatus first =
        cluster.statuses.stream()
            .filter(status -> status.getKey().equals(other))
            .findFirst()
            .orElseThrow()
            .getValue();
    for (MemberMessage.NodeSnapshot node : first.status().nodes()) {
      boolean started =
          node.histories().stream()
              .allMatch(history -> ScriptedCluster.text(history).contains("op-status=\"-1\""));
      assertTrue(started || !node.name().equals(other), "stale history: " + node.histories());
    }
  }
}
