package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.Voters;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.scheduler.config.DiskHealth;
import io.rulemaker.simulator.SimulatedDisk;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the detection of members that cannot store a vote, and who may leave beside them. The first
 * leader is a.
 */
class UnwritableMemberTest {
  private static final String WATCHDOGS = "stonith-watchdog-timeout=-1";
  private static final long DETECTION_MS = 13_000;

  private ScriptedCluster cluster;

  @ParameterizedTest
  @CsvSource({
    "2000, true, true",
    "5000, true, true",
    "1300, true, false",
    "4800, false, false",
    "8000, false, true",
    "600000, false, true"
  })
  void writeLimitDependsOnWatchdogFencing(long writeMs, boolean watchdogs, boolean unwritable) {
    create("a b c", watchdogs ? WATCHDOGS : "");
    disk("b").setExtraLatency(writeMs);
    cluster.run(DETECTION_MS);
    assertEquals(unwritable ? Set.of("b") : Set.of(), reportedTo("a"));
  }

  @ParameterizedTest
  @CsvSource({"6900, 6000", "2000, 10000"})
  void ignoresRepeatedSpikes(long writeMs, long spikeMs) {
    create("a b c", WATCHDOGS);
    for (long ms = 0; ms < 90_000; ms += 100) {
      disk("b").setExtraLatency(ms % 30_000 < spikeMs ? writeMs : 0);
      cluster.run(100);
      assertEquals(Set.of(), reportedTo("a"));
    }
  }

  @Test
  void newLeaderKnowsOfSlowDiskUntilItRecovers() {
    create("a b c d e", WATCHDOGS);
    disk("d").setExtraLatency(2_000);
    cluster.run(DETECTION_MS);
    assertLeaves("a", "e");
    assertEquals(Set.of("d"), reportedTo("b"));
    disk("d").setExtraLatency(0);
    cluster.run(DETECTION_MS);
    assertEquals(Set.of(), reportedTo("b"));
  }

  @ParameterizedTest
  @CsvSource({
    "a b c, '', b, a, c",
    "a b c, '', c, b, c",
    "a b, '', b, a, b",
    "a b, witness=w, b, a, b",
    "a b c d e, '', b c, a, e"
  })
  void refusesLeaveUntilDiskIsFixed(
      String members, String properties, String failing, String leaver, String home) {
    create(members, properties);
    setFailing(failing, true);
    assertRefused(leaver, new Command.Leave(leaver), failing);
    assertEquals(Set.of(home), cluster.nodesOf("db"));
    setFailing(failing, false);
    assertLeaves(leaver, home);
  }

  @ParameterizedTest
  @CsvSource({
    "a b c, '', b, b, c",
    "a b c, '', a, a, c",
    "a b c, '', c, c, a",
    "a b, '', b, b, a",
    "a b, witness=w, b, b, a",
    "a b, '', a, a, b",
    "a b c d e, '', b, a, e"
  })
  void acceptsLeaveThatKeepsWritableQuorum(
      String members, String properties, String failing, String leaver, String host) {
    create(members, properties);
    setFailing(failing, true);
    assertLeaves(leaver, host);
  }

  @ParameterizedTest
  @ValueSource(strings = {"stonith-enabled=true", "stonith-enabled=false", WATCHDOGS})
  void followsNextLeaderWithoutVoteAndCanBeEvacuated(String properties) {
    create("a b c d e", properties);
    setFailing("e", true);
    assertLeaves("a", "e");

    cluster
        .machine("b")
        .answer(new Command.SubmitEvent(new Event.AttributeChanged("e", "standby", "on")));
    cluster.run(10_000);

    assertFalse(cluster.machine("e").running().contains("db"));
    assertEquals(1, cluster.nodesOf("db").size());
    assertEquals(List.of(), cluster.fenced);
  }

  /** The vote waits for the write that records the leader's shutdown. */
  @ParameterizedTest
  @ValueSource(longs = {4_500, 4_850, 5_000, 6_500})
  void slowMemberSurvivesTheLeadersShutdownUnlessItWasReported(long writeMs) {
    create("a b c d e", "");
    disk("e").setExtraLatency(writeMs);
    cluster.run(60_000);
    boolean reported = reportedTo("a").contains("e");

    cluster.machine("a").answer(new Command.Leave("a"));
    cluster.run(60_000);

    assertTrue(reported || cluster.fenced.isEmpty(), cluster.fenced::toString);
  }

  /** No quorum can store a change, so this is the remedy that the warning prints. */
  @ParameterizedTest
  @CsvSource({"stonith-enabled=true, true", "stonith-enabled=true, false", WATCHDOGS + ", false"})
  void temporaryStandbyEvacuatesMemberWhileAnotherIsDown(String properties, boolean hangs) {
    create("a b c", properties);
    assertLeaves("b", "c");
    disk("c").setExtraLatency(hangs ? 3_600_000 : 0);
    disk("c").setFailing(!hangs);
    cluster.run(DETECTION_MS);

    Event standby = new Event.AttributeChanged("c", "standby", "on");
    cluster.machine("a").answer(new Command.SubmitEvent(standby));
    cluster.run(5_000);

    assertEquals(Set.of("a"), cluster.nodesOf("db"));
    assertEquals(List.of(), cluster.fenced);
  }

  @Test
  void unstoredVoteCountsOnlyAfterTheRepair() {
    create("a b c d e", "");
    setFailing("e", true);
    assertLeaves("a", "e");

    cluster.machine("d").powerOff();
    cluster.run(30_000);
    assertFalse(cluster.machine("b").state().quorate());

    setFailing("e", false);
    assertTrue(cluster.machine("b").state().quorate());
  }

