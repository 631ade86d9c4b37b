package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.membership.ScriptedCluster.Machine;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests fencing of a connected executor at an operator's request. */
class FencedExecutorTest {
  private static ScriptedCluster cluster;
  private static Machine host;
  private static Machine other;

  private static void begin() {
    cluster = ExecutorNodeTest.cluster(true);
    host = cluster.machine(cluster.nodesOf("db").iterator().next());
    other = cluster.machine(host.name.equals("x") ? "y" : "x");
  }

  private static List<String> fencings() {
    return cluster.fenced.stream()
        .map(action -> action.request().action() + " " + action.request().target())
        .toList();
  }

  private static void assertRunsElsewhere() {
    cluster.until(() -> cluster.nodesOf("db").equals(Set.of(other.name)));
    cluster.settle();
    assertEquals(Set.of(other.name), cluster.nodesOf("db"), cluster.describe());
  }

  /** The fencing confirmation arrives before any member detects the loss of the executor. */
  @Test
  void fencesOnceWhenConfirmationPrecedesLossDetection() {
    begin();
    assertInstanceOf(
        Reply.Done.class, cluster.machine("b").answer(new Command.FenceNow(host.name, "off")));
    assertRunsElsewhere();
    assertEquals(List.of("off " + host.name), fencings());
  }

  /** The executor is lost while the fencing is still in progress. */
  @Test
  void fencesOnceWhenLossDetectionPrecedesConfirmation() {
    begin();
    cluster.virtual.fencer().setConfirmDelay(500);
    assertInstanceOf(
        Reply.Done.class, cluster.machine("b").answer(new Command.FenceNow(host.name, "off")));
    assertRunsElsewhere();
    assertEquals(List.of("off " + host.name), fencings());
  }

  /** An operator confirms that an executor is down before the fence device does. */
  @Test
  void acceptsManualConfirmationOnlyOnceExecutorIsDisconnected() {
    begin();
    Command confirmation = new Command.ConfirmDown(host.name);
    Reply.Refused refused =
        assertInstanceOf(Reply.Refused.class, cluster.machine("b").answer(confirmation));
    assertEquals(
        "'" + host.name + "' is connected, so it is not down; stop it first", refused.text());
    assertEquals(Set.of(host.name), cluster.nodesOf("db"));
    cluster.virtual.fencer().setConfirmDelay(4_000);
    host.powerOff();
    cluster.until(() -> !cluster.fenced.isEmpty());
    assertInstanceOf(Reply.Done.class, cluster.machine("b").answer(confirmation));
    assertRunsElsewhere();
    cluster.run(5_000);
    assertEquals(List.of("reboot " + host.name), fencings(), "no further fencing follows");
  }

  /** Fencing one instance of an executor proves nothing about its next instance. */
  @Test
  void fencesExecutorAgainAfterItRejoinsAndFails() {
    begin();
    cluster.machine("b").answer(new Command.FenceNow(host.name, "off"));
    assertRunsElsewhere();
    host.start();
    cluster.settle();
    other.powerOff();
    cluster.until(() -> cluster.nodesOf("db").equals(Set.of(host.name)));
    other.start();
    cluster.settle();
    cluster.fencingWorks(false);
    cluster.fenced.clear();
    host.kill();
    cluster.run(10_000);
    assertTrue(fencings().contains("reboot " + host.name), fencings().toString());
    assertEquals(Set.of(host.name), cluster.nodesOf("db"), "db is still running there");
  }

  /** Reboots the executor so quickly that it is back before the fence device reports success. */
  private static long rebootUnnoticed() {
    begin();
    other.powerOff();
    cluster.settle();
    cluster.fenced.clear();
    cluster.virtual.fencer().setConfirmDelay(5_000);
    long request = cluster.machine("b").ask(new Command.FenceNow(host.name, "reboot"));
    while (host.up()) {
      cluster.run(1);
    }
    host.start();
    cluster.run(2_000);
    assertNull(cluster.machine("b").reply(request));
    assertEquals(List.of("reboot " + host.name), fencings());
    return request;
  }

  @Test
  void doesNotTreatRestartedExecutorAsFenced() {
    long request = rebootUnnoticed();
    cluster.until(() -> cluster.machine("b").reply(request) != null);
    cluster.settle();
    assertEquals(Set.of(host.name), cluster.nodesOf("db"), cluster.describe());
    assertEquals(List.of("reboot " + host.name), fencings());
    cluster.fencingWorks(false);
    other.start();
    cluster.settle();
    host.kill();
    cluster.run(10_000);
    assertEquals(Set.of(host.name), cluster.nodesOf("db"), "db is still running there");
    assertTrue(fencings().size() > 1);
  }

  /** The restarted instance is not admitted while the fencing is pending, so it can run nothing. */
  @Test
  void lossOfInstanceThatWasKeptOutNeedsNoFencing() {
    begin();
    cluster.virtual.fencer().setConfirmDelay(5_000);
    host.kill();
    cluster.until(() -> host.running().isEmpty());
    host.start();
    cluster.run(1_000);
    assertEquals(Set.of(), host.running());
    host.kill();
    assertRunsElsewhere();
    assertEquals(List.of("reboot " + host.name), fencings());
  }
}
