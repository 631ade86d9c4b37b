package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import com.fasterxml.jackson.databind.JsonNode;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.LiveClient;
import io.rulemaker.transport.Envelope;
import io.rulemaker.transport.WireFormat;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests a real two-host web cluster with inputs that once caused a crash, hang or split brain.
 * After each input, the service processes and the leader must be unchanged, no host may have been
 * fenced, and the page must still be served.
 */
@Tag("long")
class HostileLabTest {
  private static final String PAGE = "http://192.168.1.26/";
  private static final String POLICIES = "/etc/rulemaker/policies/";
  private static final String LOG = "/var/log/rulemaker/service.log";
  private static final Path HOSTILE_POLICIES =
      Path.of("../rules/src/test/resources/io/rulemaker/rules/sandbox/hostile");
  private static final Path HOSTILE_COMMANDS =
      Path.of("../cli/commands/src/test/resources/io/rulemaker/cli/node/hostile-commands.jsonl");
  private static final List<String> HOSTS = List.of("web1", "web2");

  private static final String SOCKET = "/run/rulemaker/node.sock";

  /**
   * Perl clients for an unprivileged user: {@code ASK} sends requests and prints the responses;
   * {@code CONNECT} only opens connections.
   */
  private static final String ASK =
      "use Socket; socket(S, PF_UNIX, SOCK_STREAM, 0); connect(S, sockaddr_un(\"%s\")) or die;"
              .formatted(SOCKET)
          + " select(S); $| = 1; select(STDOUT); open(R, \"/tmp/requests\");"
          + " while (<R>) { print S; print scalar(<S>) }";

  private static final String CONNECT =
      "use Socket; for (1..100) { socket($s, PF_UNIX, SOCK_STREAM, 0);"
          + " connect($s, sockaddr_un(\"%s\")); push @all, $s; undef $s } sleep 30"
              .formatted(SOCKET);

  private static final String ALWAYS_MOVES =
      """
      package site;
      import io.rulemaker.rules.fact.*;
      import io.rulemaker.rules.place.*;
      rule "it has been here long enough" when Running( $resource : resource, $node : node )
      then insertLogical( new LocationScore( $resource, $node, -100000, "long enough" ) ); end
      """;

  private static final String CROSS_PRODUCT =
      """
      package site;
      import io.rulemaker.rules.fact.*;
      import io.rulemaker.rules.place.*;
      rule "everything with everything" when
        ConfiguredResource( $r : id ) %s
      then insertLogical( new NodeBan( $r, "web9", "greedy" ) ); end
      """
          .formatted("ClusterOption( value != \"x\" ) ".repeat(12));

  private static LiveCluster cluster;
  private String before;

  @BeforeAll
  static void up() throws LabException {
    cluster =
        LiveCluster.start(
            "hostile",
            WebCluster.hosts(2),
            "apache2",
            "curl",
            "/usr/lib/ocf/resource.d/heartbeat/IPaddr2");
    for (String host : HOSTS) {
      cluster
          .lab()
          .script(
              host,
              """
              mkdir %1$s
              echo 'policies: [%1$s]' >> /etc/rulemaker/node.yaml
              echo 'socket-group: nogroup' >> /etc/rulemaker/node.yaml
              lab-service stop
              lab-service start
              """
                  .formatted(POLICIES));
    }
    cluster.settle();
  }

  @AfterAll
  static void down() throws LabException {
    if (cluster != null) {
      cluster.close();
    }
  }

  /**
   * Returns a summary of the state that must not change: service PIDs, leader and term, power log
   * and page.
   */
  private static String snapshot() throws LabException {
    StringBuilder text = new StringBuilder();
    for (String host : HOSTS) {
      JsonNode status = cluster.json(host, "status", "--output-as=json");
      text.append(host)
          .append(" led by ")
          .append(status.path("leader").asText())
          .append(" in ")
          .append(status.path("term").asText())
          .append(", service ")
          .append(cluster.lab().run(host, "pgrep", "-f", "node run --config").strip())
          .append("; ");
    }
    return text + "switched: " + cluster.lab().powerLog() + "; page: " + cluster.page(PAGE);
  }

