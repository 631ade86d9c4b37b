package io.rulemaker.membership;

import static io.rulemaker.membership.ScriptedCluster.QuorumOption.TWO_NODE;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.MemberDocument;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests graceful shutdowns of members and of the whole cluster. The first leader is a. */
class PlannedStopTest {
  private static final String WATCHDOGS = "property stonith-watchdog-timeout=-1 have-watchdog=true";
  private static final String WITNESS = WATCHDOGS + " witness=w";
  private static final String DEVICE = "primitive power stonith:fence_test";

  private ScriptedCluster cluster;

  @AfterEach
  void assertNeverActiveTwice() {
    assertEquals(List.of(), cluster.virtual.actualState().drainViolations());
  }

  @ParameterizedTest
  @CsvSource({"a, b, false", "b, a, false", "b, a, true"})
  void memberThatStoppedFirstContinuesWithWitness(String first, String last, boolean restarts) {
    create("a b", "a", WITNESS);
    shutDown(first, last);
    if (restarts) {
      start(last);
      shutDown(last);
    }
    start(first);
    assertRunsWithoutFencing(first);
    start(last);
    assertRunsWithoutFencing("a");
  }

  @ParameterizedTest
  @ValueSource(strings = {"change", "ticket", "restart"})
  void witnessRefusesMemberThatMissedMoreThanShutdowns(String missed) {
    create("a b", "a", WITNESS);
    shutDown("b");
    if (missed.equals("change")) {
      cluster.setProperty("batch-limit", "5");
    } else if (missed.equals("ticket")) {
      cluster
          .machine("a")
          .answer(new Command.SubmitEvent(new Event.TicketChanged("t", null, true)));
    }
    shutDown("a");
    if (missed.equals("restart")) {
      start("a");
      cluster.machine("a").kill();
    }
    start("b");
    assertFalse(cluster.machine("b").state().quorate());
  }

  @Test
  void witnessRefusesMemberThatDoesNotKnowWhatItsPeerLeftRunning() {
    create("a b", "a", WITNESS);
    cluster.setProperty("maintenance-mode", "true");
    shutDown("b", "a");
    start("b");
    assertFalse(cluster.machine("b").state().quorate());
  }

