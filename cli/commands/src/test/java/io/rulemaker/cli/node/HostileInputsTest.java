package io.rulemaker.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.membership.Reply;
import io.rulemaker.transport.WireFormat;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that malformed commands and endless policies neither crash nor hang the service. */
@Timeout(300)
@Tag("system")
class HostileInputsTest {
  @TempDir Path directory;
  private TestNode node;
  private Path policies;

  @BeforeEach
  void start() throws Exception {
    node = new TestNode("node1", directory);
    policies = node.initAlone();
    node.start();
    awaitIdle();
  }

  @AfterEach
  void tearDown() throws InterruptedException {
    if (node.runs()) {
      node.kill();
    }
  }

  private Reply.State awaitIdle() throws InterruptedException {
    for (int i = 0; i < 1_200; i++) {
      assertTrue(node.runs(), node::logged);
      Reply.State state = node.state();
      if (state != null && state.leader() != null && state.settled()) {
        return state;
      }
      Thread.sleep(50);
    }
    throw new AssertionError("the cluster did not converge\n" + node.logged());
  }

  private static List<String> commands() throws IOException {
    try (InputStream in = HostileInputsTest.class.getResourceAsStream("hostile-commands.jsonl")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    }
  }

  private Reply answer(String body) throws Exception {
    String frame = "{\"schema\": 1, \"sender\": \"x\", \"number\": 7, \"body\": " + body + "}\n";
    try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      channel.connect(UnixDomainSocketAddress.of(node.socket()));
      channel.write(ByteBuffer.wrap(frame.getBytes(StandardCharsets.UTF_8)));
      String line =
          new BufferedReader(
                  new InputStreamReader(Channels.newInputStream(channel), StandardCharsets.UTF_8))
              .readLine();
      assertNotNull(line, body + "\n" + node.logged());
      byte[] bytes = line.getBytes(StandardCharsets.UTF_8);
      return (Reply) new WireFormat().read(bytes).orElseThrow().message();
    }
  }

  @Test
  void repliesToMalformedCommandsWithoutChangingConfiguration() throws Exception {
    String before = CibWriter.write(awaitIdle().cib().child("configuration"));
    for (String body : commands()) {
      Reply reply = answer(body);
      if (reply instanceof Reply.Refused refused) {
        assertEquals(1, refused.text().lines().count(), refused.text());
        assertTrue(!refused.text().contains("internal error"), body + ": " + refused.text());
      }
      assertTrue(node.runs(), () -> body + "\n" + node.logged());
    }
    assertEquals(before, CibWriter.write(awaitIdle().cib().child("configuration")));
  }

  private void assertPolicyRejected(String file, String text) throws Exception {
    Files.writeString(policies.resolve(file), text);
    for (int i = 0; !node.logged().contains(file + ":"); i++) {
      assertTrue(i < 600, node::logged);
      Thread.sleep(50);
    }
  }

  /**
   * Also kills the service and verifies that it restarts while the rejected policy files still
   * exist.
   */
  @Test
  void rejectsNonTerminatingPoliciesAtRuntimeAndStartup() throws Exception {
    assertPolicyRejected(
        "recursion.drl",
        """
        import io.rulemaker.rules.fact.ClusterNode;
        import io.rulemaker.rules.fact.ConfiguredResource;
        import io.rulemaker.rules.place.Stickiness;
        rule "prefers a node" when ConfiguredResource( $r : id ) ClusterNode( $n : name ) then
        insertLogical( new Stickiness( $r, $n, 1, "start" ) ); end
        rule "and more" when Stickiness( $r : resource, $n : node, $s : score ) then
        insertLogical( new Stickiness( $r, $n, $s + 1, "more" ) ); end
        """);
    assertPolicyRejected(
        "sleep.drl",
        """
        import io.rulemaker.rules.fact.ConfiguredResource;
        rule "sleeps" when ConfiguredResource( $r : id ) then
        for (int i = 0; i >= 0; i = 0) { synchronized ($r) { $r.wait(1000); } } end
        """);
    awaitIdle();
    node.kill();
    node.start();
    awaitIdle();
    node.terminate();
    assertEquals(0, node.awaitShutdown(), node::logged);
  }
}
