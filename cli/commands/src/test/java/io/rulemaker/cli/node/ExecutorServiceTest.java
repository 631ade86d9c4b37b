package io.rulemaker.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.fixtures.ChildJvm;
import io.rulemaker.fixtures.FreePorts;
import io.rulemaker.fixtures.LocalBroker;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.store.FileConfigurationStore;
import io.rulemaker.node.config.LocalDirectory;
import io.rulemaker.scheduler.config.LossDetection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests two members and two executors running as processes, with real agents, on each bus. */
@Timeout(300)
@Tag("system")
class ExecutorServiceTest {

  /** A constraint that allows the resource to run only on executors. */
  private static final String CONSTRAINT =
      """
      <rsc_location id="only" rsc="dummy"><rule id="only-rule" score="-INFINITY">
        <expression id="only-rule-kind" attribute="#kind" operation="ne" value="remote"/>
      </rule></rsc_location>
      """;

  private static final long TIMEOUT_MS = 90_000;

  @TempDir Path directory;
  private final Map<String, TestNode> nodes = new TreeMap<>();
  private DummyResource dummy;

  private LocalBroker broker;

  private enum BusType {
    JGROUPS,
    KAFKA
  }

  @BeforeEach
  void requirements() {
    assumeTrue(Files.isExecutable(DummyResource.AGENT), "resource-agents is not installed");
    assumeTrue("root".equals(System.getProperty("user.name")), "agents need root");
  }

  private void bootstrap(BusType bus) throws Exception {
    boolean brokers = bus == BusType.KAFKA;
    if (brokers) {
      String jars = ChildJvm.testClassPath();
      broker = new LocalBroker(Files.createDirectories(directory.resolve("broker")), jars);
    }
    for (String name : List.of("v1", "v2", "x1", "x2")) {
      nodes.put(name, new TestNode(name, Files.createDirectories(directory.resolve(name))));
    }
    dummy = new DummyResource(directory, nodes.keySet());
    TestNode first = nodes.get("v1");
    List<String> init = new ArrayList<>(List.of("cluster", "init", "demo"));
    for (String member : List.of("v1", "v2")) {
      init.add(brokers ? member : member + "=127.0.0.1:" + FreePorts.one());
    }
    init.addAll(List.of("--data", first.data().toString()));
    if (brokers) {
      init.addAll(List.of("--bootstrap", broker.address(), "--replication", "1"));
    }
    run(first, init);
    shortenLossDetection(first);
    first.admit(nodes.get("v2"));
    for (String executor : List.of("x1", "x2")) {
      if (brokers) {
        first.admit(nodes.get(executor));
      } else {
        first.admit(nodes.get(executor), "--address", "127.0.0.1:" + FreePorts.one());
      }
    }
    for (TestNode node : nodes.values()) {
      String yaml = Files.readString(node.config());
      Files.writeString(node.config(), yaml.replace(first.data() + "", node.data() + ""));
      Path socket = node.config().getParent().resolveSibling("node.sock");
      Files.writeString(node.config(), "socket: " + socket + "\n", StandardOpenOption.APPEND);
    }
    for (TestNode node : nodes.values()) {
      node.start();
    }
  }

  private static void shortenLossDetection(TestNode node) throws Exception {
    FileConfigurationStore store =
        new FileConfigurationStore(new LocalDirectory(node.data().resolve("cib")), text -> {});
    Element cib = store.load().orElseThrow().requireCib().copy();
    ConfigurationEdit edit = new ConfigurationEdit(cib).property(LossDetection.PROPERTY, "4s");
    cib.child("configuration").replaceWith(edit.result());
    store.store(new MemberDocument(0, 0, cib));
  }

  private static void run(TestNode node, List<String> words) throws Exception {
    List<String> all = new ArrayList<>(words);
    all.addAll(List.of("--node", node.name, "--config", node.config().toString()));
    node.run(all.toArray(String[]::new));
  }

