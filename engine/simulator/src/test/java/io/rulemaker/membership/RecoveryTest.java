package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.simulator.CibQueries;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests members restored from backups. See also the scenarios in {@code recovery/}. */
class RecoveryTest {
  private final ScriptedCluster cluster = ScriptedCluster.three(true);

  private void restore(String node, MemberDocument backup) {
    cluster.machine(node).powerOff();
    cluster.machine(node).disk(backup.restored());
    cluster.machine(node).start();
  }

  private String refusalOfRecovery(String node) {
    return assertInstanceOf(
            Reply.Refused.class, cluster.machine(node).answer(new Command.Recover(List.of())))
        .text();
  }

  @Test
  void rejectsDisasterRecoveryInQuorateCluster() {
    long term = cluster.machine("a").state().term();
    for (String node : List.of("a", "b")) {
      assertTrue(refusalOfRecovery(node).contains("has quorum"));
    }
    cluster.settle();
    assertEquals(term, cluster.machine("a").state().term());
  }

  @Test
  void startsDisasterRecoveryFromNewestBackup() {
    MemberDocument older = cluster.machine("a").disk();
    cluster.machine("c").powerOff();
    cluster.settle();
    MemberDocument newer = cluster.machine("a").disk();
    restore("a", older);
    restore("b", newer);
    cluster.run(30_000);
    assertTrue(refusalOfRecovery("a").contains("run the command on b"));
    assertEquals(
        List.of("a", "b"),
        cluster.machine("a").state().voting().recovering().stream().sorted().toList());

    assertInstanceOf(Reply.Done.class, cluster.machine("b").answer(new Command.Recover(List.of())));
    cluster.settle();
    assertTrue(cluster.machine("a").state().quorate());
  }

  @Test
  void recoversFromNewestConfigurationAlthoughTheLeaderFailedToStoreIt() {
    cluster.machine("c").powerOff();
    cluster.settle();
    cluster.setProperty("batch-limit", "17");
    cluster.settle();
    MemberDocument newest = cluster.machine("a").disk();
    restore("a", newest);
    restore("b", newest);
    long promised = cluster.machine("c").disk().promised();
    cluster.setDiskLatency(100);
    cluster.machine("c").start();
    cluster.until(() -> cluster.machine("c").disk().promised() > promised);
    cluster.machine("c").diskWorks(false);
    cluster.run(3_000);
    cluster.machine("c").diskWorks(true);

    assertInstanceOf(Reply.Done.class, cluster.machine("c").answer(new Command.Recover(List.of())));
    cluster.settle();

    assertEquals("17", CibQueries.property(cluster.machine("a").disk().cib(), "batch-limit"));
  }

  @Test
  void clusterThatFormsFromEmptyDisksHasStickiness() {
    List<String> nodes = List.of("a", "b", "c");
    for (String node : nodes) {
      cluster.machine(node).powerOff();
      cluster.machine(node).disk(null);
    }
    nodes.forEach(node -> cluster.machine(node).start());
    cluster.run(30_000);

    assertTrue(cluster.machine("a").state().quorate());
    Element defaults =
        cluster.machine("a").disk().cib().child("configuration").child("rsc_defaults");
    assertEquals("1", defaults.pair("meta_attributes", "resource-stickiness").get("value"));
  }

  @Test
  void staysInRecoveryAfterRestart() {
    cluster.machine("a").powerOff();
    restore("b", cluster.machine("b").disk());
    cluster.run(30_000); // During this time, b follows c and persists its vote and the CIB.
    cluster.machine("b").kill();
    cluster.machine("b").start();
    cluster.run(30_000);
    assertEquals("c", cluster.machine("b").state().leader());
    assertFalse(cluster.machine("c").state().quorate());
  }

  @Test
  void shutsDownRecoveringMemberWithoutLeader() {
    cluster.machine("b").powerOff();
    cluster.machine("c").powerOff();
    restore("a", cluster.machine("a").disk());
    cluster.run(30_000);
    cluster.machine("a").ask(new Command.SubmitEvent(new Event.ShutdownRequested("a")));
    cluster.run(1_000);
    assertFalse(cluster.machine("a").up());
  }
}