  @ParameterizedTest
  @CsvSource({"a, b", "b, a"})
  void stopWithoutQuorumIsRememberedByTheRemainingMember(String leaves, String stays) {
    create("a b c d", "c", DEVICE);
    shutDown("d", "c", leaves);
    start("c", "d");
    assertTrue(cluster.machine(stays).state().quorate());
    assertRunsWithoutFencing("c");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void memberThatHasRejoinedIsFencedDespiteAnOlderRecord(boolean committed) {
    create("a b c d", "b", DEVICE);
    if (!committed) {
      shutDown("d", "c");
    }
    shutDown("b");
    if (committed) {
      shutDown("d", "c");
    }
    cluster.partition(List.of("a"), List.of("b", "c", "d"));
    cluster.fencingWorks(false);
    start("b", "c", "d");
    cluster.machine("b").answer(new Command.ConfirmDown("a")); // It runs nothing.
    cluster.run(10_000);
    assertEquals(Set.of("b"), cluster.nodesOf("db"));
    List.of("b", "c", "d").forEach(node -> cluster.machine(node).kill());
    cluster.heal();
    start("c", "d");
    assertTrue(cluster.machine("a").state().quorate());
    assertEquals(Set.of("b"), cluster.nodesOf("db"));
    assertTrue(fenced().contains("b"));
  }

  /** The leader and the list of possibly active nodes stay the same, so nothing else commits. */
  @Test
  void returningMemberStartsNothingInTheVersionOfItsStop() {
    create("a b c d", "b", DEVICE);
    cluster.fencingWorks(false);
    List.of("c", "d").forEach(node -> cluster.machine(node).powerOff());
    cluster.run(5_000);
    shutDown("b");
    ConfigurationVersion stoppedIn = ConfigurationVersion.of(cluster.machine("a").disk());

    List.of("b", "c", "d").forEach(this::start);

    assertEquals(Set.of("b"), cluster.nodesOf("db"));
    assertNotEquals(stoppedIn, ConfigurationVersion.of(cluster.machine("c").disk()));
  }

  /** The target c shuts down without quorum, so the resource may still arrive after its stop. */
  @Test
  void migrationTargetIsFencedDespiteItsRecordedStop() {
    create("a b c d", "a", DEVICE + "\nrsc_defaults allow-migrate=true\nop_defaults timeout=120s");
    cluster.migrationMs = 60_000;
    Element configuration = cluster.machine("a").state().cib().child("configuration").copy();
    configuration.child("constraints").child("rsc_location").set("node", "c");
    cluster.machine("a").answer(new Command.ChangeConfiguration(null, configuration, "t", "test"));
    cluster.run(1_000);
    cluster.partition(List.of("a", "b"), List.of("c", "d"));
    cluster.run(10_000);
    shutDown("c");

    List.of("a", "b").forEach(node -> cluster.machine(node).powerOff());
    cluster.heal();
    start("a", "b");

    assertEquals(1, cluster.nodesOf("db").size(), cluster::describe);
    assertEquals(Set.of("c"), fenced());
  }

  @Test
  void memberThatLeavesResourceRunningWithoutQuorumIsFenced() {
    create("a b c d", "b", DEVICE);
    cluster.setProperty("maintenance-mode", "true");
    shutDown("d", "c", "b");
    start("c", "d");
    Element configuration = cluster.machine("a").state().cib().child("configuration").copy();
    configuration.child("crm_config").pair("cluster_property_set", "maintenance-mode").detach();
    cluster.machine("a").answer(new Command.ChangeConfiguration(null, configuration, "t", "test"));
    cluster.run(10_000);
    assertEquals(Set.of("b"), fenced());
  }

  @Test
  void stoppedMemberThatMayStartWithoutQuorumIsFenced() {
    create("a b", "a", DEVICE + "\nproperty no-quorum-policy=ignore witness=w");
    stopCluster("a");
    start("b");
    assertEquals(Set.of("a"), fenced());
  }

  @Test
  void disasterRecoveryDiscardsTheRecordedStops() {
    create("a b c", "c", DEVICE);
    shutDown("c");
    MemberDocument backup = cluster.machine("a").disk();
    start("c");
    cluster.machines.values().forEach(ScriptedCluster.Machine::kill);
    List.of("a", "b").forEach(node -> cluster.machine(node).disk(backup.restored()));
    start("a", "b");
    assertInstanceOf(Reply.Done.class, cluster.machine("a").answer(new Command.Recover(List.of())));
    cluster.run(60_000);
    assertEquals(Set.of("c"), fenced());
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b"})
  void refusesLeaveWhileWitnessIsDown(String node) {
    create("a b", "a", WITNESS);
    cluster.virtual.witness().stop();
    cluster.run(5_000);
    assertTrue(leave(node).isRefused(Reply.Kind.NO_QUORUM));
    cluster.virtual.witness().start();
    cluster.run(21 * 60_000); // Longer than shutdown-escalation.
    assertTrue(cluster.machine(node).up());
    assertInstanceOf(Reply.Done.class, leave(node));
    cluster.run(10_000);
    String other = node.equals("a") ? "b" : "a";
    assertRunsWithoutFencing(other);
    assertInstanceOf(Reply.Done.class, leave(other));
  }

  @Test
  void acceptsOnlyOneOfTwoConcurrentLeaves() {
    create("a b c", "a", WATCHDOGS);
    cluster.machine("b").ask(new Command.Leave("b"));
    cluster.machine("c").ask(new Command.Leave("c"));
    cluster.run(60_000);
    assertNotEquals(cluster.machine("b").up(), cluster.machine("c").up());
    assertRunsWithoutFencing("a");
  }

  @Test
  void acceptedLeaveEscalates() {
    create("a b c", "b", DEVICE + "\nproperty shutdown-escalation=10s");
    cluster.stopMs = 100_000;
    leave("b");
    cluster.run(15_000);
    assertTrue(cluster.machine("b").left.startsWith("unclean"));
  }

  @ParameterizedTest
  @CsvSource({"a, b, c", "b, a, c", "c, a, b"})
  void anyQuorumResumesAfterSlowClusterStop(String home, String one, String other) {
    create("a b c", home, WATCHDOGS);
    cluster.stopMs = 60_000;
    stopCluster("b");
    assertEquals(Set.of(), cluster.nodesOf("db"));
    start(one, other);
    assertRunsWithoutFencing(one);
  }

  @Test
  void clusterStopsWhileWitnessIsDown() {
    create("a b", "a", WITNESS);
    cluster.virtual.witness().stop();
    cluster.run(5_000);
    cluster.stopMs = 60_000;
    stopCluster("b");
    cluster.virtual.witness().start();
    start("b");
    assertRunsWithoutFencing("b");
  }

  @Test
  void clusterStopIncludesExecutorsAndSurvivesNewElection() {
    create("a b c", "x", DEVICE + "\nnode x:remote");
    cluster.addExecutor("x");
    start("x");
    assertEquals(Set.of("x"), cluster.nodesOf("db"));
    cluster.stopMs = 30_000;
    cluster.after(5_000, () -> cluster.machine("a").step(new MemberInput.Outranked("the test")));
    stopCluster("a");
    assertEquals(Set.of(), cluster.nodesOf("db"));
  }

  @Test
  void clusterStopResetsNoMemberWithUnmanagedResource() {
    create("a b c", "c", WATCHDOGS);
    cluster
        .machine("a")
        .answer(
            new Command.SubmitEvent(new Event.AttributeChanged("c", "maintenance", "true", false)));
    stopCluster("a");
    start("a", "b");
    assertEquals(Set.of("c"), cluster.nodesOf("db"));
  }

  private Reply leave(String node) {
    return cluster.machine(node).answer(new Command.Leave(node));
  }

  /** Stops the cluster, and asserts that nothing is started and no host is reset. */
  private void stopCluster(String client) {
    cluster.performed.clear();
    assertInstanceOf(Reply.Done.class, cluster.machine(client).answer(new Command.StopCluster()));
    cluster.run(120_000);
    for (ScriptedCluster.Machine machine : cluster.machines.values()) {
      assertTrue(
          String.valueOf(machine.left).startsWith("clean"), machine.name + " " + machine.left);
      assertTrue(cluster.virtual.machine(machine.name).isOn(), machine.name + " was reset");
    }
    assertTrue(cluster.performed.stream().noneMatch(each -> each.request().type().isActivating()));
    assertEquals(Set.of(), fenced());
  }

  private void assertRunsWithoutFencing(String node) {
    assertEquals(Set.of(node), cluster.nodesOf("db"), cluster::describe);
    assertEquals(Set.of(), fenced());
  }

  private Set<String> fenced() {
    return cluster.fenced.stream().map(each -> each.request().target()).collect(Collectors.toSet());
  }

  private void shutDown(String... nodes) {
    for (String node : nodes) {
      cluster.machine(node).ask(new Command.SubmitEvent(new Event.ShutdownRequested(node)));
      cluster.until(() -> cluster.machine(node).left != null);
      cluster.run(5_000);
    }
  }

  private void start(String... nodes) {
    List.of(nodes).forEach(node -> cluster.machine(node).start());
    cluster.run(60_000);
  }

  private void create(String members, String home, String statements) {
    String[] names = members.split(" ");
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < names.length; i++) {
      text.append("node %d: %s%n".formatted(i + 1, names[i]));
    }
    text.append(statements)
        .append("\nprimitive db Dummy op stop timeout=120s\nlocation home db 100: " + home);
    Element cib =
        assertDoesNotThrow(
            () -> ClusterReader.parse(text.toString(), "the test", ClusterReader.Status.NONE));
    cib.getOrCreateChild("status");
    cluster =
        new ScriptedCluster(
            names.length == 2 ? Set.of(TWO_NODE) : Set.of(), CibWriter.write(cib), names);
    start(names);
  }
}
