package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.status.NodeState;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a lost executor that cannot be fenced, and whose history omits a running resource. */
class UnfencedExecutorTest {
  private static final List<String> MEMBERS = List.of("a", "b", "c");
  private static final String BATCH_LIMIT = "<nvpair id='o2' name='batch-limit' value='1'/>";
  private static final String OTHER_RESOURCES =
      """
      <primitive id="app" class="ocf" provider="heartbeat" type="Dummy"/>
      <primitive id="app2" class="ocf" provider="heartbeat" type="Dummy"/>
      <primitive id="app3" class="ocf" provider="heartbeat" type="Dummy"/>
      """;
  private static final String CONSTRAINTS =
      """
      <constraints>
        <rsc_location id="l-db" rsc="db" score="100" node="x"/>
        <rsc_location id="l-app" rsc-pattern="^app" score="-INFINITY" node="x"/>
      </constraints>
      """;

  private ScriptedCluster cluster;

  /** Runs db on executor x. The other resources are probed before db, one at a time. */
  @BeforeEach
  void startCluster() {
    String cib =
        ScriptedCluster.cib(true)
            .replace("<resources>", "<resources>" + OTHER_RESOURCES)
            .replace("<constraints/>", CONSTRAINTS)
            .replace("</cluster_property_set>", BATCH_LIMIT + "</cluster_property_set>");
    cluster = new ScriptedCluster(cib, "a", "b", "c");
    cluster.addExecutor("x");
    cluster.startAll();
    cluster.settle();
    cluster.until(() -> cluster.nodesOf("db").equals(Set.of("x")));
    cluster.settle();
    cluster.fencingWorks(false);
  }

  @Test
  void blocksResourceThatIsRefreshedAfterLoss() {
    loseExecutor();
    refresh();

    assertRecoveredOnlyAfterFencing();
  }

  @Test
  void blocksResourceThatIsRefreshedBeforeLossIsDetected() {
    cluster.partition(List.of("x"), MEMBERS);
    refresh();

    assertRecoveredOnlyAfterFencing();
  }

  @Test
  void blocksResourceAfterAttributeOfUnknownExecutorIsSet() {
    cluster.partition(List.of("x"), MEMBERS);
    restartMembers();
    cluster.until(() -> !cluster.fenced.isEmpty());
    cluster.run(3_000);
    submit(new Event.AttributeChanged("x", "standby", "on"));

    assertRecoveredOnlyAfterFencing();
  }

  @Test
  void blocksResourceAfterEverythingIsRefreshed() {
    loseExecutor();
    submit(new Event.HistoryCleared(null, "x", false));
    submit(new Event.HistoryCleared(null, null, false));

    assertRecoveredOnlyAfterFencing();
  }

  @ParameterizedTest
  @CsvSource({"x, nodes", "c, nodes"})
  void entriesOfLostNodeCannotBeDeletedUntilItIsDown(String node, String section) {
    cluster.machine(node).kill();
    cluster.until(() -> !cluster.fenced.isEmpty());

    Reply.Refused refused = assertInstanceOf(Reply.Refused.class, delete(node, section));
    assertTrue(refused.text().contains("rulemaker fence confirm " + node), refused.text());

    cluster.machine(node).powerOff();
    cluster.machine("b").answer(new Command.ConfirmDown(node));
    assertInstanceOf(Reply.Done.class, delete(node, section));
  }

  @Test
  void executorIsNoLongerLostOnceItRegistersWithNextLeader() {
    loseExecutor();
    cluster.heal();
    cluster.partition(List.of("x"), List.of("a"));
    cluster.run(2_000);
    cluster.machine("a").pause(true);
    cluster.heal();
    cluster.until(() -> "b".equals(cluster.machine("b").state().leader()));
    cluster.machine("a").pause(false);
    cluster.settle();

    assertFalse(NodeState.of(cluster.machine("b").state().cib(), "x").isLost());
    assertEquals(Set.of("x"), cluster.nodesOf("db"), cluster.describe());
  }

  @Test
  void detectsLossOfExecutorWhileItsProbesExhaustBatchLimit() {
    cluster.fencingWorks(true);
    cluster.performed.clear();
    restartMembers();
    while (!isProbedOnExecutor("app")) {
      cluster.run(1);
    }
    cluster.run(10);
    cluster.partition(List.of("x"), MEMBERS);
    assertFalse(isProbedOnExecutor("db"));

    cluster.until(() -> cluster.nodesOf("db").size() == 1 && !cluster.nodesOf("db").contains("x"));

    assertEquals("x", cluster.fenced.get(0).request().target());
  }

  private void restartMembers() {
    for (String member : MEMBERS) {
      cluster.machine(member).powerOff();
      cluster.machine(member).start();
    }
  }

  private void loseExecutor() {
    cluster.partition(List.of("x"), MEMBERS);
    cluster.until(() -> !cluster.fenced.isEmpty());
    cluster.run(3_000);
  }

  private void refresh() {
    submit(new Event.HistoryCleared("db", "x", false));
  }

  private Reply delete(String name, String section) {
    Element configuration = cluster.machine("b").state().cib().child("configuration").copy();
    configuration.child(section).removeChildren(each -> name.equals(each.get("uname", each.id())));
    return cluster
        .machine("b")
        .answer(new Command.ChangeConfiguration(null, configuration, "a deletion", "the test"));
  }

  private void submit(Event event) {
    assertInstanceOf(Reply.Done.class, cluster.machine("b").answer(new Command.SubmitEvent(event)));
  }

  private boolean isProbedOnExecutor(String resource) {
    return cluster.performed.stream()
        .map(action -> action.request())
        .anyMatch(
            each -> each.probes() && each.node().equals("x") && each.resource().equals(resource));
  }

  /** Must be called before the isolated executor stops its resources, 30 s after its loss. */
  private void assertRecoveredOnlyAfterFencing() {
    cluster.run(5_000);
    assertEquals(Set.of("x"), cluster.nodesOf("db"), cluster.describe());

    cluster.fencingWorks(true);
    cluster.machine("b").answer(new Command.FenceNow("x", "off"));
    cluster.until(() -> cluster.nodesOf("db").size() == 1);
    cluster.settle();
    assertFalse(cluster.nodesOf("db").contains("x"), cluster.describe());
  }
}
