package io.rulemaker.transport.jgroups;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.transport.Loopback;
import io.rulemaker.transport.TestKeys;
import io.rulemaker.transport.identity.NodeIdentity;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests three nodes over two lossy links: each message is delivered once and in order, and no node
 * is falsely considered failed.
 */
@Tag("system")
class LossyLinksTest {
  private static final int NODES = 3;

  /** The index of a new member, which appears only in its own configuration. */
  private static final int NEWCOMER = 2;

  private static final int LOSS_DETECTION_MS = 1_000;
  private static final long TIMEOUT_MS = 60_000;

  @TempDir Path dir;

  private final TestStacks stacks = new TestStacks();
  private final List<Node> nodes = new ArrayList<>();

  /** A node whose outgoing links can be cut or made to drop packets. */
  private final class Node implements Receiver {
    final List<String> received = new CopyOnWriteArrayList<>();
    final List<View> views = new CopyOnWriteArrayList<>();
    private final Random random;
    private final boolean[] cut = new boolean[2];
    volatile int dropPercent;
    final FailureDetector detector;
    final JChannel channel;

    Node(int number, List<List<InetSocketAddress>> addresses, NodeIdentity key, long seed)
        throws Exception {
      random = new Random(seed * 31 + number);
      LinkDirectory directory = new LinkDirectory();
      List<InetSocketAddress> firsts = new ArrayList<>();
      Set<String> members = new HashSet<>();
      for (int i = 0; i < (number == NEWCOMER ? addresses.size() : NEWCOMER); i++) {
        directory.learn("n" + i, addresses.get(i));
        firsts.add(addresses.get(i).get(0));
        members.add("n" + i);
      }
      List<InetSocketAddress> own = addresses.get(number);
      detector = stacks.detector(LOSS_DETECTION_MS);
      RedundantTransport transport =
          new RedundantTransport(own, directory, new LinkFailures()) {
            @Override
            void transmit(int link, Address to, byte[] packet) throws Exception {
              if (!isLost(link)) {
                super.transmit(link, to, packet);
              }
            }
          };
      channel =
          JGroupsStack.channel(
              transport,
              firsts,
              members,
              new TlsSockets(key, (executor, socket) -> socket.close()),
              detector);
      channel.addAddressGenerator(() -> NodeAddress.of("n" + number, own));
      channel.setReceiver(this);
      channel.connect("lossy");
    }

    private synchronized boolean isLost(int link) {
      return cut[link] || random.nextInt(100) < dropPercent;
    }

    synchronized void cut(int link, boolean isCut) {
      cut[link] = isCut;
    }

    @Override
    public void viewAccepted(View view) {
      views.add(view);
    }

    @Override
    public void receive(Message message) {
      int number = ByteBuffer.wrap(message.getArray(), message.getOffset(), 4).getInt();
      received.add(NodeAddress.name(message.getSrc()) + " " + number);
    }

    void sendToOthers(int number, int bytes) throws Exception {
      byte[] body = ByteBuffer.allocate(Math.max(4, bytes)).putInt(number).array();
      for (Address member : channel.getView().getMembers()) {
        if (!member.equals(channel.getAddress())) {
          channel.send(new BytesMessage(member, body));
        }
      }
    }

    List<String> from(String sender) {
      return received.stream().filter(line -> line.startsWith(sender + " ")).toList();
    }
  }

  @AfterEach
  void tearDown() {
    nodes.forEach(node -> node.channel.close());
    stacks.close();
  }

  private void start(long seed) throws Exception {
    NodeIdentity key = new TestKeys(dir).identity("a");
    List<List<InetSocketAddress>> addresses = new ArrayList<>();
    for (List<String> texts : Loopback.free(NODES, 2)) {
      addresses.add(Addresses.parse("address", texts));
    }
    for (int i = 0; i < NODES; i++) {
      nodes.add(new Node(i, addresses, key, seed));
    }
    await(
        "a complete view", () -> nodes.stream().allMatch(n -> n.channel.getView().size() == NODES));
  }

  private static void await(String what, BooleanSupplier condition) throws InterruptedException {
    long deadline = System.currentTimeMillis() + TIMEOUT_MS;
    while (!condition.getAsBoolean()) {
      assertTrue(System.currentTimeMillis() < deadline, () -> "Timed out waiting for " + what);
      Thread.sleep(20);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void deliversEachMessageOnceAndInOrder(long seed) throws Exception {
    start(seed);
    List<Integer> views = nodes.stream().map(node -> node.views.size()).toList();
    Random random = new Random(seed);
    nodes.forEach(node -> node.dropPercent = 10);
    int count = 900;
    List<String> expected = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      if (i % 50 == 0) {
        // Periodically cut at most one outgoing link of each node; the other link keeps working.
        for (Node node : nodes) {
          int dead = random.nextInt(3);
          node.cut(0, dead == 0);
          node.cut(1, dead == 1);
        }
        Thread.sleep(random.nextInt(150));
      }
      nodes.get(i % NODES).sendToOthers(i, random.nextInt(20) == 0 ? 100_000 : 40);
    }
    for (int sender = 0; sender < NODES; sender++) {
      expected.clear();
      for (int i = sender; i < count; i += NODES) {
        expected.add("n" + sender + " " + i);
      }
      for (int receiver = 0; receiver < NODES; receiver++) {
        if (receiver != sender) {
          Node node = nodes.get(receiver);
          String name = "n" + sender;
          int wanted = expected.size();
          await("all messages from " + name, () -> node.from(name).size() >= wanted);
          assertEquals(expected, node.from(name));
        }
      }
    }
    assertEquals(views, nodes.stream().map(node -> node.views.size()).toList());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void reportsDeadLinkUntilItRecoversWithoutChangingView(int link) throws Exception {
    start(7);
    List<Integer> views = nodes.stream().map(node -> node.views.size()).toList();
    nodes.get(0).cut(link, true);
    nodes.get(NEWCOMER).cut(link, true);
    await("the link failure", () -> isUp(1, 0, link) == 0 && isUp(2, 0, link) == 0);
    await("the new member's link failure", () -> isUp(0, 2, link) == 0 && isUp(1, 2, link) == 0);
    // Keep the link down while its silent connections are closed and opened several times.
    Thread.sleep(3 * LOSS_DETECTION_MS);
    assertEquals(1, isUp(0, 2, 1 - link));
    nodes.get(0).sendToOthers(1, 4);
    await("the message", () -> nodes.get(2).received.equals(List.of("n0 1")));
    nodes.get(0).cut(link, false);
    nodes.get(NEWCOMER).cut(link, false);
    await("the link recovery", () -> isUp(1, 0, link) == 1 && isUp(2, 0, link) == 1);
    await("the new member's link recovery", () -> isUp(0, 2, link) == 1 && isUp(1, 2, link) == 1);
    assertEquals(views, nodes.stream().map(node -> node.views.size()).toList());
  }

  /**
   * Returns 1 if a node receives traffic from another node on a link, 0 if it does not, and -1 if
   * that is unknown.
   */
  private int isUp(int node, int other, int link) {
    return nodes.get(node).detector.links().stream()
        .filter(each -> each.node().equals("n" + other) && each.number() == link)
        .mapToInt(each -> each.up() ? 1 : 0)
        .findFirst()
        .orElse(-1);
  }
}
