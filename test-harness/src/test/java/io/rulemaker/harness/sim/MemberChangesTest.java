package io.rulemaker.harness.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.harness.generate.SmallClusters;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Reply;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.Timing;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests adding, removing and replacing members of a running cluster. */
class MemberChangesTest {
  private static final long START_MS = 1_767_225_600_000L;
  private static final List<String> THREE = List.of("n1", "n2", "n3");

  private final List<String> moves = new ArrayList<>();
  private final Map<String, String> left = new TreeMap<>();

  private VirtualCluster start(List<String> names, boolean twoNode) {
    Element cib = SmallClusters.cib(1, names, true);
    Element defaults = cib.child("configuration").getOrCreateChild("rsc_defaults");
    defaults.removeChildren(any -> true);
    defaults
        .add(new Element("meta_attributes").set("id", "defaults"))
        .add(
            new Element("nvpair")
                .set("id", "stickiness")
                .set("name", "resource-stickiness")
                .set("value", "1"));
    VirtualCluster cluster =
        new VirtualCluster(
            new QuorumCounter.Settings(Set.copyOf(names), twoNode, twoNode, false, null),
            PolicySet.builtIn(),
            cib,
            START_MS,
            new RandomChoices.None(new Timing(100, 20, 500, 1_000, 2_000)),
            null);
    cluster.all().forEach(cluster::boot);
    cluster.pass(30_000);
    cluster.watch(
        new Watcher() {
          @Override
          public void called(String node, OperationRequest request) {
            if (!request.task().equals("monitor")) {
              moves.add(request.task() + " " + request.resource() + " on " + node);
            }
          }

          @Override
          public void left(String node, MemberOutput.Leave leave) {
            left.put(node, leave.reason());
          }
        });
    return cluster;
  }

  private static Reply ask(VirtualCluster cluster, String node, Command command) {
    Reply[] answer = new Reply[1];
    cluster.machine(node).service().ask(command, reply -> answer[0] = reply);
    for (int i = 0; i < 120 && answer[0] == null; i++) {
      cluster.pass(500);
    }
    return answer[0];
  }

  private static void done(VirtualCluster cluster, String node, Command command) {
    assertInstanceOf(Reply.Done.class, ask(cluster, node, command));
  }

  private static String refused(VirtualCluster cluster, String node, Command command) {
    return assertInstanceOf(Reply.Refused.class, ask(cluster, node, command)).text();
  }

  private static Reply.State state(VirtualCluster cluster, String node) {
    return (Reply.State) ask(cluster, node, new Command.Query());
  }

  private static SimulatedMachine join(VirtualCluster cluster, String name) {
    done(
        cluster,
        cluster.leader().name(),
        new Command.AddMembers(List.of(new Command.MemberAddress(name, List.of()))));
    SimulatedMachine machine = cluster.addMachine(name);
    cluster.boot(machine);
    cluster.pass(15_000);
    return machine;
  }

  private static void remove(VirtualCluster cluster, String asked, String name) {
    done(cluster, asked, new Command.RemoveMember(name));
    cluster.pass(10_000);
    assertEquals(
        "'" + name + "' is not one of the members",
        refused(cluster, asked, new Command.RemoveMember(name)).replaceAll(" \\[n.*", ""));
  }

  private static String voters(VirtualCluster cluster, String node) {
    return cluster.machine(node).disk().durable().cib().get("expected-voters");
  }

  @Test
  void addsAndRemovesMemberWithoutMovingResources() {
    VirtualCluster cluster = start(THREE, false);
    join(cluster, "n4");
    assertEquals("n1 n2 n3 n4", voters(cluster, "n4"));
    assertEquals("n1", state(cluster, "n4").leader());

    remove(cluster, "n2", "n4");
    assertEquals("n1 n2 n3", voters(cluster, "n2"));
    assertEquals(Set.of("n4"), left.keySet());
    assertEquals(List.of(), moves);
  }

  @Test
  void rejoiningMemberLearnsOfMembershipChangesMadeWhileItWasDown() {
    VirtualCluster cluster = start(THREE, false);
    cluster.machine("n3").setBroken(true);
    cluster.pass(10_000);
    join(cluster, "n4");
    remove(cluster, "n4", "n1"); // n1 is the leader, so its successor completes the removal.
    assertEquals("n2 n3 n4", voters(cluster, "n4"));
    cluster.retire(cluster.machine("n1"));

    cluster.machine("n3").setBroken(false);
    cluster.boot(cluster.machine("n3"));
    cluster.pass(40_000);
    assertEquals("n2 n3 n4", voters(cluster, "n3"));
    assertTrue(state(cluster, "n3").quorate());
    assertEquals(state(cluster, "n4").leader(), state(cluster, "n3").leader());
  }

  /**
   * Regression test for a bug found by {@code try faults}: a returning member ignored a leader that
   * was not in its member list.
   */
  @Test
  void returningMemberFindsNewLeaderDespiteLostInitialMessages() {
    VirtualCluster cluster = start(THREE, false);
    SimulatedMachine third = cluster.machine("n3");
    third.setBroken(true);
    cluster.pass(10_000);
    join(cluster, "n4");
    for (String name : List.of("n1", "n2")) {
      cluster.machine(name).kill();
      cluster.machine(name).start();
      cluster.pass(10_000);
    }
    assertEquals("n4", cluster.leader().name());

    third.setBroken(false);
    cluster.boot(third);
    while (!third.serves() || third.state().members().size() < 3) {
      cluster.network().delivery().loses(third.serves() ? 1000 : 0);
      cluster.pass(10);
    }
    cluster.pass(100);
    cluster.network().delivery().loses(0);
    cluster.pass(10_000);
    assertEquals("n4", state(cluster, "n3").leader());
  }

