package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.Event;
import io.rulemaker.simulator.AgentFault;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests unfencing with an agent whose {@code on} action must run on the target. */
class UnfencingTest {
  static final String DISK =
      """
      <primitive id="power" class="stonith" type="fence_scsi">
        <meta_attributes id="d"><nvpair id="p" name="provides" value="unfencing"/></meta_attributes>
      </primitive>
      """;

  private final ScriptedCluster cluster =
      new ScriptedCluster(
          ScriptedCluster.cib(true, "c").replaceFirst("<primitive id=\"power\"[^>]*>", DISK),
          "a",
          "b",
          "c");

  UnfencingTest() {
    cluster.startAll();
    cluster.settle();
  }

  private List<String> history(String target) {
    return cluster.machine("a").state().fencings().stream()
        .filter(fencing -> fencing.target().equals(target))
        .map(fencing -> fencing.action() + " " + fencing.outcome())
        .toList();
  }

  @Test
  void unfencesEveryNodeOnceAtStartup() {
    for (String node : List.of("a", "b", "c")) {
      assertEquals(List.of("on done"), history(node), node);
    }
    assertEquals(Set.of("c"), cluster.nodesOf("db"));
  }

  @Test
  void doesNotUnfenceNodeThatReconnectsWithoutRebooting() {
    cluster.virtual.fencer().disablePowerSwitching();
    cluster.partition(List.of("c"), List.of("a", "b"));
    cluster.until(() -> history("c").contains("reboot done"));
    cluster.heal();
    cluster.until(() -> cluster.machine("c").left != null || history("c").size() > 2);
    assertEquals(List.of("on done", "reboot done"), history("c"));
    assertEquals("unclean: " + MemberOutput.Leave.FENCED.reason(), cluster.machine("c").left);
  }

  @Test
  void rejectsUnfencingOfNodeThatIsDown() {
    cluster.machine("c").powerOff();
    cluster.until(() -> history("c").contains("reboot done"));
    Reply reply = cluster.machine("a").answer(new Command.FenceNow("c", "on"));
    String why = assertInstanceOf(Reply.Refused.class, reply).toString();
    assertTrue(why.contains("must run on 'c' itself"), why);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void resourceRunsElsewhereUntilItsPreferredNodeCanBeUnfenced(boolean rebooted) {
    cluster.virtual.fencer().disablePowerSwitching();
    cluster.virtual.actualState().requireStorage("db"::equals);
    if (rebooted) {
      cluster.machine("c").powerOff();
      cluster.run(20_000);
      cluster.virtual.fencer().setBroken("c", true);
      cluster.machine("c").start();
    } else {
      cluster.virtual.fencer().setBroken("c", true);
      cluster.virtual.actualState().revokeStorage("c");
    }
    cluster.run(30_000);
    String host = cluster.nodesOf("db").stream().findFirst().orElse("no node");
    assertTrue(Set.of("a", "b").contains(host), host);

    submit(new Event.AttributeChanged(host, "standby", "on"));
    assertEquals(Set.of(host.equals("a") ? "b" : "a"), cluster.nodesOf("db"));

    cluster.virtual.fencer().setBroken("c", false);
    submit(new Event.HistoryCleared(null, null, true));
    assertEquals(Set.of("c"), cluster.nodesOf("db"));
    assertEquals(List.of(), cluster.virtual.actualState().drainViolations());
  }

  /** A failed unfencing does not prove that the node has lost its storage. */
  @Test
  void resourceThatStartedAtBootIsFoundOnNodeThatCannotBeUnfenced() {
    cluster.machine("c").powerOff();
    cluster.run(20_000);
    cluster.virtual.fencer().setBroken("c", true);
    cluster.machine("c").start();
    cluster.virtual.actualState().move("db", cluster.nodesOf("db").iterator().next(), "c");
    cluster.run(60_000);

    assertEquals(1, cluster.nodesOf("db").size(), cluster::describe);
    assertFalse(cluster.nodesOf("db").contains("c"));
    assertEquals(List.of(), cluster.virtual.actualState().drainViolations());
  }

  /** An agent may need the storage for its probe, and even for its stop. */
  @ParameterizedTest
  @ValueSource(strings = {"monitor", "monitor stop"})
  void resourceRunsElsewhereIfItsAgentFailsOnNodeThatCannotBeUnfenced(String tasks) {
    cluster.machine("c").powerOff();
    cluster.run(20_000);
    cluster.virtual.fencer().setBroken("c", true);
    for (String task : tasks.split(" ")) {
      cluster.virtual.actualState().arm(new AgentFault("db", "c", task, 1, false, "", 1));
    }
    cluster.machine("c").start();
    cluster.run(60_000);

    assertEquals(1, cluster.nodesOf("db").size(), cluster::describe);
    assertEquals(List.of(), cluster.virtual.actualState().drainViolations());
  }

  private void submit(Event event) {
    cluster.machine("a").answer(new Command.SubmitEvent(event));
    cluster.run(30_000);
  }

  @Test
  void excludesUnfencingFromRepeatedFencingLimit() {
    cluster.machine("c").powerOff();
    cluster.until(() -> history("c").contains("reboot done"));
    cluster.machine("c").start();
    cluster.until(() -> cluster.nodesOf("db").equals(Set.of("c")));
    cluster.settle();
    assertEquals(List.of("on done", "reboot done", "on done"), history("c"));

    cluster.virtual.actualState().arm(new AgentFault("db", "c", "stop", 1, false, "", 1));
    cluster
        .machine("a")
        .answer(new Command.SubmitEvent(new Event.AttributeChanged("c", "standby", "on")));
    cluster.run(30_000);
    assertEquals(List.of("on done", "reboot done", "on done", "reboot done"), history("c"));
    assertFalse(cluster.nodesOf("db").contains("c"));
  }
}
