package io.rulemaker.transport.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.fixtures.BrokerSettings;
import io.rulemaker.fixtures.LocalBroker;
import io.rulemaker.transport.TestKeys;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests two members on three brokers with replicated topics. The members keep working if one broker
 * fails. If two fail, the members wait, and resume when a majority of the brokers is back.
 */
@Tag("long")
class ThreeBrokersTest {
  private static final int LOSS_DETECTION_MS = 2_000;

  @TempDir Path directory;
  private final List<LocalBroker> brokers = new ArrayList<>();

  private void start() throws Exception {
    for (BrokerSettings each : BrokerSettings.together(3)) {
      Path own = Files.createDirectory(directory.resolve("k" + brokers.size()));
      brokers.add(new LocalBroker(own, System.getProperty("java.class.path"), List.of(), each));
    }
    for (LocalBroker broker : brokers) {
      broker.awaitStart();
    }
  }

  private WatchedMember member(String name, TestKeys keys) throws Exception {
    return new WatchedMember(
        new KafkaSettings(
            name, "three", addresses(), Map.of(), 3, keys.of(name), LOSS_DETECTION_MS, false));
  }

  /**
   * Starts a member after {@code senior} has joined, so that the new member is second in the join
   * order.
   */
  private WatchedMember joinAfter(WatchedMember senior, String name, TestKeys keys)
      throws Exception {
    senior.await(0, line -> line.startsWith("VIEW"), "its first view");
    return member(name, keys);
  }

  @AfterEach
  void tearDown() {
    brokers.forEach(LocalBroker::close);
  }

  private String addresses() {
    return brokers.stream().map(LocalBroker::address).collect(Collectors.joining(","));
  }

  /**
   * Returns the broker that leads a topic's only partition. Stopping that broker disrupts the
   * members most.
   */
  private LocalBroker leaderOf(String topic) throws Exception {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", addresses()))) {
      int id =
          admin
              .describeTopics(List.of(topic))
              .allTopicNames()
              .get()
              .get(topic)
              .partitions()
              .get(0)
              .leader()
              .id();
      return brokers.get(id - 1);
    }
  }

  @Test
  void membersWorkWheneverMajorityOfBrokersIsUp() throws Exception {
    start();
    TestKeys keys = new TestKeys(directory.resolve("keys"));
    try (WatchedMember a = member("a", keys);
        WatchedMember b = joinAfter(a, "b", keys)) {
      a.await(0, "VIEW [a, b]"::equals, "a view of both members");
      b.await(0, "VIEW [a, b]"::equals, "a view of both members");
      confirmAction(a, "first");

      int markA = a.mark();
      int markB = b.mark();
      LocalBroker lost = leaderOf("rulemaker.three.presence");
      lost.close();
      message(a, b, markB, "without one broker");
      confirmAction(a, "second");
      awaitFullView(a);
      awaitFullView(b);
      assertNoMemberReportedLost(a.since(markA));

      markA = a.mark();
      markB = b.mark();
      a.channel().lead(true);
      LocalBroker next = leaderOf("rulemaker.three.presence");
      next.close();
      a.await(markA, "ISOLATED [a]"::equals, "its isolation");
      b.await(markB, "ISOLATED [b]"::equals, "its isolation");
      a.await(markA, line -> line.endsWith(" ms. Reconnecting"), "the reconnection message");
      // This action expires during the outage, so it must never run.
      a.channel().confirm(() -> a.addLine("DID late"));

      markA = a.mark();
      markB = b.mark();
      next.begin();
      next.awaitStart();
      a.await(markA, "VIEW [a, b]"::equals, "a view in the original order");
      b.await(markB, "VIEW [a, b]"::equals, "a view in the original order");
      assertNoMemberReportedLost(a.since(markA));
      // Step down, as a real member does when the brokers do not confirm its writes.
      a.channel().lead(false);
      message(a, b, markB, "two of three again");
      confirmAction(a, "third");
      assertEquals(
          List.of("DID first", "DID second", "DID third"),
          a.since(0).stream().filter(line -> line.startsWith("DID")).toList());
    }
  }

  /**
   * Waits until the members see each other again; they may be isolated until another broker takes
   * over.
   */
  private static void awaitFullView(WatchedMember member) throws InterruptedException {
    for (int i = 0; i < 600 && !hasFullView(member); i++) {
      Thread.sleep(100);
    }
    assertTrue(hasFullView(member), member.since(0)::toString);
  }

  private static boolean hasFullView(WatchedMember member) {
    List<String> views =
        member.since(0).stream()
            .filter(line -> line.startsWith("VIEW") || line.startsWith("ISOLATED"))
            .toList();
    return !views.isEmpty() && views.get(views.size() - 1).equals("VIEW [a, b]");
  }

  private static void assertNoMemberReportedLost(List<String> lines) {
    assertFalse(lines.contains("VIEW [a]"), lines::toString);
    assertFalse(lines.contains("VIEW [b, a]"), lines::toString);
    assertTrue(
        lines.stream().noneMatch(line -> line.contains("consider it lost")), lines::toString);
  }

  /**
   * Resends a message until it arrives, as members do, because a broker failure can lose messages.
   */
  private static void message(WatchedMember from, WatchedMember to, int mark, String text)
      throws Exception {
    for (int i = 0; i < 100 && !to.since(mark).contains("GOT " + text); i++) {
      from.channel().send("b", text.getBytes(StandardCharsets.UTF_8));
      Thread.sleep(200);
    }
    to.await(mark, ("GOT " + text)::equals, text);
  }

  /** Briefly takes the leadership and runs an action that requires confirmed leadership. */
  private static void confirmAction(WatchedMember member, String what) throws Exception {
    for (int i = 0; i < 100; i++) {
      int mark = member.mark();
      member.channel().lead(true);
      member.channel().confirm(() -> member.addLine("DID " + what));
      String tearDown =
          member.await(
              mark,
              line -> line.equals("DID " + what) || line.startsWith("OUTRANKED"),
              "the confirmation or rejection of its action");
      member.channel().lead(false);
      if (tearDown.startsWith("DID")) {
        return;
      }
    }
    throw new AssertionError("the member never became the leader");
  }
}
