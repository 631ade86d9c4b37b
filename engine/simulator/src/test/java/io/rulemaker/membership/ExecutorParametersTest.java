package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.ScriptedCluster.Machine;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Verifies that an executor receives the parameters only of resources that may run on it. */
class ExecutorParametersTest {
  private static final String BAN = "<rsc_location id='l' rsc='db' node='x' score='-INFINITY'/>";
  private static final String SAME_KIND =
      "<rsc_colocation id='c' rsc='db' with-rsc='fs' score='INFINITY' node-attribute='#kind'/>";
  private static final String RESOURCES =
      """
      <primitive id='fs' class='ocf' provider='heartbeat' type='Dummy'/>
      <primitive id='db' class='ocf' provider='heartbeat' type='Dummy'>
        <meta_attributes id='dm'><nvpair id='dm1' name='allow-migrate' value='MIGRATES'/>
        </meta_attributes>
        <instance_attributes id='dp'><nvpair id='dp1' name='password' value='hunter2'/>
        </instance_attributes>
        <operations><op id='m' name='monitor' interval='10s'/>
          <op id='ms' name='monitor' interval='11s' role='Stopped'/></operations>
      </primitive>
      <primitive id='power' class='stonith' type='fence_test'>
        <instance_attributes id='pp'><nvpair id='pp1' name='password' value='sesame'/>
        </instance_attributes>
      </primitive>
      """;

  private ScriptedCluster cluster;

  private void start(String constraints) {
    start(constraints, false);
  }

  private void start(String constraints, boolean migrates) {
    String resources = RESOURCES.replace("MIGRATES", Boolean.toString(migrates));
    String cib =
        ScriptedCluster.cib(true)
            .replaceFirst(
                "(?s)<resources>.*</resources>", "<resources>" + resources + "</resources>")
            .replace("<constraints/>", "<constraints>" + constraints + "</constraints>");
    cluster = new ScriptedCluster(cib, "a", "b", "c");
    cluster.addExecutor("x");
    cluster.startAll();
    cluster.settle();
  }

  private void setLocation(String node, String score) {
    Machine member = cluster.machine("a");
    Element configuration = member.state().cib().child("configuration").copy();
    Element constraints = configuration.child("constraints");
    constraints.removeChildren(any -> true);
    constraints.add("rsc_location", "l").set("rsc", "db").set("node", node).set("score", score);
    member.answer(new Command.ChangeConfiguration(null, configuration, "a location", "the test"));
  }

  private List<OperationRequest> received(String resource) {
    return cluster.performed.stream()
        .filter(action -> action.node().equals("x"))
        .map(PerformOperation::request)
        .filter(request -> request.resource().equals(resource))
        .toList();
  }

  private boolean receivedPassword(String resource) {
    return received(resource).stream().anyMatch(each -> each.parameters().containsKey("password"));
  }

  static Stream<String> exclusions() {
    return Stream.of(
        BAN,
        BAN.replace("rsc='db'", "rsc='db' role='Started'"),
        BAN.replace("rsc='db'", "rsc-pattern='^d'"),
        """
        <rsc_location id='l' node='x' score='-INFINITY'>
          <resource_set id='s'><resource_ref id='db'/></resource_set></rsc_location>
        """,
        """
        <rsc_location id='l' rsc='fs' node='x' score='-INFINITY'/>
        <rsc_colocation id='c' rsc='db' rsc-role='Started' with-rsc='fs' score='INFINITY'/>
        """,
        """
        <rsc_location id='l' rsc='fs' node='x' score='-INFINITY'/>
        <rsc_colocation id='c' score='INFINITY'><resource_set id='s'>
          <resource_ref id='fs'/><resource_ref id='db'/></resource_set></rsc_colocation>
        """,
        """
        <rsc_location id='l' rsc='db'><rule id='r' score='-INFINITY'>
          <expression id='e' attribute='#kind' operation='eq' value='remote'/></rule></rsc_location>
        """,
        """
        <rsc_location id='l' rsc='fs' node='x' score='-INFINITY'/>
        <rsc_colocation id='c' rsc='db' with-rsc='fs' score='INFINITY'/>
        """,
        BAN.replace("'db'", "'fs'") + SAME_KIND);
  }

  @Test
  void probesResourceOncePrimaryMayRunOnNodeOfSameKind() {
    start(BAN.replace("'db'", "'fs'") + SAME_KIND);

    cluster.addExecutor("y").start();
    cluster.settle();

    assertTrue(receivedPassword("db"));
  }

  @ParameterizedTest
  @MethodSource("exclusions")
  void probesExcludedResourceOnlyIfItHasNoParameters(String constraints) {
    start(constraints);

    assertEquals(1, cluster.nodesOf("db").size());
    assertEquals(List.of(), received("db"));
    assertTrue(received("fs").stream().anyMatch(OperationRequest::probes));
  }

  @Test
  void probesResourceOnceItMayRunOnExecutor() {
    start(BAN);

    setLocation("x", "-1");
    cluster.settle();

    assertTrue(received("db").get(0).probes());
    assertTrue(receivedPassword("db"));
  }

  private void setOwnAttribute(String name, String value) {
    cluster
        .machine("x")
        .answer(new Command.SubmitEvent(new Event.AttributeChanged("x", name, value)));
    cluster.settle();
  }

