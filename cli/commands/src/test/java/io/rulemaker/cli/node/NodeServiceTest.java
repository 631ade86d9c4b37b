package io.rulemaker.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.fixtures.FreePorts;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.archive.ArchiveReader;
import io.rulemaker.node.https.Browser;
import io.rulemaker.node.https.RemoteMember;
import io.rulemaker.node.https.SecretFile;
import io.rulemaker.node.https.ServerCertificate;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests three node services running as processes with real agents: bootstrap, failover, rejoin and
 * graceful shutdown.
 */
@Timeout(420)
@Tag("system")
class NodeServiceTest {
  private static final long TIMEOUT_MS = 90_000;

  @TempDir Path directory;
  private final List<TestNode> nodes = new ArrayList<>();
  private DummyResource dummy;
  private int httpsPort;

  @BeforeEach
  void bootstrap() throws Exception {
    assumeTrue(Files.isExecutable(DummyResource.AGENT), "resource-agents is not installed");
    assumeTrue("root".equals(System.getProperty("user.name")), "agents need root");
    List<String> names = List.of("s1", "s2", "s3");
    dummy = new DummyResource(directory, names);
    List<String> members = new ArrayList<>();
    for (String name : names) {
      Path home = Files.createDirectories(directory.resolve(name));
      nodes.add(new TestNode(name, home));
      members.add(name + "=127.0.0.1:" + FreePorts.one());
    }
    for (TestNode node : nodes) {
      if (node == nodes.get(0)) {
        List<String> words = new ArrayList<>(List.of("cluster", "init", "demo"));
        words.addAll(members);
        words.addAll(List.of("--data", node.data().toString()));
        words.addAll(List.of("--node", node.name, "--config", node.config().toString()));
        node.run(words.toArray(String[]::new));
      } else {
        nodes.get(0).admit(node);
      }
      String yaml =
          Files.readString(node.config()).replace(nodes.get(0).data() + "", node.data() + "");
      Path socket = node.config().getParent().resolveSibling("node.sock");
      Files.writeString(node.config(), yaml.replaceAll("(?m)^socket:.*\n", ""));
      Files.writeString(node.config(), "socket: " + socket + "\n", StandardOpenOption.APPEND);
    }
    httpsPort = FreePorts.one();
    for (TestNode node : nodes) {
      String listen = "127.0.0.%d:%d".formatted(nodes.indexOf(node) + 1, httpsPort);
      Files.writeString(
          node.config(), "http: {listen: '" + listen + "'}\n", StandardOpenOption.APPEND);
    }
    for (TestNode node : nodes) {
      node.start();
    }
  }

  /**
   * Enables the console and adds a user through the second node, then waits for the first node to
   * listen.
   */
  private void enableConsole() throws Exception {
    String socket = nodes.get(1).socket().toString();
    String token =
        nodes
            .get(1)
            .run("cluster", "user", "add", "alice", "--role", "operator", "--socket", socket);
    SecretFile.write(directory.resolve("token"), token.strip());
    assertFalse(listensForHttps());
    nodes.get(1).run("cluster", "console", "enable", "--socket", socket);
    await("the console is enabled", this::listensForHttps);
    Path certificate = nodes.get(0).config().resolveSibling("https.pem");
    Files.writeString(
        directory.resolve("trust.pem"), ServerCertificate.read(certificate).certificateChainPem());
  }

  private boolean listensForHttps() {
    try (Socket socket = new Socket("127.0.0.1", httpsPort)) {
      return socket.isConnected();
    } catch (IOException e) {
      return false;
    }
  }

  private Reply askOverHttps(Command command) throws Exception {
    try (RemoteMember member =
        new RemoteMember(
            "https://localhost:" + httpsPort,
            directory.resolve("trust.pem"),
            "alice",
            directory.resolve("token"))) {
      return member.ask(command);
    }
  }

  @AfterEach
  void tearDown() throws InterruptedException {
    for (TestNode node : nodes) {
      if (node.runs()) {
        node.kill();
      }
    }
  }

  /** A frozen process, like a host without power, does not close its connections. */
  @Test
  @Tag("long")
  void consoleShowsFailoverOfItsOwnNode() throws Exception {
    assumeTrue(Browser.isInstalled(), "chromium is not installed");
    await("all three nodes have joined", () -> agreed(nodes));
    dummy.configure(nodes.get(1), "<rsc_location id='home' rsc='dummy' node='s1' score='100'/>");
    enableConsole();
    String token = Files.readString(directory.resolve("token"));
    String host = "document.querySelector('.node:has(.chip.ok) h2 a')?.innerText";
    try (Browser browser = new Browser(directory.resolve("profile"))) {
      browser.open("https://127.0.0.1:" + httpsPort, null);
      browser.logIn("alice", token);
      browser.await(host + " === 's1'");
      nodes.get(0).signal("STOP");
      browser.await("document.querySelector('.banner')?.innerText.includes('s1 is not respond')");
      browser.await("document.querySelectorAll('.banner a').length === 2");
      browser.open("https://127.0.0.2:" + httpsPort, null);
      browser.logIn("alice", token);
      await("the resource has moved", () -> dummy.activeNodes().size() == 2);
      browser.await(host + " === '" + dummy.activeNodes().get(1) + "'");
    }
  }

