package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.Event;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests a lost node that still runs db, and rejoins while the leader computes a decision. */
class RejoinDuringDecisionTest {
  private static final List<String> MEMBERS = List.of("a", "b", "c");
  private static final long DECISION_MS = 8_000;

  private ScriptedCluster cluster;

  @Test
  void discardsDecisionFromBeforeMemberRejoined() {
    startWithDbOn("c", false);

    cluster.virtual.setDecisionDuration(DECISION_MS);
    awaitDecisionAfter(cluster.machine("c")::kill);
    cluster.machine("c").start();

    assertRunsOnlyOn("c");
  }

  @Test
  void discardsDecisionFromBeforeExecutorRejoined() {
    startWithDbOn("x", false);

    cluster.virtual.setDecisionDuration(DECISION_MS);
    awaitDecisionAfter(() -> cluster.partition(List.of("x"), MEMBERS));
    cluster.heal();

    assertRunsOnlyOn("x");
  }

  @Test
  void fencesExecutorThatRejoinsAndIsLostAgainDuringOneDecision() {
    startWithDbOn("x", true);
    cluster.fencingWorks(false);
    cluster.partition(List.of("x"), MEMBERS);
    cluster.until(() -> !cluster.fenced.isEmpty());
    cluster.run(4_000); // The leader gives up on fencing.

    cluster.virtual.setDecisionDuration(DECISION_MS);
    Command change = new Command.SubmitEvent(new Event.AttributeChanged("a", "master-k", "1"));
    awaitDecisionAfter(() -> cluster.machine("a").ask(change));
    cluster.heal();
    cluster.run(DECISION_MS / 2); // The executor registers again.
    cluster.machine("x").kill();
    cluster.virtual.setDecisionDuration(0);
    cluster.fenced.clear();
    cluster.fencingWorks(true);
    assertEquals(Set.of("x"), cluster.nodesOf("db"));
    cluster.until(() -> !Set.of("x").containsAll(cluster.nodesOf("db")));

    assertFalse(cluster.nodesOf("db").contains("x"), cluster.describe());
    assertTrue(cluster.fenced.stream().anyMatch(action -> action.request().target().equals("x")));
  }

  private void startWithDbOn(String node, boolean fencing) {
    String location = "<rsc_location id='l' rsc='db' score='100' node='" + node + "'/>";
    String cib =
        ScriptedCluster.cib(fencing)
            .replace("<constraints/>", "<constraints>" + location + "</constraints>");
    cluster = new ScriptedCluster(cib, "a", "b", "c");
    if (!MEMBERS.contains(node)) {
      cluster.addExecutor(node);
    }
    cluster.startAll();
    cluster.until(() -> cluster.nodesOf("db").equals(Set.of(node)));
    cluster.settle();
  }

  /** Waits until the leader has begun the decision that an event causes. */
  private void awaitDecisionAfter(Runnable cause) {
    cluster.decidedWith.clear();
    cause.run();
    cluster.until(() -> !cluster.decidedWith.isEmpty());
  }

  private void assertRunsOnlyOn(String node) {
    cluster.virtual.setDecisionDuration(0); // Only the current decision is slow.
    cluster.run(DECISION_MS);
    cluster.settle();
    assertEquals(List.of(), cluster.virtual.actualState().drainViolations());
    assertEquals(Set.of(node), cluster.nodesOf("db"), cluster.describe());
  }

  @Test
  void followerWithOutdatedStatusDoesNotReportConvergence() {
    startWithDbOn("a", false);
    cluster.virtual.setDecisionDuration(DECISION_MS);

    awaitDecisionAfter(() -> cluster.machine("c").pause(true));
    cluster.machine("c").pause(false);
    cluster.run(DECISION_MS / 2);

    assertEquals("a", cluster.machine("c").state().leader());
    assertFalse(cluster.machine("c").state().settled());
  }
}