  @Test
  void memberRemovedWhileDownLeavesWhenItReturns() {
    VirtualCluster cluster = start(THREE, false);
    SimulatedMachine third = cluster.machine("n3");
    third.setBroken(true);
    cluster.fencer().setBroken("n3", true);
    cluster.pass(20_000);
    assertTrue(refused(cluster, "n2", new Command.RemoveMember("n3")).contains("fence confirm n3"));
    done(cluster, "n2", new Command.ConfirmDown("n3"));
    remove(cluster, "n2", "n3");
    moves.clear();

    third.setBroken(false);
    cluster.boot(third);
    cluster.pass(5_000);
    assertEquals(Map.of("n3", "this node is no longer a member"), left);
    assertEquals(List.of(), moves);
  }

  @Test
  void removedMemberThatRejoinedMinorityDoesNotBlockResourceStarts() {
    VirtualCluster cluster = start(List.of("n1", "n2", "n3", "n4", "n5"), false);
    List<SimulatedMachine> minority = List.of(cluster.machine("n4"), cluster.machine("n5"));
    List<SimulatedMachine> majority = THREE.stream().map(cluster::machine).toList();
    minority.forEach(machine -> machine.setBroken(true));
    cluster.pass(20_000);
    remove(cluster, "n1", "n4");
    majority.forEach(machine -> machine.setBroken(true));
    restart(cluster, minority);

    cluster.retire(cluster.machine("n4"));
    cluster.setDecisionDuration(500); // Let the leader persist the active nodes before it decides.
    restart(cluster, majority);

    assertEquals(1, cluster.actualState().nodesOf("p1").size());
  }

  private static void restart(VirtualCluster cluster, List<SimulatedMachine> machines) {
    machines.forEach(machine -> machine.setBroken(false));
    machines.forEach(cluster::boot);
    cluster.pass(60_000);
  }

  @Test
  void replacesFailedMemberOfTwoNodeCluster() {
    VirtualCluster cluster = start(List.of("n1", "n2"), true);
    cluster.machine("n2").setBroken(true);
    cluster.pass(20_000);
    remove(cluster, "n1", "n2");
    cluster.retire(cluster.machine("n2"));
    moves.clear();
    join(cluster, "n2");

    assertEquals("n1 n2", voters(cluster, "n2"));
    cluster.machine("n2").setBroken(true);
    cluster.pass(20_000);
    assertTrue(state(cluster, "n1").quorate(), "two_node must still apply");
  }

  @Test
  void replacesFailedMemberOfTwoNodeClusterWithTwoNewMembers() {
    VirtualCluster cluster = start(List.of("n1", "n2"), true);
    cluster.machine("n2").setBroken(true);
    cluster.pass(20_000);
    join(cluster, "n3");
    join(cluster, "n4");
    assertEquals("n1 n2", voters(cluster, "n1"), "the failed member could have quorum alone");

    remove(cluster, "n1", "n2");
    assertEquals("n1 n3 n4", voters(cluster, "n4"));
  }

  @Test
  void replacesBothMembersOfTwoNodeClusterOneAtATime() {
    VirtualCluster cluster = start(List.of("n1", "n2"), true);
    for (String[] change : new String[][] {{"n3", "n1"}, {"n4", "n2"}}) {
      join(cluster, change[0]);
      assertEquals(List.of(), moves, "adding a member must not move resources");
      remove(cluster, change[0], change[1]);
      cluster.retire(cluster.machine(change[1]));
      moves.clear();
    }

    assertEquals("n3 n4", voters(cluster, "n4"));
    cluster.machine("n4").setBroken(true);
    cluster.pass(20_000);
    assertTrue(state(cluster, "n3").quorate(), "two_node must still apply");
  }

  @Test
  void loneMemberRegainsQuorumAfterOperatorConfirmsPeerIsDown() {
    VirtualCluster cluster = start(List.of("n1", "n2"), true);
    cluster.machine("n2").setBroken(true);
    cluster.machine("n1").powerOff("power loss");
    cluster.pass(3_000);
    cluster.boot(cluster.machine("n1"));
    cluster.pass(60_000);
    assertFalse(state(cluster, "n1").quorate(), "the peer may be running the resources");

    done(cluster, "n1", new Command.ConfirmDown("n2"));
    cluster.pass(10_000);
    assertTrue(state(cluster, "n1").quorate());
    assertEquals(Set.of("n1"), cluster.actualState().nodesOf("p1"));
    remove(cluster, "n1", "n2");
  }

  @Test
  void rejectsRemovalOfUnknownMemberOrMemberNeededForQuorum() {
    VirtualCluster cluster = start(THREE, false);
    assertEquals(
        "'n9' is not one of the members [n1, n2, n3]",
        refused(cluster, "n2", new Command.RemoveMember("n9")));
    cluster.machine("n3").setBroken(true);
    cluster.pass(20_000);
    assertEquals(
        "without 'n2' the connected members [n1] would have no quorum; reconnect or remove the"
            + " lost members first",
        refused(cluster, "n2", new Command.RemoveMember("n2")));
  }
}
