package io.rulemaker.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the Kafka link through a real broker, with each member in its own process. Each test must
 * leave the members in one view.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class KafkaLinkTests {
  /**
   * The loss detection time while a test waits for a failure to be detected. It is shorter than the
   * default to save time.
   */
  private static final int LOSS_DETECTION_MS = 1_000;

  /** The loss detection time at all other times, so that a busy host causes no failure. */
  private static final int LONG_TIMEOUT_MS = 15_000;

  private final Map<String, Peer> peers = new LinkedHashMap<>();

  private final TestKeys keys = TestKeys.temporary();
  private int timeoutMs = LONG_TIMEOUT_MS;

  /** Starts the broker if necessary, and returns its address. */
  abstract String address() throws Exception;

  /** Makes the broker unreachable for all members. */
  abstract void disconnectBroker() throws Exception;

  /** Makes the broker reachable again, with its data. */
  abstract void reconnectBroker() throws Exception;

  @BeforeAll
  void setUp() throws Exception {
    for (String name : List.of("a", "b", "c")) {
      peers.put(name, peer(name, keys.of(name)));
    }
    awaitFullView(marks(0));
  }

  @AfterAll
  void tearDown() {
    peers.values().forEach(Peer::close);
  }

  private Peer peer(String name, Path key) throws Exception {
    String bus = "kafka:" + address();
    return new PeerProcess(name, bus, timeoutMs, Map.of("key", key.toString()));
  }

  private Peer peer(String name) {
    return peers.get(name);
  }

  /** Sets the loss detection time of all members, including those that start later. */
  private void setTimeout(int ms) throws Exception {
    timeoutMs = ms;
    setTimeout(ms, peers.values());
  }

  private static void setTimeout(int ms, Collection<Peer> nodes) throws Exception {
    for (Peer node : nodes) {
      int mark = node.mark();
      node.sendCommand("timeout " + ms);
      node.await(mark, ("TIMEOUT " + ms)::equals, "the new loss detection time");
    }
  }

  /** Makes a member the leader, and waits until the brokers have confirmed this. */
  private void lead(String name) throws Exception {
    int mark = peer(name).mark();
    peer(name).sendCommand("lead true");
    peer(name).sendCommand("confirm lead");
    peer(name).await(mark, "DID lead"::equals, "its leadership");
  }

  private Map<String, Integer> marks(int mark) {
    Map<String, Integer> marks = new LinkedHashMap<>();
    peers.keySet().forEach(name -> marks.put(name, mark));
    return marks;
  }

  private Map<String, Integer> marks() {
    Map<String, Integer> marks = new LinkedHashMap<>();
    peers.forEach((name, peer) -> marks.put(name, peer.mark()));
    return marks;
  }

  private void awaitFullView(Map<String, Integer> marks) throws InterruptedException {
    for (Map.Entry<String, Integer> mark : marks.entrySet()) {
      peer(mark.getKey()).awaitView(mark.getValue(), "a", "b", "c");
    }
  }

  private void disconnectAndAwaitIsolation(Collection<Peer> nodes) throws Exception {
    Map<Peer, Integer> marks = new LinkedHashMap<>();
    nodes.forEach(node -> marks.put(node, node.mark()));
    disconnectBroker();
    for (Peer node : nodes) {
      node.await(marks.get(node), ("ISOLATED " + node.name)::equals, "its isolation");
    }
  }

  private static List<String> outputLines(Peer peer, int mark, String start) {
    return peer.since(mark).stream()
        .map(Peer.Line::text)
        .filter(line -> line.startsWith(start))
        .toList();
  }

  @Test
  @Order(1)
  void preservesMessageOrderForLeaderAndFollower() throws Exception {
    Map<String, Integer> marks = marks();
    int count = 1_000;
    lead("a");
    for (String sender : List.of("a", "b")) {
      peer(sender).sendCommand("burst " + count);
      List<String> expected = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        expected.add("GOT " + sender + " burst " + i);
      }
      for (Peer peer : peers.values()) {
        int mark = marks.get(peer.name);
        peer.await(mark, expected.get(count - 1)::equals, "the end of the burst");
        assertEquals(expected, outputLines(peer, mark, "GOT " + sender));
      }
    }
  }

  @Test
  @Order(2)
  void deliversLargeMessages() throws Exception {
    int mark = peer("c").mark();
    peer("b").sendCommand("big c 3000000");
    peer("c").await(mark, "GOT b 3000000 characters"::equals, "a big message");
  }

  @ParameterizedTest
  @ValueSource(strings = {"c", "x"})
  @Order(2)
  void refusesClone(String name) throws Exception {
    Map<String, Integer> marks = marks();
    try (Peer executor =
        new PeerThread(
            "x",
            "kafka:" + address(),
            timeoutMs,
            Map.of("key", keys.of("x").toString(), "role", "executor"))) {
      peer("a").awaitView(marks.get("a"), "a", "b", "c", "x");
      Peer original = peers.getOrDefault(name, executor);
      int mark = peer("a").mark();
      Path key = keys.copyOf(name);
      try (Peer clone =
          new PeerThread(
              name,
              "kafka:" + address(),
              timeoutMs,
              Map.of("key", key.toString(), "role", name.equals("x") ? "executor" : "member"))) {
        clone.await(0, "REFUSED"::equals, "its refusal");
        original.await(0, ("DUPLICATE " + name)::equals, "the report");
        clone.sendCommand("send a forged");
      }
      original.awaitView(0, "a", "b", "c", "x");
      original.sendCommand("send a genuine");
      peer("a").await(mark, ("GOT " + name + " genuine")::equals, "a message of the original");
      assertEquals(1, outputLines(peer("a"), mark, "GOT " + name).size());
      assertEquals(List.of(), outputLines(peer("a"), mark, "VIEW"));
      marks = marks();
    }
    awaitFullView(marks);
  }

  @Test
  @Order(3)
  void supersededLeaderCannotSendOrConfirmActions() throws Exception {
    Map<String, Integer> marks = marks();
    peer("a").sendCommand("confirm first");
    peer("a").await(marks.get("a"), "DID first"::equals, "the confirmation of its action");
    lead("b");
    peer("b").sendCommand("send c mine");
    peer("c").await(marks.get("c"), "GOT b mine"::equals, "a message from the new leader");
    peer("a").sendCommand("send c stale");
    peer("a").sendCommand("confirm second");
    peer("a")
        .await(marks.get("a"), line -> line.startsWith("OUTRANKED"), "the loss of its leadership");
    peer("a").sendCommand("lead false");
    peer("a").sendCommand("send c ordinary");
    peer("c").await(marks.get("c"), "GOT a ordinary"::equals, "a message from a former leader");
    assertEquals(List.of("GOT a ordinary"), outputLines(peer("c"), marks.get("c"), "GOT a"));
    assertEquals(List.of("DID first"), outputLines(peer("a"), marks.get("a"), "DID"));
    peer("b").sendCommand("lead false");
  }

  @Test
  @Order(4)
  void frozenLeaderLosesLeadershipAndRejoinsAsNewestMember() throws Exception {
    List<String> before = List.of(lastView("b").split(","));
    String frozen = before.get(0);
    List<String> others = before.subList(1, 3);
    lead(frozen);
    setTimeout(LOSS_DETECTION_MS);
    Map<String, Integer> marks = marks();
    peer(frozen).signal("STOP");
    for (String other : others) {
      peer(other).awaitView(marks.get(other), others.toArray(String[]::new));
    }
    Map<String, Integer> after = marks();
    String next = others.get(0);
    List<Peer> running = others.stream().map(peers::get).toList();
    setTimeout(LONG_TIMEOUT_MS, running);
    lead(next);
    setTimeout(LOSS_DETECTION_MS, running);
    // The paused leader still considers itself the leader when it resumes.
    peer(frozen).sendCommand("confirm late");
    peer(frozen).sendCommand("send " + others.get(1) + " stale");
    peer(frozen).signal("CONT");
    String view = "VIEW " + String.join(",", others) + "," + frozen;
    for (Peer peer : peers.values()) {
      peer.await(after.get(peer.name), view::equals, view);
    }
    peer(frozen)
        .await(
            after.get(frozen), line -> line.startsWith("OUTRANKED"), "the loss of its leadership");
    assertEquals(List.of(), outputLines(peer(frozen), after.get(frozen), "DID"));
    assertEquals(
        List.of(), outputLines(peer(others.get(1)), after.get(others.get(1)), "GOT " + frozen));
    peer(frozen).sendCommand("lead false");
    peer(next).sendCommand("lead false");
  }

  private String lastView(String name) {
    List<String> views = outputLines(peer(name), 0, "VIEW ");
    return views.get(views.size() - 1).substring("VIEW ".length());
  }

  @Test
  @Order(5)
  void updatesViewWhenMemberCrashesLeavesOrRestarts() throws Exception {
    setTimeout(LONG_TIMEOUT_MS); // A restart and a shutdown must be noticed without a timeout.
    Map<String, Integer> marks = marks();
    peer("c").close();
    peers.put(
        "c", peer("c", keys.of("c"))); // Restart at once; the others must still see the crash.
    marks.put("c", 0);
    peer("a").awaitView(marks.get("a"), "a", "b");
    awaitFullView(marks);
    int mark = peer("a").mark();
    peer("c").sendCommand("close");
    peer("a").awaitView(mark, "a", "b");
    marks = marks();
    peers.put("c", peer("c", keys.of("c")));
    marks.put("c", 0);
    awaitFullView(marks);
  }

  @Test
  @Order(6)
  void reportsIsolationButNoMemberFailureWhileBrokerIsDown() throws Exception {
    setTimeout(LOSS_DETECTION_MS);
    disconnectAndAwaitIsolation(peers.values());
    Map<String, Integer> marks = marks();
    reconnectBroker();
    awaitFullView(marks);
    for (Peer peer : peers.values()) {
      assertEquals(
          1,
          outputLines(peer, marks.get(peer.name), "VIEW").size(),
          "views after the broker restart");
    }
    setTimeout(LONG_TIMEOUT_MS);
    peer("a").sendCommand("send c again");
    peer("c").await(marks.get("c"), "GOT a again"::equals, "a message");
  }

  @Test
  @Order(7)
  void ignoresPeerWithDifferentKey() throws Exception {
    Map<String, Integer> marks = marks();
    try (Peer outsider = peer("d", TestKeys.temporary().of("d"))) {
      outsider.awaitView(0, "d"); // The outsider sees no other member.
      outsider.sendCommand("send a obey");
      peer("a").sendCommand("send b heard");
      peer("b").await(marks.get("b"), "GOT a heard"::equals, "a message from a member");
      assertTrue(outputLines(peer("a"), marks.get("a"), "VIEW").isEmpty());
      assertFalse(outputLines(outsider, 0, "VIEW").contains("VIEW a"));
    }
  }

  /**
   * Exchanges messages between each executor and each member. A node replaces its Kafka clients
   * after it has confirmed a new timeout, and is silent meanwhile. That silence precedes an outage,
   * so it counts toward the new limit.
   */
  private void awaitNewClients(List<Peer> executors) throws Exception {
    for (Peer member : peers.values()) {
      for (Peer executor : executors) {
        exchange(member, executor);
        exchange(executor, member);
      }
    }
  }

  private static void exchange(Peer from, Peer to) throws Exception {
    int mark = to.mark();
    from.sendCommand("send " + to.name + " ready");
    to.await(mark, ("GOT " + from.name + " ready")::equals, "a message with the new timeout");
  }

  private Peer executor(String name) throws Exception {
    Map<String, String> settings = Map.of("key", keys.of(name).toString(), "role", "executor");
    return new PeerProcess(name, "kafka:" + address(), timeoutMs, settings);
  }

  @Test
  @Order(8)
  void membersSeeExecutorsButExecutorsSeeOnlyMembers() throws Exception {
    setTimeout(LONG_TIMEOUT_MS);
    Map<String, Integer> marks = marks();
    try (Peer x = executor("x");
        Peer y = executor("y")) {
      x.awaitView(0, "a", "b", "c", "x");
      y.awaitView(0, "a", "b", "c", "y");
      for (Map.Entry<String, Integer> mark : marks.entrySet()) {
        peer(mark.getKey()).awaitView(mark.getValue(), "a", "b", "c", "x", "y");
      }
      assertEquals(
          List.of("x", "y"),
          List.of(lastView("a").split(",")).subList(3, 5),
          "executors come after all members");
      x.sendCommand("send a report");
      peer("a").await(marks.get("a"), "GOT x report"::equals, "a message from an executor");
      peer("a").sendCommand("send x order");
      x.await(0, "GOT a order"::equals, "a message to an executor");

      List<Peer> all = List.of(peer("a"), peer("b"), peer("c"), x, y);
      setTimeout(LOSS_DETECTION_MS, all);
      awaitNewClients(List.of(x, y));
      disconnectAndAwaitIsolation(all);
      marks = marks();
      int mark = x.mark();
      reconnectBroker();
      x.awaitView(mark, "a", "b", "c", "x");
      for (Map.Entry<String, Integer> each : marks.entrySet()) {
        Peer peer = peer(each.getKey());
        peer.awaitView(each.getValue(), "a", "b", "c", "x", "y");
        List<String> views = outputLines(peer, each.getValue(), "VIEW");
        assertEquals(1, views.size(), "after the broker restart: " + peer.since(each.getValue()));
      }
      setTimeout(LONG_TIMEOUT_MS, all);
      x.sendCommand("send a back");
      peer("a").await(marks.get("a"), "GOT x back"::equals, "a message after reconnecting");
      lead("a");
      peer("a").sendCommand("send x on");
      x.await(0, "GOT a on"::equals, "an action after reconnecting");
      peer("a").sendCommand("lead false");
      setTimeout(LOSS_DETECTION_MS, all);

      marks = marks();
      x.signal("STOP");
      peer("a").awaitView(marks.get("a"), "a", "b", "c", "y");
      x.signal("CONT");
      peer("a").awaitView(marks.get("a"), "a", "b", "c", "x", "y");
      peer("a").sendCommand("send x later");
      x.await(0, "GOT a later"::equals, "a message after reconnecting");

      marks = marks();
      x.sendCommand("close");
      y.close(); // Kill the process, as a power loss would.
      for (Map.Entry<String, Integer> each : marks.entrySet()) {
        peer(each.getKey()).awaitView(each.getValue(), "a", "b", "c");
      }
    }
  }

  @Test
  @Order(9)
  void openTransactionOfFailedLeaderDoesNotBlockElection() throws Exception {
    setTimeout(LONG_TIMEOUT_MS);
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers",
            address(),
            "transactional.id",
            "rulemaker.test.leader",
            "transaction.timeout.ms",
            "600000");
    ByteArraySerializer bytes = new ByteArraySerializer();
    try (KafkaProducer<byte[], byte[]> lost = new KafkaProducer<>(settings, bytes, bytes)) {
      lost.initTransactions();
      lost.beginTransaction();
      for (PartitionInfo partition : lost.partitionsFor("rulemaker.test.orders")) {
        lost.send(
            new ProducerRecord<>(partition.topic(), partition.partition(), null, new byte[0]));
      }
      lost.flush();
      Map<String, Integer> marks = marks();
      peer("a").sendCommand("send b vote");
      peer("b").await(marks.get("b"), "GOT a vote"::equals, "a message from a follower");
      lead("b");
      peer("b").sendCommand("send c order");
      peer("c").await(marks.get("c"), "GOT b order"::equals, "an action from the next leader");
      peer("b").sendCommand("lead false");
      lost.close(Duration.ZERO);
    }
  }
}