  @AfterEach
  void tearDown() throws InterruptedException {
    for (TestNode node : nodes.values()) {
      if (node.runs()) {
        node.kill();
      }
    }
    if (broker != null) {
      broker.close();
    }
  }

  @Test
  void resourceOnExecutorSurvivesFailuresOverJGroups() throws Exception {
    bootstrap(BusType.JGROUPS);
    TestNode host = startResourceOnExecutor();
    TestNode member = killLeader(host);
    TestNode spare = killHost(host);
    restartExecutor(host, member);
    shutDownExecutor(spare, host);
  }

  /**
   * Runs all failure scenarios on one cluster, because starting its four services takes longer than
   * most scenarios.
   */
  @Test
  @Tag("long")
  void resourceOnExecutorSurvivesFailuresOverKafka() throws Exception {
    bootstrap(BusType.KAFKA);
    TestNode host = startResourceOnExecutor();
    TestNode spare = killHostWhileLeaderIsFrozen(host);
    TestNode member = killLeader(spare);
    restartExecutor(host, member);
    simulateBrokerOutage(member);
    shutDownExecutor(spare, host);
  }

  /** Starts the resource and returns the executor on which it runs. */
  private TestNode startResourceOnExecutor() throws Exception {
    TestNode v2 = nodes.get("v2");
    await("both executors are known", () -> isConfigured(v2, "x1") && isConfigured(v2, "x2"));
    dummy.configure(v2, CONSTRAINT);
    await("both executors are connected", () -> connected(v2, "x1") && connected(v2, "x2"));
    await("the resource runs on one node", () -> dummy.activeNodes().size() == 1 && settled(v2));
    TestNode host = nodes.get(dummy.activeNodes().get(0));
    assertTrue(host.name.startsWith("x"), host.name);
    assertEquals(host.name, host.state().node(), "an executor answers clients");
    assertEquals(List.of("v1", "v2"), host.state().members().stream().sorted().toList());
    return host;
  }

  /**
   * Kills the leader, verifies that the resource is not restarted, and returns the remaining
   * member.
   */
  private TestNode killLeader(TestNode host) throws Exception {
    Reply.State state = host.state();
    assertNotNull(state, () -> nodes.values().stream().map(TestNode::logged).toList().toString());
    TestNode leader = nodes.get(state.leader());
    TestNode other = nodes.get(leader.name.equals("v1") ? "v2" : "v1");
    String startedBefore = starts(host);
    leader.kill();
    await("the other member is the leader", () -> leads(other) && settled(other));
    for (TestNode executor : List.of(nodes.get("x1"), nodes.get("x2"))) {
      if (executor.runs()) {
        await("the new leader is connected to the executor", () -> connected(other, executor.name));
      }
    }
    assertEquals(List.of(host.name), dummy.activeNodes());
    assertEquals(startedBefore, starts(host), "a leader failure restarts no resource");
    return other;
  }

  /**
   * Kills the executor that runs the resource and returns the executor to which the resource fails
   * over.
   */
  private TestNode killHost(TestNode host) throws Exception {
    TestNode spare = nodes.get(host.name.equals("x1") ? "x2" : "x1");
    host.kill();
    // Delete the state file, because a real host failure would have stopped the resource.
    Files.deleteIfExists(dummy.stateFile(host.name));
    await(
        "the resource runs on the other executor",
        () -> dummy.activeNodes().equals(List.of(spare.name)));
    return spare;
  }

