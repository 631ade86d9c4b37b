package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.membership.ScriptedCluster.Machine;
import io.rulemaker.scheduler.config.LossDetection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which nodes are fenced when the Kafka brokers are unavailable to all nodes, or to one. */
class BrokerOutageTest {
  private final ScriptedCluster cluster =
      new ScriptedCluster(ScriptedCluster.cib(true), "a", "b", "c");

  private void start() {
    cluster.virtual.network().useBrokers();
    cluster.addExecutor("x");
    cluster.startAll();
    cluster.settle();
    cluster.run(5_000);
  }

  private void interruptBrokers(long forMs, String late, long laterMs) {
    SortedMap<String, Long> durationsMs = new TreeMap<>();
    cluster.machines.keySet().forEach(name -> durationsMs.put(name, forMs));
    durationsMs.put(late, forMs + laterMs);
    cluster.virtual.network().interruptBrokers(durationsMs, false);
  }

  private List<String> fencedNodes() {
    return cluster.fenced.stream().map(action -> action.request().target()).toList();
  }

  @ParameterizedTest
  @CsvSource({"800, c", "800, x", "2000, a", "2000, x", "20000, c", "20000, x"})
  void doesNotFenceNodeThatReconnectsWithinGracePeriod(long outageMs, String late) {
    start();

    interruptBrokers(outageMs, late, 8_000);
    cluster.run(outageMs + 15_000);
    cluster.settle();

    assertEquals(List.of(), fencedNodes());
    assertEquals(1, cluster.nodesOf("db").size());
  }

  @ParameterizedTest
  @ValueSource(strings = {"c", "x"})
  void fencesNodeThatDoesNotReconnectOnce(String node) {
    start();

    interruptBrokers(5_000, node, 600_000);
    cluster.run(10_000);
    assertEquals(List.of(), fencedNodes());
    List<String> notes = cluster.machine("a").state().notes();
    assertTrue(notes.toString().contains("reconnect: " + node), notes::toString);

    cluster.run(20_000);
    assertEquals(List.of(node), fencedNodes());
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "c", "x"})
  void fencesNodeThatAloneLosesBrokersOnceAndWithoutDelay(String node) {
    start();

    cluster.virtual.network().isolate(node);

    cluster.run(4 * ScriptedCluster.LEASE_MS);
    assertEquals(List.of(node), fencedNodes());
    // The node reboots while it still cannot reach the brokers, and returns later.
    cluster.machine(node).start();
    cluster.run(30_000);
    cluster.heal();
    cluster.run(5_000);
    cluster.settle();
    assertEquals(List.of(node), fencedNodes());
    assertTrue(cluster.machine(node).up());
    assertEquals(1, cluster.nodesOf("db").size());
  }

  @Test
  void waitsForOtherNodesAfterStartingDuringOutage() {
    start();
    interruptBrokers(40_000, "c", 5_000);
    for (String name : List.of("a", "b")) {
      cluster.machine(name).kill();
      cluster.machine(name).start();
    }

    cluster.run(55_000);
    cluster.settle();

    assertEquals(List.of(), fencedNodes());
  }

  @Test
  void waitsForOtherNodesAfterStartingJustAfterOutage() {
    start();
    cluster.setProperty("dc-deadtime", "2s");
    interruptBrokers(20_000, "c", 8_000);
    List.of("a", "b").forEach(name -> cluster.machine(name).powerOff());
    cluster.run(21_000);
    List.of("a", "b").forEach(name -> cluster.machine(name).start());
    cluster.run(30_000);

    assertEquals(List.of(), fencedNodes());
  }

  @Test
  void onlyMemberDoesNotFenceExecutorDuringOutage() {
    ScriptedCluster alone = new ScriptedCluster(ScriptedCluster.cib(true), "a");
    alone.virtual.network().useBrokers();
    alone.addExecutor("x");
    alone.startAll();
    alone.settle();

    alone
        .virtual
        .network()
        .interruptBrokers(new TreeMap<>(Map.of("a", 9_000L, "x", 9_000L)), false);
    alone.run(15_000);
    alone.settle();

    assertEquals(List.of(), alone.fenced);
    assertEquals(1, alone.nodesOf("db").size());
  }

  private static String cib(String property, String value) {
    String pair = "<nvpair id='p' name='%s' value='%s'/>".formatted(property, value);
    return ScriptedCluster.cib(true, "a")
        .replace("</cluster_property_set>", pair + "</cluster_property_set>");
  }

  private static ScriptedCluster start(String cib, String... members) {
    ScriptedCluster started = new ScriptedCluster(cib, members);
    started.virtual.network().useBrokers();
    started.startAll();
    started.settle();
    started.run(15_000);
    return started;
  }

  /** The others may have a quorum, which takes over the resources after the grace period. */
  @Test
  void minorityStopsResourcesBeforeGracePeriodEnds() {
    ScriptedCluster three = start(ScriptedCluster.cib(false, "a"), "a", "b", "c");

    three.machine("b").stall(true);
    three.machine("c").stall(true);
    LossDetection timeout = new LossDetection(ScriptedCluster.LEASE_MS);
    three.run(timeout.responseTimeoutMs());
    assertEquals(Set.of("a"), three.nodesOf("db"));

    three.run(timeout.unresponsiveGraceMs());
    assertEquals(Set.of(), three.nodesOf("db"));
  }

  @Test
  void minorityThatIgnoresQuorumWaitsForReconnectingPeer() {
    ScriptedCluster two = start(cib("no-quorum-policy", "ignore"), "a", "b");

    two.virtual.network().interruptBrokers(new TreeMap<>(Map.of("a", 2_000L, "b", 10_000L)), false);
    two.run(20_000);

    assertEquals(List.of(), two.fenced);
    assertEquals(Set.of("a"), two.nodesOf("db"));
  }

  /** A refused start is retried when its transition ends, which must not bypass the pause. */
  @Test
  void refusedStartDoesNotFenceNodeWithinGracePeriod() {
    ScriptedCluster five = start(ScriptedCluster.cib(true, "e"), "a", "b", "c", "d", "e");
    Machine leader = five.machine("a");
    Element configuration = leader.state().cib().child("configuration").copy();
    five.setProperty("maintenance-mode", "true");
    five.machine("e").answer(new Command.SubmitEvent(new Event.ShutdownRequested("e")));
    five.until(() -> five.machine("e").left != null);
    five.settle();

    five.startMs = 4_000;
    configuration
        .child("resources")
        .add("primitive", "web")
        .set("class", "ocf")
        .set("provider", "heartbeat")
        .set("type", "Dummy");
    leader.answer(new Command.ChangeConfiguration(null, configuration, "a change", "the test"));
    five.run(500);
    five.machine("d").stall(true);
    five.run(7_000);

    assertEquals(Set.of("e"), five.nodesOf("db"));
    assertEquals(1, five.nodesOf("web").size());
    assertEquals(List.of(), five.fenced);
  }

  @ParameterizedTest
  @CsvSource({
    "no-quorum-policy, suicide, true",
    "stonith-watchdog-timeout, -1, true",
    "no-quorum-policy, freeze, false"
  })
  void statusWarnsIfOutageResetsNodes(String property, String value, boolean warns) {
    List<String> notes = start(cib(property, value), "a", "b", "c").machine("b").state().notes();

    assertEquals(warns, notes.toString().contains("A Kafka outage can reset"), notes::toString);
    assertEquals(warns, notes.toString().contains("cluster watchdog disable"), notes::toString);
  }
}
