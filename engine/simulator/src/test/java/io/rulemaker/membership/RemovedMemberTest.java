package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.membership.ScriptedCluster.Machine;
import io.rulemaker.scheduler.model.Holder;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a removed member that returns and follows a member that has missed the removal. */
class RemovedMemberTest {
  @Test
  void isNeitherAwaitedNorFencedAfterItLearnsOfItsRemoval() {
    ScriptedCluster cluster = new ScriptedCluster(ScriptedCluster.cib(true), "a", "b", "c", "d");
    cluster.startAll();
    cluster.settle();
    Machine outdated = cluster.machine("a");
    Machine removed = cluster.machine("d");
    outdated.powerOff();
    cluster.settle();
    assertInstanceOf(Reply.Done.class, cluster.machine("b").answer(new Command.RemoveMember("d")));
    cluster.run(10_000);
    cluster.machines.values().forEach(Machine::powerOff);
    outdated.start();
    cluster.run(30_000);
    removed.start();
    cluster.run(30_000);
    assertEquals("a", removed.state().leader());
    cluster.fenced.clear();
    cluster.fencingWorks(false);

    cluster.setDiskLatency(200);
    cluster.machine("b").start();
    cluster.machine("c").start();
    cluster.run(60_000);

    assertTrue(removed.left.contains("no longer a member"), removed.left);
    assertEquals(1, cluster.nodesOf("db").size(), cluster::describe);
    assertEquals(List.of(), cluster.fenced);
    assertEquals(Set.of(), Holder.read(outdated.state().cib(), Holder.REPORTED));
  }

  @ParameterizedTest
  @CsvSource({"true, clean", "false, unclean"})
  void exitsCleanlyOnlyIfItsPreviousInstanceLeftNothingRunning(boolean rebooted, String exit) {
    ScriptedCluster cluster = ScriptedCluster.three(true);
    Machine removed = cluster.machine(cluster.nodesOf("db").iterator().next());
    Machine other = cluster.machine(removed.name.equals("a") ? "b" : "a");
    cluster.fencingWorks(false);
    cluster.setProperty("maintenance-mode", "true");
    if (rebooted) {
      removed.powerOff();
    } else {
      removed.kill();
    }
    cluster.run(20_000);
    assertInstanceOf(Reply.Done.class, other.answer(new Command.ConfirmDown(removed.name)));
    cluster.run(5_000);
    assertInstanceOf(Reply.Done.class, other.answer(new Command.RemoveMember(removed.name)));
    cluster.run(10_000);

    removed.start();
    cluster.run(10_000);

    assertEquals(!rebooted, removed.running().contains("db"));
    assertEquals(exit + ": this node is no longer a member", removed.left);
  }

  @Test
  void isNotTakenForAnExecutorByAMinorityThatKnowsOnlyTheNewMemberList() {
    ScriptedCluster cluster = new ScriptedCluster(ScriptedCluster.cib(true), "a", "b", "c", "d");
    cluster.startAll();
    cluster.settle();
    cluster.machine("a").powerOff();
    cluster.settle();
    assertInstanceOf(Reply.Done.class, cluster.machine("b").answer(new Command.RemoveMember("d")));
    cluster.run(10_000);
    cluster.machines.values().forEach(Machine::powerOff);
    cluster.machine("b").diskWorks(false);
    cluster.machine("a").start();
    cluster.machine("b").start();
    cluster.run(60_000);

    cluster.fenced.clear();
    cluster.fencingWorks(false);
    cluster.machine("b").diskWorks(true);
    cluster.machine("c").start();
    cluster.run(60_000);

    assertEquals(1, cluster.nodesOf("db").size(), cluster::describe);
    assertTrue(cluster.fenced.stream().noneMatch(each -> each.request().target().equals("d")));
  }
}
