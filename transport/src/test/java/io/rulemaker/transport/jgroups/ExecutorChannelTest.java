package io.rulemaker.transport.jgroups;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.rulemaker.transport.Certificates;
import io.rulemaker.transport.LinkSettings;
import io.rulemaker.transport.Loopback;
import io.rulemaker.transport.MemberChannel;
import io.rulemaker.transport.MemberChannel.Arrival;
import io.rulemaker.transport.TestKeys;
import io.rulemaker.transport.identity.EnrolledKey;
import io.rulemaker.transport.identity.NodeKey;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jgroups.JChannel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests executors with direct connections to members a and b. */
@Tag("system")
@Timeout(120)
class ExecutorChannelTest {
  private static final int LOSS_DETECTION_MS = 30_000;
  private static final List<String> NODES = List.of("a", "b", "x", "y");

  private final TestKeys keys = TestKeys.temporary();
  private final List<MemberChannel> channels = new ArrayList<>();
  private List<List<String>> addresses = Loopback.free(NODES.size(), 1);

  private record Node(MemberChannel channel, BlockingQueue<String> events) {
    void await(String expected) throws InterruptedException {
      String event;
      do {
        event = events.take();
      } while (!event.equals(expected));
    }

    void awaitPrefix(String expected) throws InterruptedException {
      String event;
      do {
        event = events.take();
      } while (!event.startsWith(expected));
    }
  }

  @AfterEach
  void close() {
    channels.forEach(MemberChannel::close);
  }

  private Map<String, List<String>> members() {
    return Map.of("a", addresses.get(0), "b", addresses.get(1));
  }

  private Node start(String name, Map<String, List<String>> members) throws Exception {
    List<String> own = addresses.get(NODES.indexOf(name));
    LinkSettings settings =
        new LinkSettings(name, "test", own, members, keys.of(name), LOSS_DETECTION_MS);
    Node node =
        new Node(
            TestKeys.MEMBERS.contains(name)
                ? new JGroupsChannel(settings)
                : new ExecutorChannel(settings),
            new LinkedBlockingQueue<>());
    channels.add(node.channel());
    node.channel()
        .open(
            arrival -> {
              if (arrival instanceof Arrival.View seen) {
                node.events().add(seen.view().members().stream().sorted().toList().toString());
              } else if (arrival instanceof Arrival.Bytes bytes) {
                node.events().add(bytes.sender() + ": " + new String(bytes.body(), UTF_8));
              } else if (arrival instanceof Arrival.Duplicate second) {
                node.events().add("duplicate " + second.node());
              } else if (arrival instanceof Arrival.Refused) {
                node.events().add("refused");
              } else if (arrival instanceof Arrival.Links state) {
                state
                    .links()
                    .forEach(link -> node.events().add(link.node() + " " + link.obstacle()));
              }
            });
    return node;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void executorExchangesMessagesWithEveryMember(int links) throws Exception {
    addresses = Loopback.free(NODES.size(), links);
    Node x = start("x", Map.of("a", addresses.get(0)));
    Node a = start("a", members());
    Node b = start("b", members());
    Node y = start("y", members());
    x.channel().know(members());
    a.await("[a, b, x, y]");
    b.await("[a, b, x, y]");
    x.await("[a, b, x]");

    a.channel().send(null, "heartbeat".getBytes(UTF_8));
    x.channel().send("b", "report".getBytes(UTF_8));
    x.channel().close();

    y.await("a: heartbeat");
    b.await("x: report");
    b.await("[a, b, y]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b", "x"})
  void refusesCloneAtAnotherAddress(String name) throws Exception {
    Map<String, Node> nodes = new HashMap<>();
    for (String each : List.of("a", "b", "x")) {
      nodes.put(each, start(each, members()));
    }
    for (Node node : nodes.values()) {
      node.await("[a, b, x]");
      node.channel().setLossDetection(8_000);
    }
    Node other = nodes.get(name.equals("a") ? "b" : "a");

    addresses = new ArrayList<>(addresses);
    addresses.set(NODES.indexOf(name), addresses.get(NODES.indexOf("y")));
    start(name, members()).await("refused");

    nodes.get(name).await("duplicate " + name);
    other.channel().send(name, "action".getBytes(UTF_8));
    nodes.get(name).await((name.equals("a") ? "b" : "a") + ": action");
    assertEquals(
        List.of(),
        other.events().stream()
            .filter(event -> event.matches("refused|\\[(?!a, b, x).*"))
            .toList());
  }

  /** Any participant of the group can send leave requests, suspicions and views for the others. */
  @Test
  void executorCannotJoinTheGroupOfTheMembers() throws Exception {
    Node a = start("a", members());
    List<InetSocketAddress> own = Addresses.resolvable(addresses.get(2));
    try (TestStacks stacks = new TestStacks()) {
      JChannel intruder =
          stacks.channel(
              "x",
              own.get(0),
              Addresses.resolvable(addresses.get(0)),
              members().keySet(),
              keys.identity("x"),
              LOSS_DETECTION_MS);
      intruder.connect("test");

      assertEquals(1, intruder.getView().size());
      assertFalse(a.events().contains("[a, x]"));
    }
  }

  @Test
  void memberDoesNotConnectToExecutorAtAddressOfMember() throws Exception {
    List<String> taken = addresses.get(1);
    JGroupsChannel impostor =
        new JGroupsChannel(
            new LinkSettings(
                "x", "test", taken, Map.of("x", taken), keys.of("x"), LOSS_DETECTION_MS));
    channels.add(impostor);
    impostor.open(arrival -> {});

    start("a", members())
        .awaitPrefix("b authentication failed: the host at this address has the key of 'x'.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"b", "x"})
  void nodeWithRevokedKeyNamesItsOwnKey(String name) throws Exception {
    keys.files("a").update(list -> list.revoke(key -> key.node().equals(name)));
    start("a", members());

    start(name, members())
        .awaitPrefix(
            "a authentication failed: the key of this node is outdated or revoked. Run 'rulemaker"
                + " cluster invite "
                + name
                + " --new-key'");
  }

  @Test
  void nodeThatMissedAllRenewalsNamesItsOwnKeyList() throws Exception {
    String cluster = keys.identity("a").key().publicKey().cluster();
    keys.files("a")
        .create(
            NodeKey.create(cluster, "a", Certificates.newKeyPair()), 0, keys.files("a").readList());
    Path list = keys.files("b").list();
    Files.writeString(list, Files.readString(list).replaceAll("(?m)\\d+$", "1"));
    start("a", members());

    start("b", members())
        .awaitPrefix(
            "a authentication failed: the keys on this host are outdated. Run 'rulemaker cluster invite b --new-key'");
  }

  @Test
  void disconnectsExecutorWhoseKeyIsRevoked() throws Exception {
    Node a = start("a", members());
    start("x", members());
    a.await("[a, x]");

    a.channel().setLossDetection(2_000);
    keys.files("a").update(list -> list.revoke(key -> key.memberNumber() == EnrolledKey.EXECUTOR));

    a.await("[a]");
  }
}