  @ParameterizedTest
  @CsvSource({"#kind, remote, cluster", "#kind, remote, container", "#uname, x, z", "#id, x, z"})
  void executorCannotEvadeBanByOverridingItsIdentity(String name, String actual, String forged) {
    start(
        """
        <rsc_location id='l' rsc='db'><rule id='r' score='-INFINITY'>
          <expression id='e' attribute='%s' operation='eq' value='%s'/></rule></rsc_location>
        """
            .formatted(name, actual));
    assertFalse(receivedPassword("db"));

    setOwnAttribute(name, forged);

    assertFalse(receivedPassword("db"));
  }

  private void startOptInCluster() {
    start(BAN);
    cluster.setProperty("symmetric-cluster", "false");
    setLocation("a", "1");
  }

  private void enableHealth() {
    Machine member = cluster.machine("a");
    Element configuration = member.state().cib().child("configuration").copy();
    Element properties = configuration.child("crm_config").child("cluster_property_set");
    properties.addPair("health", "node-health-strategy", "progressive");
    properties.addPair("green", "node-health-green", "10");
    member.answer(new Command.ChangeConfiguration(null, configuration, "health", "the test"));
    cluster.settle();
  }

  private void assertHealthOnAllMembers(String expected) {
    for (String member : List.of("a", "b", "c")) {
      Element state = NodeState.of(cluster.machine(member).state().cib(), "x").xml();
      assertEquals(expected, new NodeState(state).attribute("#health-disk"));
    }
  }

  @ParameterizedTest
  @CsvSource({"red, red", "-5, -5", "green, 0", "100, 0", "INFINITY, 0", "value++, 0"})
  void healthDoesNotAdmitExecutorInOptInCluster(String reported, String stored) {
    startOptInCluster();
    enableHealth();
    assertFalse(receivedPassword("db"));

    setOwnAttribute("#health-disk", reported);

    assertFalse(receivedPassword("db"));
    assertEquals(Set.of("a"), cluster.nodesOf("db"));
    assertHealthOnAllMembers(stored);
  }

  @Test
  void healthReportedBeforeItCountsDoesNotAdmitExecutor() {
    startOptInCluster();
    setOwnAttribute("#health-disk", "100");
    assertHealthOnAllMembers("100");

    enableHealth();

    assertFalse(receivedPassword("db"));
    assertHealthOnAllMembers("0");
  }

  @Test
  void executorKeepsPositiveHealthInSymmetricCluster() {
    start(BAN);
    enableHealth();

    setOwnAttribute("#health-disk", "100");

    assertHealthOnAllMembers("100");
  }

  /** Makes a node report the success of an operation that it has not run, with x as its target. */
  private void claim(String node, String resource, String task) {
    PerformOperation start =
        cluster.performed.stream()
            .filter(action -> action.request().key().equals(resource + "_start_0"))
            .findFirst()
            .orElseThrow();
    Map<String, String> meta = Map.of("migrate_source", node, "migrate_target", "x");
    OperationRequest claim =
        new OperationRequest(
            resource, start.request().agent(), task, 0, node, Map.of(), meta, 1_000, 0);
    Event result =
        new PerformOperation(start.key(), start.term(), node, claim)
            .finished(OperationResult.done(0));
    cluster.machine(node).step(new MemberInput.LocalEvent(result));
    cluster.settle();
  }

  @ParameterizedTest
  @CsvSource({"db, start", "db, migrate_to", "power, start"})
  void executorLearnsNothingByClaimingToRunResource(String resource, String task) {
    start(BAN, true);

    claim("x", resource, task);

    assertFalse(received(resource).isEmpty(), "the leader acts on the claim");
    assertFalse(receivedPassword(resource));
  }

  @Test
  void stopsResourceThatIsBannedWhileItRunsOnExecutor() {
    start(BAN.replace("-INFINITY", "100"));
    assertEquals(Set.of("x"), cluster.nodesOf("db"));
    cluster.performed.clear();

    setLocation("x", "-INFINITY");
    cluster.settle();

    assertEquals(1, cluster.nodesOf("db").size());
    assertFalse(cluster.nodesOf("db").contains("x"));
    assertFalse(receivedPassword("db"));
    assertEquals(List.of(), cluster.virtual.actualState().drainViolations());
  }

  @Test
  void stopsBannedResourceWhoseHistoryWasErased() {
    start(BAN.replace("-INFINITY", "100"));
    cluster.setProperty("maintenance-mode", "true");
    setLocation("x", "-INFINITY");
    cluster.settle();
    Machine member = cluster.machine("a");
    member.answer(new Command.SubmitEvent(new Event.HistoryCleared("db", null, false)));
    Element configuration = member.state().cib().child("configuration").copy();
    configuration.walk(each -> each.removeChildren(pair -> "o9".equals(pair.id())));

    member.answer(new Command.ChangeConfiguration(null, configuration, "manage", "the test"));
    cluster.settle();

    assertEquals(1, cluster.nodesOf("db").size());
    assertFalse(cluster.nodesOf("db").contains("x"));
    assertEquals(List.of(), cluster.virtual.actualState().drainViolations());
  }
}