  /**
   * Pauses the leader, kills the executor, and verifies that the resumed leader steps down without
   * restarting the resource. Returns the executor that now runs the resource.
   */
  private TestNode killHostWhileLeaderIsFrozen(TestNode host) throws Exception {
    TestNode frozen = nodes.get(host.state().leader());
    TestNode next = nodes.get(frozen.name.equals("v1") ? "v2" : "v1");
    frozen.signal("STOP");
    await("the other member is the leader", () -> leads(next) && settled(next));
    TestNode spare = killHost(host);
    await("the cluster is idle", () -> settled(next) && connected(next, spare.name));
    long term = next.state().term();
    String started = starts(spare);

    frozen.signal("CONT");
    await("the resumed member is a follower", () -> follows(frozen, next, term));
    await("the cluster is idle", () -> settled(next) && connected(next, spare.name));
    assertTrue(frozen.logged().contains("Stepped down as leader"), frozen::logged);
    assertEquals(List.of(spare.name), dummy.activeNodes());
    assertEquals(started, starts(spare), "no resource was restarted");
    return spare;
  }

  private void restartExecutor(TestNode executor, TestNode member) throws Exception {
    executor.start();
    await("the executor has rejoined", () -> connected(member, executor.name) && settled(member));
    assertEquals(1, dummy.activeNodes().size(), "the resource runs on only one node");
  }

  private void shutDownExecutor(TestNode executor, TestNode successor) throws Exception {
    assertEquals(List.of(executor.name), dummy.activeNodes());
    executor.terminate();
    assertEquals(
        0,
        executor.awaitShutdown(),
        () -> "a graceful shutdown exits with 0\n" + executor.logged());
    await("its resource moved", () -> dummy.activeNodes().equals(List.of(successor.name)));
  }

  private static boolean follows(TestNode node, TestNode leader, long term) {
    Reply.State state = node.state();
    return state != null && leader.name.equals(state.leader()) && state.term() >= term;
  }

  /**
   * Stops and restarts the Kafka broker, and verifies that the resource keeps running without a
   * restart.
   */
  private void simulateBrokerOutage(TestNode member) throws Exception {
    List<String> before = dummy.activeNodes();
    String started = starts(nodes.get(before.get(0)));
    broker.close();
    await("the member is isolated", () -> member.state() != null && !leads(member));
    assertEquals(before, dummy.activeNodes(), "resources keep running without brokers");
    broker.start();
    await("the member is the leader again", () -> leads(member) && settled(member));
    await("both are connected", () -> connected(member, "x1") && connected(member, "x2"));
    assertEquals(before, dummy.activeNodes());
    assertEquals(started, starts(nodes.get(before.get(0))), "no resource was restarted");
  }

  private void await(String what, BooleanSupplier condition) throws InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT_MS * 1_000_000;
    while (!condition.getAsBoolean()) {
      boolean allExited = nodes.values().stream().noneMatch(TestNode::runs);
      if (allExited || System.nanoTime() > deadline) {
        fail(
            "Timed out waiting until "
                + what
                + "\n"
                + nodes.values().stream()
                    .map(TestNode::diagnostics)
                    .collect(Collectors.joining("\n")));
      }
      Thread.sleep(50);
    }
  }

  private static boolean leads(TestNode node) {
    Reply.State state = node.state();
    return state != null && node.name.equals(state.leader()) && state.quorate();
  }

  private static boolean settled(TestNode node) {
    Reply.State state = node.state();
    return state != null && state.settled();
  }

  /** Returns whether an executor has a node entry. */
  private static boolean isConfigured(TestNode member, String executor) {
    Reply.State state = member.state();
    return state != null
        && state.settled()
        && state.cib().child("configuration").childrenOf("nodes", "node").stream()
            .anyMatch(node -> executor.equals(node.get("uname")));
  }

  /** Returns whether the status shows that an executor has joined. */
  private static boolean connected(TestNode member, String executor) {
    Reply.State state = member.state();
    return state != null
        && state.settled()
        && state.cib().childrenOf("status", "node_state").stream()
            .anyMatch(
                node -> executor.equals(node.get("uname")) && "member".equals(node.get("join")));
  }

  /** Returns the log lines about resource starts on an executor. */
  private static String starts(TestNode node) {
    return node.logged().lines().filter(line -> line.contains("dummy start")).toList() + "";
  }
}