  @Test
  void memberWithFullDiskStillVotes() {
    create("a b c", "");
    disk("b").setFull(true);
    cluster.run(DETECTION_MS);
    assertEquals(Set.of("b"), reportedTo("a"));
    assertLeaves("a", "c");
  }

  @ParameterizedTest
  @CsvSource({"a b c, b", "a b c d e, b d"})
  void removesOnlyTheUnwritableMember(String members, String failing) {
    create(members, "");
    setFailing(failing, true);
    assertRefused("c", new Command.RemoveMember("c"), failing);
    assertInstanceOf(Reply.Done.class, cluster.machine("a").answer(new Command.RemoveMember("b")));
    cluster.run(60_000);
    assertFalse(cluster.machine("a").state().members().contains("b"));
  }

  /** The survival verdict counts the voters that a member reports. */
  @Test
  void leaderReportsVotersThatChangedInItsTerm() {
    create("a b c d", "witness=w");
    Set<String> members = cluster.machines.keySet();
    assertTrue(Voters.of(cluster.machine("a").state().cib(), members).includesWitness());
    cluster.machine("a").answer(new Command.RemoveMember("b"));
    cluster.run(60_000);
    assertEquals(
        Set.of("a", "c", "d"), Voters.of(cluster.machine("a").state().cib(), members).members());
  }

  @Test
  void oneOfThreeDisksCommitsNothing() {
    create("a b c", "");
    List.of("b", "c").forEach(node -> disk(node).setFailing(true));
    Element configuration = cluster.machine("a").disk().cib().child("configuration").copy();
    configuration.getOrCreateChild("constraints").removeChildren(any -> true);

    long request =
        cluster
            .machine("a")
            .ask(new Command.ChangeConfiguration(null, configuration, "a change", "test"));
    cluster.run(3 * DETECTION_MS);

    assertFalse(cluster.machine("a").reply(request) instanceof Reply.Done);
  }

  private void assertRefused(String node, Command command, String failing) {
    String text =
        assertInstanceOf(Reply.Refused.class, cluster.machine(node).answer(command)).text();
    assertTrue(text.endsWith("fix the disk of " + failing.replace(" ", ", ") + " first"), text);
    cluster.run(30_000);
    assertTrue(cluster.machine(node).up());
  }

  private void assertLeaves(String node, String host) {
    assertInstanceOf(Reply.Done.class, cluster.machine(node).answer(new Command.Leave(node)));
    cluster.run(60_000);
    assertTrue(String.valueOf(cluster.machine(node).left).startsWith("clean"), cluster::describe);
    assertEquals(Set.of(host), cluster.nodesOf("db"), cluster::describe);
  }

  private Set<String> reportedTo(String node) {
    return NodeState.privateValues(cluster.machine(node).state().cib(), DiskHealth.ATTRIBUTE)
        .keySet();
  }

  /** Its status is newer than the leader's, but no election can include it. */
  @Test
  void followsRebootedQuorumWithoutEndlessElections() {
    create("a b c d e", "");
    cluster.machine("a").answer(new Command.RemoveMember("e"));
    cluster.run(30_000);
    setFailing("d", true);
    List<String> rebooted = List.of("a", "b", "c");
    rebooted.forEach(node -> cluster.machine(node).powerOff());
    rebooted.forEach(node -> cluster.machine(node).start());
    cluster.run(40_000);
    long term = cluster.machine("a").state().term();

    cluster.run(5_000);

    assertEquals(term, cluster.machine("a").state().term());
    assertEquals(Set.of("a", "b", "c", "d"), Set.copyOf(cluster.machine("a").state().members()));
    assertEquals(Set.of("a"), cluster.nodesOf("db"));
  }

  @Test
  void slowMembersJoinALeaderThatHasQuorumAloneWithoutEndlessElections() {
    var votes =
        new QuorumCounter.Settings(
            Map.of("a", 3, "b", 1, "c", 1), false, false, false, null, 0, false);
    cluster = new ScriptedCluster(votes, ScriptedCluster.cib(false));
    cluster.startAll();
    cluster.settle();
    cluster.partition(List.of("a"), List.of("b", "c"));
    cluster.run(20_000);
    cluster.setDiskLatency(400);
    cluster.heal();
    cluster.run(40_000);
    long term = cluster.machine("a").state().term();

    cluster.run(5_000);

    assertEquals(term, cluster.machine("a").state().term());
    assertEquals("a", cluster.machine("c").state().leader());
  }

  private SimulatedDisk disk(String node) {
    return cluster.virtual.machine(node).disk();
  }

  private void setFailing(String nodes, boolean failing) {
    List.of(nodes.split(" ")).forEach(node -> disk(node).setFailing(failing));
    cluster.run(DETECTION_MS);
  }

  /** Starts a cluster that runs db on its last member. */
  private void create(String members, String properties) {
    String[] names = members.split(" ");
    String text =
        """
        primitive power stonith:fence_test
        primitive db Dummy
        location home db 100: %s
        location fallback db 50: a
        property loss-detection=7s %s
        """
            .formatted(names[names.length - 1], properties);
    Element cib =
        assertDoesNotThrow(() -> ClusterReader.parse(text, "the test", ClusterReader.Status.NONE));
    cib.getOrCreateChild("status");
    cluster =
        new ScriptedCluster(
            names.length == 2 ? Set.of(ScriptedCluster.QuorumOption.TWO_NODE) : Set.of(),
            CibWriter.write(cib),
            names);
    cluster.machines.values().forEach(ScriptedCluster.Machine::start);
    cluster.run(60_000);
  }
}