  private void assertUnharmed(String what) throws LabException {
    cluster.settle();
    String now = snapshot();
    if (!now.equals(before)) {
      fail("after " + what + ": " + now + " instead of " + before + "\n" + cluster.diagnostics());
    }
  }

  /** Runs a command that must fail, and returns its error message. */
  private static String assertRejected(String host, String... words) throws LabException {
    try {
      String output = cluster.command(host, words);
      throw new AssertionError(String.join(" ", words) + " was accepted: " + output);
    } catch (LabException e) {
      return e.getMessage();
    }
  }

  private static void installOnAllHosts(String file, String text) throws LabException {
    for (String host : HOSTS) {
      cluster.lab().write(host, POLICIES + file, "644", text);
    }
  }

  private static void removeFromAllHosts(String files) throws LabException {
    for (String host : HOSTS) {
      cluster.lab().script(host, "rm " + POLICIES + files);
    }
  }

  @Test
  void keepsServingDespiteHostileInput() throws LabException, IOException {
    cluster.load("apache-vip/cluster.xml", UnaryOperator.identity());
    cluster.await("the page is served", () -> cluster.page(PAGE).startsWith("hello"));
    cluster.command("web1", "configure", "primitive", "any", "ocf:heartbeat:Dummy");
    before = snapshot();

    policies();
    commands();
    configurations();
    guessVersionsAsReadOnlyUser();
    stallConnections();
    powerCycleWithInvalidPolicy();
  }

  private void policies() throws LabException, IOException {
    installOnAllHosts("restless.drl", ALWAYS_MOVES);
    cluster.await(
        "the policy that moves all resources at each decision is disabled",
        () -> cluster.command("web2", "status").contains("restless.drl"));
    removeFromAllHosts("*.drl");
    assertUnharmed("a policy that moves everything at each decision");
    installOnAllHosts("greedy.drl", CROSS_PRODUCT);
    cluster.await(
        "the policy with a huge cross product is disabled",
        () ->
            cluster
                .command("web2", "status")
                .matches("(?s).*greedy.drl:\\d+: [^\\n]* more than .*"));
    removeFromAllHosts("*.drl");
    assertUnharmed("a policy with a huge cross product");
    installOnAllHosts("50-parse.drl", Files.readString(HOSTILE_POLICIES.resolve("50-parse.drl")));
    cluster.command("web1", "node", "attribute", "web2", "free-memory=7.5G");
    cluster.await(
        "the policy is disabled", () -> cluster.command("web2", "status").contains("50-parse.drl"));
    assertUnharmed("a policy that cannot read the value of an attribute");
    try (Stream<Path> files = Files.list(HOSTILE_POLICIES)) {
      for (Path file : files.sorted().toList()) {
        installOnAllHosts(file.getFileName().toString(), Files.readString(file));
      }
    }
    awaitRejectionInLog("02-space.drl");
    removeFromAllHosts("*.drl");
    String recursion = "40-recursion.drl";
    installOnAllHosts(recursion, Files.readString(HOSTILE_POLICIES.resolve(recursion)));
    awaitRejectionInLog(recursion);
    assertUnharmed("policies that loop forever or run programs");
    removeFromAllHosts("*.drl");
    assertUnharmed("an empty policy directory");
  }

  private static void awaitRejectionInLog(String file) throws LabException {
    cluster.await(
        file + " is refused", () -> cluster.lab().run("web2", "cat", LOG).contains(file + ":"));
  }

  private void commands() throws LabException, IOException {
    for (String host : HOSTS) {
      Path socket = cluster.lab().file(host, SOCKET);
      for (String body : Files.readAllLines(HOSTILE_COMMANDS)) {
        ask(socket, body.replace("node1", host));
      }
    }
    assertUnharmed("commands with missing fields");
    cluster.installTools("web1");
    assertEquals(
        "rejected\n",
        cluster
            .lab()
            .script("web1", "attrd_updater -N web3 -n pingd -U 100 2> /dev/null || echo rejected"));
    assertUnharmed("an attribute for an unknown node");
  }

