package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.Members;
import io.rulemaker.membership.ScriptedCluster.Machine;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the leader rejects membership changes that a disconnected member could not follow. */
class MemberChangeRejectionTest {
  private ScriptedCluster cluster;

  private static Command add(String name) {
    return new Command.AddMembers(List.of(new Command.MemberAddress(name, List.of())));
  }

  private void done(String asked, Command command) {
    Reply reply = cluster.machine(asked).answer(command);
    assertInstanceOf(Reply.Done.class, reply, reply::toString);
    cluster.settle();
  }

  private void assertRejected(String asked, Command command, String reason) {
    Reply reply = cluster.machine(asked).answer(command);
    String text = assertInstanceOf(Reply.Refused.class, reply).text();
    assertTrue(text.contains(reason), text);
  }

  private void join(String name) {
    done("a", add(name));
    cluster.add(cluster.virtual.addMachine(name)).start();
    cluster.run(10_000);
    cluster.settle();
  }

  @Test
  void keepsLastMemberThatDisconnectedMemberKnows() {
    cluster = ScriptedCluster.three(true);
    Machine c = cluster.machine("c");
    c.powerOff();
    cluster.settle();
    join("d");
    join("e");
    done("d", new Command.RemoveMember("a"));
    cluster.run(10_000);

    assertRejected("d", new Command.RemoveMember("b"), "'c' is disconnected");

    c.start();
    cluster.run(10_000);
    done("d", new Command.RemoveMember("b"));
    cluster.run(10_000);
    assertTrue(c.state().quorate(), cluster::describe);
  }

  /** The watchdog wait for a keeps the witness a voter, so c does not have its vote yet. */
  @Test
  void keepsMemberThatQuorumNeedsWhileAThirdOneJoinsAPairWithAWitness() {
    cluster = WatchdogClusters.twoWithWitness("a");
    cluster.virtual.machine("a").watchdog().forceTimeout(60_000);
    cluster.startAll();
    cluster.settle();
    done("a", add("c"));
    cluster.machine("a").powerOff();
    cluster.add(cluster.virtual.addMachine("c")).start();
    cluster.run(20_000);

    assertRejected("b", new Command.RemoveMember("b"), "quorum requires both of [a, c]");
  }

  @Test
  void addsNoMemberWhileUnfencedPeerMayHaveQuorum() {
    cluster = TwoNodesTest.two(false);
    cluster.partition(List.of("a"), List.of("b"));
    cluster.settle();

    assertRejected("a", add("c"), "rulemaker fence confirm");

    cluster.machine("b").powerOff();
    done("a", new Command.ConfirmDown("b"));
    done("a", add("c"));
  }

  /** Two-node quorum is suspended while a third member is being removed. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void keepsRunningNewMemberWhilePeerIsDown(boolean reconnects) {
    cluster = TwoNodesTest.two(true);
    done("a", add("c"));
    cluster.machine("b").powerOff();
    cluster.run(10_000);
    cluster.add(cluster.virtual.addMachine("c")).start();
    cluster.run(10_000);

    assertRejected("a", new Command.RemoveMember("c"), "or stop Rulemaker on 'c' first");

    if (reconnects) {
      cluster.machine("b").start();
    } else {
      done("a", new Command.SubmitEvent(new Event.ShutdownRequested("c")));
    }
    cluster.run(10_000);
    done("a", new Command.RemoveMember("c"));
    cluster.run(30_000);

    Members members = Members.of(cluster.machine("a").disk().cib()).orElseThrow();
    assertEquals(Set.of("a", "b"), members.names());
    assertEquals(Set.of("a"), cluster.nodesOf("db"), cluster::describe);
  }

  @Test
  void doesNotAcknowledgeMemberThatUnfencedPeerHasNotStored() {
    cluster = TwoNodesTest.two(false);
    Machine a = cluster.machine("a");
    cluster.partition(List.of("a"), List.of("b"));

    long request = a.ask(add("c"));
    cluster.run(10_000);

    assertFalse(a.reply(request) instanceof Reply.Done);
    cluster.heal();
    cluster.settle();
    done("a", add("c"));
  }

  @Test
  void keepsLastUpToDateMemberThatDisconnectedMembersKnow() {
    cluster = new ScriptedCluster(ScriptedCluster.cib(true), "a", "b", "c", "y", "z");
    cluster.startAll();
    cluster.settle();
    for (String node : List.of("y", "z")) {
      done("a", new Command.SubmitEvent(new Event.ShutdownRequested(node)));
    }
    List.of("d", "e", "f").forEach(this::join);
    for (String node : List.of("b", "c")) {
      done("d", new Command.RemoveMember(node));
    }

    assertRejected("d", new Command.RemoveMember("a"), "'y' is disconnected");
  }
}