  @Test
  void survivesLeaderFailure() throws Exception {
    await("all three nodes have joined", () -> agreed(nodes));
    dummy.configure(nodes.get(1), "");
    await("the resource runs on one node", () -> dummy.activeNodes().size() == 1);
    enableConsole();
    Reply.State state = assertInstanceOf(Reply.State.class, askOverHttps(new Command.Query()));
    assertEquals(nodes.get(0).name, state.node());
    assertEquals(Set.of("s1", "s2", "s3"), Set.copyOf(state.members()));

    nodes.get(2).run("cluster", "console", "disable", "--socket", "" + nodes.get(2).socket());
    await("the console is disabled", () -> !listensForHttps());

    assertReportHasNoSecrets(nodes.get(1));

    TestNode leader = node(nodes.get(0).state().leader());
    TestNode watcher = without(leader).get(0);
    Path recording = directory.resolve("recording.jsonl.gz");
    Process recorder = watcher.startCommand("record", "--out", recording.toString());
    await("the recording has begun", () -> isWritten(recording));
    leader.run(
        "property", "set", "tried=yes", "--undo-after", "5s", "--socket", "" + leader.socket());
    assertTrue(hasUnconfirmedProperty(watcher));
    leader.kill();
    // Delete the state file, because a real host failure would have stopped the resource.
    Files.deleteIfExists(dummy.stateFile(leader.name));
    List<TestNode> survivors = without(leader);
    await("the survivors agree on a leader", () -> agreed(survivors));
    await("the resource runs on a survivor", () -> dummy.activeNodes().size() == 1);
    for (TestNode survivor : survivors) {
      assertTrue(configured(survivor), "the configuration was lost on " + survivor.name);
    }

    await("an unconfirmed change is reverted", () -> !hasUnconfirmedProperty(watcher));

    leader.start();
    await("the failed node has rejoined", () -> agreed(nodes));
    await("the rejoined node has the configuration", () -> configured(leader));
    assertEquals(1, dummy.activeNodes().size(), "the resource runs on only one node");

    recorder.destroy();
    assertTrue(recorder.waitFor(30, TimeUnit.SECONDS), "the recorder terminates");
    assertEquals(0, recorder.exitValue(), watcher::logged);
    watcher.run("replay", recording.toString());
    assertTrue(watcher.logged().contains("match the recording"), watcher::logged);

    TestNode host = node(dummy.activeNodes().get(0));
    host.terminate();
    assertEquals(
        0, host.awaitShutdown(), () -> "a graceful shutdown exits with 0\n" + host.logged());
    await(
        "its resource moved",
        () -> dummy.activeNodes().size() == 1 && !dummy.activeNodes().contains(host.name));
  }

  /** Verifies that the diagnostic report covers all hosts and contains no secrets. */
  private void assertReportHasNoSecrets(TestNode client) throws IOException {
    client.run(
        "configure",
        "primitive",
        "vault",
        "ocf:heartbeat:Dummy",
        "params",
        "admin_password=Tr0ub4dor",
        "meta",
        "target-role=Stopped",
        "--socket",
        "" + client.socket());
    Path archive = directory.resolve("report.tar.gz");
    Path victim = Files.writeString(directory.resolve("victim"), "original");
    Files.createSymbolicLink(directory.resolve("report.tar.gz.part"), victim);
    client.run("report", "--socket", "" + client.socket(), archive.toString());
    assertEquals("original".length(), Files.size(victim));
    Set<String> names = new TreeSet<>();
    ArchiveReader.read(
        archive,
        (name, size, changedMs, content) -> {
          names.add(name.substring(name.indexOf('/') + 1).replaceFirst("-\\d+", ""));
          InputStream plain =
              name.endsWith(".bz2") ? new BZip2CompressorInputStream(content) : content;
          String text = new String(plain.readAllBytes(), StandardCharsets.UTF_8);
          assertFalse(text.contains("Tr0ub4dor"), name);
          assertFalse(text.contains("PRIVATE KEY"), name);
        });
    for (TestNode node : nodes) {
      assertTrue(names.contains(node.name + "/cib.xml"), names.toString());
      assertTrue(names.contains(node.name + "/node.yaml"), names.toString());
    }
    assertTrue(names.stream().anyMatch(name -> name.endsWith("pengine/pe-input.bz2")), "" + names);
  }

  private static boolean hasUnconfirmedProperty(TestNode node) {
    return CibWriter.write(node.state().cib()).contains("name=\"tried\"");
  }

  /** Returns whether the recording file is large enough to contain the initial configuration. */
  private static boolean isWritten(Path recording) {
    try {
      return Files.exists(recording) && Files.size(recording) > 500;
    } catch (IOException e) {
      return false;
    }
  }

  private void await(String what, BooleanSupplier condition) throws InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT_MS * 1_000_000;
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > deadline) {
        fail(
            "Timed out waiting until "
                + what
                + "\n"
                + nodes.stream().map(TestNode::diagnostics).collect(Collectors.joining("\n")));
      }
      Thread.sleep(50);
    }
  }

  /** Returns whether exactly these nodes are connected, have quorum and agree on the leader. */
  private static boolean agreed(List<TestNode> expected) {
    String leader = null;
    for (TestNode node : expected) {
      Reply.State state = node.state();
      if (state == null
          || state.leader() == null
          || !state.quorate()
          || state.members().size() != expected.size()
          || leader != null && !leader.equals(state.leader())) {
        return false;
      }
      leader = state.leader();
    }
    return true;
  }

  private TestNode node(String name) {
    return nodes.stream().filter(node -> node.name.equals(name)).findFirst().orElseThrow();
  }

  private List<TestNode> without(TestNode lost) {
    return nodes.stream().filter(node -> node != lost).toList();
  }

  private static boolean configured(TestNode node) {
    Reply.State state = node.state();
    return state != null
        && state.cib() != null
        && state.cib().child("configuration").child("resources").child("primitive") != null;
  }
}