  private static void ask(Path socket, String body) throws IOException {
    String frame = "{\"schema\": 1, \"sender\": \"x\", \"number\": 7, \"body\": " + body + "}\n";
    try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      channel.connect(UnixDomainSocketAddress.of(socket));
      channel.write(ByteBuffer.wrap(frame.getBytes(StandardCharsets.UTF_8)));
      InputStreamReader answers =
          new InputStreamReader(Channels.newInputStream(channel), StandardCharsets.UTF_8);
      assertTrue(new BufferedReader(answers).readLine() != null, () -> "no answer to " + body);
    }
  }

  private void configurations() throws LabException {
    String dots = ".?".repeat(300);
    cluster.command("web1", "configure", "location", "slow", "/" + dots + "/", "1:", "web1");
    assertUnharmed("a pattern that causes catastrophic backtracking");
    cluster.command("web1", "configure", "delete", "slow");
    cluster.lab().write("web1", "/tmp/empty.xml", "644", "<cib/>");
    assertRejected(
        "web1", "configure", "replace", cluster.lab().file("web1", "/tmp/empty.xml").toString());
    assertUnharmed("an empty configuration");
    String parameter = "state=" + "x".repeat(200_000);
    assertRejected(
        "web1", "configure", "primitive", "long", "ocf:heartbeat:Dummy", "params", parameter);
    assertUnharmed("a parameter that is too long for any program");
  }

  /**
   * Attempts to bypass ACLs: a read-only user submits changes against guessed future CIB versions
   * while root changes the configuration.
   */
  private void guessVersionsAsReadOnlyUser() throws LabException, IOException {
    cluster.command("web1", "configure", "role", "readers", "read", "xpath:/cib");
    cluster.command("web1", "configure", "acl_target", "nobody", "readers");
    cluster.command("web1", "property", "set", "enable-acl=true");
    StringBuilder requests = new StringBuilder();
    try (LiveClient client = LiveClient.connect(cluster.lab().file("web1", SOCKET))) {
      Element cib = ((Reply.State) client.ask(new Command.Query())).cib();
      Element evil = cib.child("configuration").copy();
      evil.child("resources").children("primitive").forEach(Element::detach);
      CibVersion now = CibVersion.of(cib);
      for (int i = 0; i < 200; i++) {
        String guess = now.adminEpoch() + "." + (now.epoch() + 1 + i % 10);
        Command command = new Command.ChangeConfiguration(guess, evil, "evil", "root");
        byte[] frame = new WireFormat().write(new Envelope("x", i, command));
        requests.append(new String(frame, StandardCharsets.UTF_8)).append('\n');
      }
    }
    cluster.lab().write("web1", "/tmp/requests", "644", requests.toString());
    cluster
        .lab()
        .script("web1", "runuser -u nobody -- perl -e '" + ASK + "' > /tmp/answers 2>&1 &");
    for (int i = 0; i < 8; i++) {
      cluster.command("web1", "node", "attribute", "web1", "rack=" + i);
    }
    cluster.await(
        "all requests are answered",
        () -> cluster.lab().run("web1", "wc", "-l", "/tmp/answers").startsWith("200 "));
    assertUnharmed("a user who guesses versions");
  }

  /** Opens stalled connections to the cluster port and to the local socket. */
  private void stallConnections() throws LabException {
    cluster.lab().script("web1", "runuser -u nobody -- perl -e '" + CONNECT + "' &");
    String port = "/dev/tcp/" + cluster.lab().plan().host("web2").address() + "/7800";
    cluster
        .lab()
        .script(
            Lab.CLIENT,
            """
            for i in $(seq 64); do
              exec {connection}<> %s
              printf x >&$connection
            done
            sleep 30 > /dev/null 2>&1 &
            """
                .formatted(port));
    assertUnharmed("stalled handshakes");
  }

  /**
   * Power-cycles a host that has an invalid policy file. The host must rejoin, and the other
   * policies must stay active.
   */
  private void powerCycleWithInvalidPolicy() throws LabException {
    String passive = cluster.page(PAGE).equals("hello web1") ? "web2" : "web1";
    String page = cluster.page(PAGE);
    installOnAllHosts("typing-error.drl", "rule \"x\" wen ClusterNode() then end\n");
    cluster.lab().powerOff(passive);
    cluster.settle();
    cluster.lab().powerOn(passive);
    cluster.settle();
    assertEquals(page, cluster.page(PAGE));
  }
}
