package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.Members;
import io.rulemaker.membership.ScriptedCluster.Machine;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests the first change of the member list. Until a member has stored a list, it derives the
 * voters and its own term numbers from node.yaml, so that file must still name the initial members.
 */
class MemberListTest {
  private final ScriptedCluster cluster = ScriptedCluster.three(false);
  private final Machine a = cluster.machine("a");
  private final Machine b = cluster.machine("b");
  private final Machine c = cluster.machine("c");

  private static Command add(String name) {
    return new Command.AddMembers(List.of(new Command.MemberAddress(name, List.of())));
  }

  private static boolean hasStored(Machine machine, String member) {
    return Members.of(machine.disk().cib()).filter(all -> all.names().contains(member)).isPresent();
  }

  @Test
  void memberThatHasOnlyHeardOfNewListKeepsItsTermNumbers() {
    b.diskWorks(false);
    a.answer(add("a2"));
    cluster.run(1_000);
    b.kill();
    b.diskWorks(true);
    cluster.partition(List.of("b"), List.of("a", "c"));

    b.start();
    cluster.until(() -> "b".equals(b.state().leader()));

    assertEquals(1, b.state().term() % Members.RANK_LIMIT, "rank 2 belongs to c");
  }

  @Test
  void uncommittedChangeDoesNotAddVoterAfterRestart() {
    a.ask(add("d"));
    for (int ms = 0; ms < 1_000 && !hasStored(a, "d"); ms++) {
      cluster.run(1);
    }
    b.powerOff();
    c.powerOff();
    assertTrue(hasStored(a, "d"));
    assertFalse(hasStored(b, "d") || hasStored(c, "d"));
    cluster.run(100);
    a.powerOff();
    b.start();
    c.start();
    cluster.settle();
    a.start();
    cluster.settle();
    assertFalse(hasStored(a, "d"));

    cluster.machines.values().forEach(Machine::powerOff);
    a.start();
    cluster.run(1_000);
    b.start();
    cluster.settle();

    assertEquals("a", a.state().leader());
    assertTrue(a.state().quorate(), cluster::describe);
  }

  /** The first leader is lost before it has replicated anything, so the next one has no list. */
  @Test
  void initialListIsStoredBeforeAChangeThatWaitedForFencing() {
    ScriptedCluster two =
        new ScriptedCluster(
            Set.of(ScriptedCluster.QuorumOption.TWO_NODE), ScriptedCluster.cib(true), "a", "b");
    Machine survivor = two.machine("b");
    two.fencingMs = 10_000;
    two.virtual.network().delivery().losesAll(MemberMessage.Replicate.class);
    two.startAll();
    two.until(() -> two.machine("a").state().quorate());
    two.run(400);
    two.machine("a").powerOff();
    two.virtual.network().delivery().delivers(MemberMessage.Replicate.class);
    two.until(() -> !two.fenced.isEmpty());
    assertFalse(hasStored(survivor, "b"));

    survivor.ask(add("c"));
    for (int ms = 0; ms < 60_000 && !hasStored(survivor, "b"); ms++) {
      two.run(1);
    }

    assertTrue(hasStored(survivor, "b"));
    assertFalse(hasStored(survivor, "c"));
    two.until(() -> hasStored(survivor, "c"));
  }

  @Test
  void rejectedChangeStoresNoMember() {
    Command.MemberAddress extraLink = new Command.MemberAddress("d", List.of("10.0.0.4:7800"));

    Reply reply = a.answer(new Command.AddMembers(List.of(extraLink)));
    cluster.settle();

    assertTrue(reply.isRefused(Reply.Kind.INVALID), reply::toString);
    assertFalse(hasStored(a, "d"));
  }
}
