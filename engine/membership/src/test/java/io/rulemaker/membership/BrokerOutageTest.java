package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which nodes are fenced when the Kafka brokers are unavailable to all nodes, or to one. */
class BrokerOutageTest {
  private final ScriptedCluster cluster =
      new ScriptedCluster(false, false, ScriptedCluster.cib(true), "a", "b", "c");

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
    assertTrue(
        notes.toString().contains("reconnect through the brokers: " + node), notes::toString);

    cluster.run(20_000);
    assertEquals(List.of(node), fencedNodes());
  }

  @ParameterizedTest
  @ValueSource(strings = {"c", "x"})
  void fencesNodeThatAloneLosesBrokersOnceAndWithoutDelay(String node) {
    start();

    cluster.virtual.network().isolate(node);

    cluster.run(4 * ScriptedCluster.LEASE_MS);
    assertEquals(List.of(node), fencedNodes());
    cluster.run(20_000);
    assertEquals(List.of(node), fencedNodes());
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
  void onlyMemberDoesNotFenceExecutorDuringOutage() {
    ScriptedCluster alone = new ScriptedCluster(false, false, ScriptedCluster.cib(true), "a");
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
}
