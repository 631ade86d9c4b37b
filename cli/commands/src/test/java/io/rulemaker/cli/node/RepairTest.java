package io.rulemaker.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.common.PrivateFiles;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.Members;
import io.rulemaker.fixtures.FreePorts;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.config.NodeConfigReader;
import io.rulemaker.transport.identity.KeyFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Executes the remedies that node services print when addresses or keys are wrong. */
@Timeout(420)
@Tag("long")
class RepairTest {
  private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(120);

  private final List<TestNode> nodes = new ArrayList<>();
  @TempDir Path directory;
  private int port;
  private TestNode s1;
  private TestNode s2;

  @BeforeEach
  void createCluster() throws IOException {
    port = FreePorts.one();
    s1 = host("s1");
    s2 = host("s2");
    init(s1);
    join(s2);
  }

  @AfterEach
  void stop() throws InterruptedException {
    for (TestNode node : nodes) {
      if (node.runs()) {
        node.kill();
      }
    }
  }

  private TestNode host(String name) throws IOException {
    TestNode node = new TestNode(name, Files.createDirectories(directory.resolve(name)));
    nodes.add(node);
    return node;
  }

  private static String cluster(TestNode node, String words) throws IOException {
    return node.run(("cluster " + words + " --config=" + node.config()).split(" "));
  }

  private void init(TestNode node) throws IOException {
    String members = "s1=127.0.0.1:%d s2=127.0.0.2:%1$d".formatted(port);
    cluster(node, "init demo %s --node=%s --data=%s".formatted(members, node.name, node.data()));
    useOwnPaths(node);
  }

  private void join(TestNode node) throws IOException {
    s1.admit(node);
    useOwnPaths(node);
  }

  private static void useOwnPaths(TestNode node) throws IOException {
    edit(node, "(?m)^(data|socket):.*\n", "");
    edit(node, "\\z", "data: %s\nsocket: %s\n".formatted(node.data(), node.socket()));
  }

  private static void edit(TestNode node, String regex, String replacement) throws IOException {
    Files.writeString(
        node.config(), Files.readString(node.config()).replaceAll(regex, replacement));
  }

  private void await(String what, Callable<Boolean> condition) throws Exception {
    long startNs = System.nanoTime();
    while (!condition.call()) {
      assertTrue(
          System.nanoTime() - startNs < TIMEOUT_NS,
          () ->
              what
                  + nodes.stream()
                      .map(TestNode::diagnostics)
                      .collect(Collectors.joining("\n", "\n", "")));
      Thread.sleep(200);
    }
  }

  private void awaitCluster() throws Exception {
    for (TestNode node : nodes) {
      await(
          node.name + " is connected to both members, with quorum",
          () -> {
            Reply.State state = node.state();
            return state != null
                && state.quorate()
                && state.members().containsAll(List.of("s1", "s2"))
                && state.voting().recovering().isEmpty();
          });
    }
  }

  private String awaitAdvice(TestNode node, String advice) throws Exception {
    await(
        node.name + " reports: " + advice,
        () -> node.state() != null && String.valueOf(node.state().links()).contains(advice));
    String status = node.run("status", "--socket=" + node.socket());
    assertTrue(status.contains(advice), status);
    return status;
  }

  @Test
  void clusterFormsAtAddressesThatWereEditedOffline() throws Exception {
    TestNode executor = host("x1");
    join(executor);
    for (TestNode node : nodes) {
      node.start();
    }
    awaitCluster();
    // The first change stores the member list in the configuration.
    cluster(s1, "links s1=127.0.0.1 --socket=" + s1.socket());
    for (TestNode node : nodes) {
      node.kill();
      edit(node, "127\\.0\\.0\\.", "127.0.9.");
    }
    edit(s1, "(?m)^members:\n", "members:\n  typo: 127.0.9.7:7800\n");
    edit(s1, "(?m)^quorum:\n.*\n", "");

    for (TestNode node : nodes) {
      node.start();
    }

    awaitCluster();
    Map<String, List<String>> moved =
        Map.of("s1", List.of("127.0.9.1:" + port), "s2", List.of("127.0.9.2:" + port));
    await(
        "the addresses are stored",
        () -> Members.of(s2.state().cib()).orElseThrow().addresses().equals(moved));
    awaitCluster();
    for (TestNode node : nodes) {
      assertEquals(moved, NodeConfigReader.read(node.config()).members(), node::logged);
    }
    assertTrue(s1.logged().contains("'members.typo' was [127.0.9.7:7800]"), s1::logged);
    assertTrue(s1.logged().contains("'quorum.two_node' was false"), s1::logged);
    assertFalse(s2.logged().contains("Reverted"), s2::logged);
  }

