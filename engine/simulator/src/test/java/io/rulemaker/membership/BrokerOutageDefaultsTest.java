package io.rulemaker.membership;

import static io.rulemaker.membership.CrmshClusters.changes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.controller.Event;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what happens to the resources when the Kafka brokers fail. */
class BrokerOutageDefaultsTest {
  private static final long OUTAGE_MS = 300_000;

  private static final String SERVICES =
      """
      primitive power stonith:fence_test
      primitive db ocf:heartbeat:Dummy op monitor interval=10s
      primitive edge ocf:heartbeat:Dummy op monitor interval=10s
      location db-on-b db 100: b
      location edge-on-x edge 100: x
      """;

  private static ScriptedCluster start(String configuration) throws CibException {
    ScriptedCluster cluster = CrmshClusters.of(configuration);
    cluster.virtual.network().useBrokers();
    cluster.startAll();
    cluster.settle();
    cluster.run(30_000);
    assertEquals(Set.of("b"), cluster.nodesOf("db"));
    assertEquals(Set.of("x"), cluster.nodesOf("edge"));
    cluster.performed.clear();
    cluster.fenced.clear();
    return cluster;
  }

  private static void interruptBrokers(ScriptedCluster cluster, long durationMs) {
    SortedMap<String, Long> durationsMs = new TreeMap<>();
    cluster.machines.keySet().forEach(name -> durationsMs.put(name, durationMs));
    durationsMs.put("b", durationMs - durationMs / 100); // It is alone at first.
    cluster.virtual.network().interruptBrokers(durationsMs, false);
  }

  private static void survive(ScriptedCluster cluster, long outageMs) {
    interruptBrokers(cluster, outageMs);
    cluster.run(outageMs + 60_000);
    cluster.settle();
  }

  @Test
  void outageChangesNothing() throws CibException {
    ScriptedCluster cluster = start(SERVICES);

    survive(cluster, OUTAGE_MS);

    assertEquals(List.of(), changes(cluster));
    assertEquals(List.of(), cluster.fenced);
  }

  @Test
  void memberRestartsFailedResourceInPlace() throws CibException {
    ScriptedCluster cluster = start(SERVICES);
    interruptBrokers(cluster, OUTAGE_MS);
    cluster.run(60_000);

    cluster.virtual.actualState().injectServiceFailure("db", "b", ExitCode.NOT_RUNNING);
    cluster.run(20_000);

    assertEquals(List.of("stop db b", "start db b"), changes(cluster));
  }

  /** The low-level tools retry for ten seconds, and the default timeout of a monitor is twenty. */
  @Test
  void agentsCanSetAttributesAsSoonAsTheMemberIsIsolated() throws CibException {
    ScriptedCluster cluster = start(SERVICES + "property loss-detection=7s\n");
    interruptBrokers(cluster, OUTAGE_MS);
    cluster.run(10_000);

    Event score = new Event.AttributeChanged("b", "master-db", "10");
    Reply reply = cluster.machine("b").answer(new Command.SubmitEvent(score));

    assertInstanceOf(Reply.Done.class, reply);
  }

  @ParameterizedTest
  @ValueSource(strings = {"b", "x"})
  void nodeThatAloneLosesTheBrokersKeepsItsResourceUntilItIsFenced(String node)
      throws CibException {
    ScriptedCluster cluster = start(SERVICES);
    String resource = node.equals("b") ? "db" : "edge";
    cluster.fencingWorks(false);

    cluster.virtual.network().isolate(node);
    cluster.run(OUTAGE_MS);
    assertEquals(List.of(), changes(cluster));

    cluster.fencingWorks(true);
    cluster.until(() -> !changes(cluster).isEmpty());
    cluster.run(1_000);
    assertEquals(Set.of(), cluster.machine(node).running());
    assertEquals(1, cluster.nodesOf(resource).size());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "property no-quorum-policy=stop",
        "property stonith-enabled=false",
        "primitive keys stonith:fence_test meta provides=unfencing",
        "rsc_defaults requires=quorum"
      })
  void stopsWhatNoDeviceProtectsOrTheUserWantsStopped(String setting) throws CibException {
    ScriptedCluster cluster = start(SERVICES + setting + "\n");

    interruptBrokers(cluster, OUTAGE_MS);
    cluster.run(60_000);

    assertEquals(List.of("stop db b", "stop edge x"), changes(cluster));
  }

  @ParameterizedTest
  @ValueSource(strings = {"db", "edge"})
  void stopsOnlyTheUnprotectedResourceAndItsDependent(String neighbor) throws CibException {
    String node = neighbor.equals("db") ? "b" : "x";
    ScriptedCluster cluster =
        start(
            SERVICES
                + """
                primitive cache ocf:heartbeat:Dummy meta requires=quorum
                primitive app ocf:heartbeat:Dummy
                group pair cache app
                location pair-here pair 100: NODE
                """
                    .replace("NODE", node));

    interruptBrokers(cluster, OUTAGE_MS);
    cluster.run(60_000);

    assertEquals(List.of("stop app " + node, "stop cache " + node), changes(cluster));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1s", "3s", "7s"})
  void brokerFailoverStopsNothingEvenWithoutFencing(String lossDetection) throws CibException {
    ScriptedCluster cluster =
        start(SERVICES + "property stonith-enabled=false loss-detection=" + lossDetection + "\n");

    survive(cluster, 18_000);

    assertEquals(List.of(), changes(cluster));
  }

  /** With more brokers than replicas, a crash blocks the messages but not the presence topic. */
  @ParameterizedTest
  @ValueSource(strings = {"a", "b"})
  void blockedMessagesOfOneMemberGetNothingFenced(String member) throws CibException {
    ScriptedCluster cluster = start(SERVICES + "property no-quorum-policy=stop\n");

    cluster.machine(member).stall(true);
    cluster.run(18_000);
    cluster.machine(member).stall(false);
    cluster.run(60_000);

    assertEquals(List.of(), cluster.fenced);
    assertEquals(List.of(), changes(cluster));
  }

  @Test
  void directConnectionsKeepTheirDefaultWhateverThePropertyClaims() throws CibException {
    ScriptedCluster cluster = CrmshClusters.of(SERVICES + "property cluster-transport=kafka\n");
    cluster.startAll();
    cluster.settle();
    cluster.fencingWorks(false);

    cluster.partition(List.of("b"), List.of("a", "c", "x"));
    cluster.run(60_000);

    assertTrue(changes(cluster).contains("stop db b"), changes(cluster)::toString);
  }

  /** The dependents are out of reach, and the others may start the resource without fencing. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "order use cache db",
        "order use cache db\nproperty no-quorum-policy=stop",
        "group far db\norder use cache far",
        "primitive app ocf:heartbeat:Dummy\nclone far app\norder use cache far",
        "primitive app ocf:heartbeat:Dummy\ngroup near cache app\norder use near db",
        "primitive app ocf:heartbeat:Dummy\nlocation app-on-c app inf: c\norder use cache app db"
      })
  void unprotectedResourceStopsWithoutWaitingForOtherNodes(String dependents) throws CibException {
    ScriptedCluster cluster =
        start(
            SERVICES
                + "primitive cache ocf:heartbeat:Dummy meta requires=quorum\n"
                + "location cache-on-c cache inf: c\n"
                + dependents
                + "\n");

    interruptBrokers(cluster, OUTAGE_MS);
    cluster.run(60_000);

    List<String> local = changes(cluster).stream().filter(each -> each.endsWith(" c")).toList();
    assertEquals(
        dependents.contains("app")
            ? List.of("stop app c", "stop cache c")
            : List.of("stop cache c"),
        local);
  }
}