  @Test
  void linksCommandStoresLinkThatWasAddedOffline() throws Exception {
    s1.start();
    s2.start();
    awaitCluster();
    cluster(s1, "links s1=127.0.0.1 --socket=" + s1.socket());
    for (TestNode node : nodes) {
      node.kill();
      edit(node, "127\\.0\\.0\\.(\\d:\\d+)", "[127.0.8.$1, 127.0.9.$1]");
    }
    s1.start();
    s2.start();
    awaitCluster();
    await("s1 reports the remedy", () -> s1.logged().contains("one 'rulemaker cluster links"));

    cluster(s1, "links s1=127.0.8.1,127.0.9.1 s2=127.0.8.2,127.0.9.2 --socket=" + s1.socket());

    assertEquals(
        NodeConfigReader.read(s2.config()).members(),
        Members.of(s1.state().cib()).orElseThrow().addresses());
  }

  @Test
  void memberRestoredWithOutdatedKeyRejoinsWithoutQuorum() throws Exception {
    Path key = s2.config().resolveSibling(KeyFiles.KEY);
    Path list = key.resolveSibling(KeyFiles.LIST);
    String oldKey = Files.readString(key);
    String oldList = Files.readString(list);
    s1.start();
    awaitAdvice(s1, "connection refused");
    s2.start();
    awaitCluster();
    cluster(s1, "keys rotate");
    s1.kill();
    s2.kill();
    Files.writeString(key, oldKey);
    Files.writeString(list, oldList);
    PrivateFiles.delete(s2.data().resolve("cib"));
    s1.start();
    s2.start();

    String remedy = "Run 'rulemaker cluster invite s2 --new-key' on another member";
    String status = awaitAdvice(s2, "the key of this node is outdated or revoked. " + remedy);
    assertFalse(status.contains("cluster recover"), status);
    awaitAdvice(s1, "the key of 's2' is outdated, revoked or not enrolled. " + remedy);
    assertFalse(s1.state().quorate());

    s2.kill();
    Files.delete(key);
    PrivateFiles.delete(s2.data().resolve("cib"));
    s1.admit(s2);
    s2.start();
    awaitCluster();
  }

  @Test
  void executorReportsWhyItIsNotConnected() throws Exception {
    TestNode executor = host("x1");
    join(executor);
    executor.start();
    awaitRefusal(executor, "s1, s2: connection refused");
    executor.kill();
    Path key = executor.config().resolveSibling(KeyFiles.KEY);
    s1.start();
    s2.start();
    await("s1 has quorum", () -> s1.state() != null && s1.state().quorate());
    cluster(s1, "keys revoke x1");

    executor.start();
    awaitRefusal(executor, "the key of this node is outdated or revoked");

    executor.kill();
    Files.delete(key);
    s1.admit(executor);
    executor.start();
    awaitCluster();
  }

  private void awaitRefusal(TestNode node, String advice) throws Exception {
    await(
        node.name + " reports: " + advice,
        () -> {
          try {
            return node.ask(new Command.Query()) instanceof Reply.Refused refused
                && refused.text().contains(advice);
          } catch (IOException e) {
            return false; // The service is still starting.
          }
        });
  }

  @Test
  void hostOfAnotherClusterJoinsAfterDestroy() throws Exception {
    cluster(s2, "destroy --yes");
    init(s2);

    assertDestroyAndJoinRepairs("its key belongs to another cluster");
  }

  @Test
  void cloneAtAddressOfAnotherMemberJoinsAfterDestroy() throws Exception {
    for (String file : List.of(KeyFiles.KEY, KeyFiles.LIST)) {
      Files.write(
          s2.config().resolveSibling(file), Files.readAllBytes(s1.config().resolveSibling(file)));
    }
    edit(s2, "node: s2", "node: s1");
    edit(s2, "s2: 127.0.0.2", "s2: 127.0.0.3");
    edit(s2, "s1: 127.0.0.1", "s1: 127.0.0.2");

    assertDestroyAndJoinRepairs("the host at this address has the key of 's1'");
  }

  private void assertDestroyAndJoinRepairs(String cause) throws Exception {
    s1.start();
    s2.start();
    assertTrue(awaitAdvice(s1, cause).contains("run 'rulemaker cluster destroy --yes'"));

    s2.kill();
    cluster(s2, "destroy --yes");
    join(s2);
    s2.start();
    awaitCluster();
  }

  @Test
  void waitingServiceRestartsOnceItsSetupIsValid() throws Exception {
    Map<String, String> systemd = Map.of("NOTIFY_SOCKET", directory.resolve("none").toString());
    edit(s2, "127\\.0\\.0\\.", "203.0.113.");
    s2.start(systemd);
    await("s2 waits", () -> s2.logged().contains("correct it in node.yaml"));
    edit(s2, "203\\.0\\.113\\.", "198.51.100.");
    assertEquals(ExitCodes.TEMPORARY, s2.awaitShutdown());
    s2.start(systemd);
    await("s2 waits again", () -> s2.logged().contains("cannot listen on '198.51.100.2"));

    cluster(s2, "destroy --yes");
    await("s2 waits for node.yaml", () -> s2.logged().contains("no such file"));
    s1.admit(s2);

    assertEquals(ExitCodes.TEMPORARY, s2.awaitShutdown());
    useOwnPaths(s2);
    s2.start(systemd);
    s1.start();
    awaitCluster();
  }
}
