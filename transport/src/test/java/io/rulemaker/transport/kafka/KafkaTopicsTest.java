package io.rulemaker.transport.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.fixtures.BrokerSettings;
import io.rulemaker.fixtures.LocalBroker;
import io.rulemaker.transport.TestKeys;
import io.rulemaker.transport.kafka.BrokerErrors.RetriableBrokerException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests topic creation and validation against a real broker, including the error messages for
 * operators.
 */
@Tag("system")
class KafkaTopicsTest {
  private static final int TIMEOUT_MS = 30_000;

  private static LocalBroker broker;

  @BeforeAll
  static void setUp() throws Exception {
    broker = SharedBroker.get();
  }

  private static KafkaSettings settings(String cluster, int replication) {
    return new KafkaSettings(
        "a", cluster, broker.address(), Map.of(), replication, Path.of("key"), 3_000, false);
  }

  private static Admin admin() {
    return Admin.create(Map.of("bootstrap.servers", broker.address()));
  }

  private static String error(KafkaSettings settings) {
    return error(RetriableBrokerException.class, settings);
  }

  private static String error(Class<? extends Exception> kind, KafkaSettings settings) {
    String text =
        assertThrows(kind, () -> new KafkaTopics(settings, TIMEOUT_MS).ensureTopics()).getMessage();
    assertEquals(1, text.lines().count());
    return text;
  }

  @Test
  void createsTopicsOnceAndReusesThem() throws Exception {
    KafkaSettings settings = settings("first", 1);
    int partitions = new KafkaTopics(settings, TIMEOUT_MS).ensureTopics();
    assertEquals(16, partitions);
    assertEquals(partitions, new KafkaTopics(settings, TIMEOUT_MS).ensureTopics());
    try (Admin admin = admin()) {
      assertTrue(admin.listTopics().names().get().contains("rulemaker.first.presence"));
      awaitSetting(admin, settings.messagesTopic(), "max.message.bytes", "1048588");
    }
  }

  @Test
  void findsExistingTopicsWithoutCreatingAny() throws Exception {
    KafkaSettings settings = settings("found", 1);
    try (Consumer<byte[], byte[]> client = KafkaClients.consumer(settings);
        Admin admin = admin()) {
      assertEquals(0, KafkaTopics.find(settings, client));
      assertFalse(admin.listTopics().names().get().contains(settings.messagesTopic()));
      int partitions = new KafkaTopics(settings, TIMEOUT_MS).ensureTopics();
      assertEquals(partitions, KafkaTopics.find(settings, client));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "messages, cleanup.policy, compact, delete",
    "presence, message.timestamp.type, CreateTime, LogAppendTime",
    "orders, min.insync.replicas, 2, 1",
    "executors, max.message.bytes, 1000, 1000000",
  })
  void repairsWrongTopicSetting(String topic, String name, String wrong, String right)
      throws Exception {
    String cluster = "wrong-" + topic;
    KafkaSettings settings = settings(cluster, 1);
    new KafkaTopics(settings, TIMEOUT_MS).ensureTopics();
    String fullName = "rulemaker." + cluster + "." + topic;
    alter(fullName, name, wrong);

    new KafkaTopics(settings, TIMEOUT_MS).ensureTopics();

    try (Admin admin = admin()) {
      awaitSetting(admin, fullName, name, right);
    }
  }

  private static void alter(String topic, String name, String value) throws Exception {
    try (Admin admin = admin()) {
      alter(admin, topic, name, value);
    }
  }

  static void alter(Admin admin, String topic, String name, String value) throws Exception {
    Collection<AlterConfigOp> change =
        List.of(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET));
    admin
        .incrementalAlterConfigs(
            Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), change))
        .all()
        .get();
    awaitSetting(admin, topic, name, value);
  }

  /** Waits until a setting has propagated from the Kafka controller to the brokers. */
  private static void awaitSetting(Admin admin, String topic, String name, String value)
      throws Exception {
    ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    for (int i = 0; i < 100; i++) {
      var config = admin.describeConfigs(List.of(resource)).all().get().get(resource);
      if (value.equals(config.get(name).value())) {
        return;
      }
      Thread.sleep(100);
    }
    throw new AssertionError(name + " of " + topic + "  did not become  " + value);
  }

  @Test
  void membersResumeAfterTheirTopicsAreDeleted(@TempDir Path dir) throws Exception {
    TestKeys keys = new TestKeys(dir);
    Path keyOfA = keys.of("a");
    Path keyOfB = keys.of("b");
    KafkaSettings settings = settings("deleted", 1);
    try (WatchedMember a =
            new WatchedMember("a", "deleted", broker.address(), Map.of(), keyOfA, 1);
        WatchedMember b = new WatchedMember("b", "deleted", broker.address(), Map.of(), keyOfB, 1);
        Admin admin = admin()) {
      List<WatchedMember> members = List.of(a, b);
      for (WatchedMember member : members) {
        member.channel().setLossDetection(TIMEOUT_MS); // Only the deletion may isolate a member.
        member.await(0, line -> line.matches("VIEW .(a, b|b, a)."), "both members");
      }
      List<Integer> marks = List.of(a.mark(), b.mark());

      admin
          .deleteTopics(
              List.of(
                  settings.presenceTopic(),
                  settings.executorsTopic(),
                  settings.messagesTopic(),
                  settings.actionsTopic()))
          .all()
          .get();

      for (int i = 0; i < members.size(); i++) {
        WatchedMember member = members.get(i);
        String reason = member.await(marks.get(i), line -> line.startsWith("LINK"), "the reason");
        assertTrue(reason.contains("have lost records or topics"), reason);
        int isolated = member.since(0).lastIndexOf(reason);
        member.await(isolated, line -> line.matches("VIEW .(a, b|b, a)."), "both members again");
      }
      a.lead();
      a.channel().send("b", "an action".getBytes(StandardCharsets.UTF_8));
      b.await(marks.get(1), "GOT an action"::equals, "a message from the leader");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1_048_588, 100_000, 16_384})
  void deliversLargeMessagesInOrderAfterRecordLimitIsLowered(int limit, @TempDir Path dir)
      throws Exception {
    TestKeys keys = new TestKeys(dir);
    String cluster = "limit" + limit;
    try (WatchedMember a =
            new WatchedMember("a", cluster, broker.address(), Map.of(), keys.of("a"), 1);
        WatchedMember b =
            new WatchedMember("b", cluster, broker.address(), Map.of(), keys.of("b"), 1)) {
      a.channel().setLossDetection(TIMEOUT_MS);
      b.channel().setLossDetection(TIMEOUT_MS);
      a.await(0, line -> line.matches("VIEW .(a, b|b, a)."), "both members");
      alter(settings(cluster, 1).messagesTopic(), "max.message.bytes", "" + limit);
      alter(settings(cluster, 1).actionsTopic(), "max.message.bytes", "" + limit);

      for (boolean leads : List.of(false, true)) {
        int mark = b.mark();
        List<String> sent = List.of("first", "0123456".repeat(300_000), "last");
        a.channel().lead(leads);
        sent.forEach(text -> a.channel().send("b", text.getBytes(StandardCharsets.UTF_8)));

        b.await(mark, "GOT last"::equals, "the last message");
        assertEquals(
            sent.stream().map(text -> ("GOT " + text).hashCode()).toList(),
            b.since(mark).stream()
                .filter(line -> line.startsWith("GOT"))
                .map(String::hashCode)
                .toList());
      }
    }
  }

  /** The brokers accept any sequence number in the first batch that they store for a producer. */
  @RepeatedTest(value = 10, failureThreshold = 1)
  void smallBatchDoesNotOvertakeRejectedFirstBatch(@TempDir Path dir, RepetitionInfo round)
      throws Exception {
    TestKeys keys = new TestKeys(dir);
    String cluster = "first-batch-" + round.getCurrentRepetition();
    try (WatchedMember a =
            new WatchedMember("a", cluster, broker.address(), Map.of(), keys.of("a"), 1);
        WatchedMember b =
            new WatchedMember("b", cluster, broker.address(), Map.of(), keys.of("b"), 1)) {
      a.channel().setLossDetection(TIMEOUT_MS);
      b.channel().setLossDetection(TIMEOUT_MS);
      a.await(0, line -> line.matches("VIEW .(a, b|b, a)."), "both members");
      String topic = settings(cluster, 1).messagesTopic();
      alter(topic, "max.message.bytes", "16384");
      try (var other = MessageSender.producer(settings(cluster, 1), Map.of())) {
        for (var partition : other.partitionsFor(topic)) { // An empty partition is stricter.
          other.send(new ProducerRecord<>(topic, partition.partition(), null, new byte[1])).get();
        }
      }

      // The parts fill one batch and begin a second one, which is below the limit.
      String text = "x".repeat(128 << 10);
      a.channel().send("b", text.getBytes(StandardCharsets.UTF_8));

      b.await(0, ("GOT " + text)::equals, "the message");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void repairsRecordLimitThatIsLoweredTooFar(boolean leads, @TempDir Path dir) throws Exception {
    TestKeys keys = new TestKeys(dir);
    KafkaSettings settings = settings("too-low-" + leads, 1);
    String topic = leads ? settings.actionsTopic() : settings.messagesTopic();
    String cluster = settings.cluster();
    try (Admin admin = admin();
        WatchedMember a =
            new WatchedMember("a", cluster, broker.address(), Map.of(), keys.of("a"), 1);
        WatchedMember b =
            new WatchedMember("b", cluster, broker.address(), Map.of(), keys.of("b"), 1)) {
      a.channel().setLossDetection(TIMEOUT_MS);
      b.channel().setLossDetection(TIMEOUT_MS);
      a.await(0, line -> line.matches("VIEW .(a, b|b, a)."), "both members");
      alter(admin, topic, "max.message.bytes", "2000");
      awaitSetting(admin, topic, "max.message.bytes", "2000");

      a.channel().lead(leads);
      a.channel().send("b", new byte[5_000]);

      awaitSetting(admin, topic, "max.message.bytes", "1000000");
    }
  }

  @Test
  void warnsIfReplicationFactorIsLowerThanConfigured(@TempDir Path dir) throws Exception {
    Path key = new TestKeys(dir).of("a");
    new KafkaTopics(settings("copies", 1), TIMEOUT_MS).ensureTopics();
    try (WatchedMember member =
        new WatchedMember("a", "copies", broker.address(), Map.of(), key, 3)) {
      member.awaitView(0);
      assertEquals(
          List.of(
              "LOG Topics [rulemaker.copies.executors, rulemaker.copies.messages,"
                  + " rulemaker.copies.orders, rulemaker.copies.presence] have replication"
                  + " factor 1, but node.yaml specifies 3: losing a broker may stop the"
                  + " cluster; add replicas with kafka-reassign-partitions.sh, or set"
                  + " replication to 1"),
          member.since(0).stream().filter(line -> line.startsWith("LOG Topics")).toList());
    }
  }

  @Test
  void reportsMissingTransactionCoordinator(@TempDir Path dir) throws Exception {
    BrokerSettings defaults =
        BrokerSettings.alone().with(Map.of("transaction.state.log.replication.factor", "3"));
    String jars = System.getProperty("java.class.path");
    try (LocalBroker singleBroker = new LocalBroker(dir, jars, List.of(), defaults)) {
      singleBroker.awaitStart();
      KafkaSettings settings =
          new KafkaSettings(
              "a", "x", singleBroker.address(), Map.of(), 1, Path.of("key"), 3_000, false);
      String line =
          assertThrows(
                  RetriableBrokerException.class,
                  () -> new KafkaTopics(settings, 3_000).ensureTopics())
              .getMessage();
      assertEquals(
          "brokers '"
              + singleBroker.address()
              + "' are reachable, but no transaction coordinator is available; check that"
              + " topic '__transaction_state' has a leader, and that"
              + " transaction.state.log.replication.factor does not exceed the number of"
              + " brokers",
          line);
    }
  }

  @Test
  void repairsTopicsThatHaveDefaultSettingsOfBrokers() throws Exception {
    KafkaSettings settings = settings("third", 1);
    try (Admin admin = admin()) {
      List<NewTopic> topics =
          List.of(
              new NewTopic(settings.presenceTopic(), 3, (short) 1),
              new NewTopic(settings.messagesTopic(), 1, (short) 1));
      admin.createTopics(topics).all().get();

      assertEquals(16, new KafkaTopics(settings, TIMEOUT_MS).ensureTopics());

      awaitSetting(admin, settings.presenceTopic(), "message.timestamp.type", "LogAppendTime");
      awaitSetting(admin, settings.messagesTopic(), "retention.ms", "3600000");
    }
  }

  @Test
  void reportsTooFewBrokersForReplicationFactor() {
    String text = error(settings("fourth", 3));
    assertTrue(text.contains("cannot provide replication factor 3"), text);
    assertTrue(text.endsWith("start more brokers, or lower replication in node.yaml"), text);
  }

  @Test
  void reportsAddressOfUnreachableBrokers() {
    KafkaSettings nowhere =
        new KafkaSettings("a", "x", "127.0.0.1:1", Map.of(), 1, Path.of("key"), 3_000, false);
    assertEquals(
        "brokers '127.0.0.1:1' are unreachable (127.0.0.1:1: Connection refused);"
            + " check bootstrap in node.yaml, and that a broker is running and listens on that port",
        assertThrows(
                RetriableBrokerException.class,
                () -> new KafkaTopics(nowhere, 1_000).ensureTopics())
            .getMessage());
  }

  @Test
  void reportsUnknownHostOrInvalidClientProperty() {
    KafkaSettings unknown =
        new KafkaSettings(
            "a", "x", "no-such-host.invalid:9092", Map.of(), 1, Path.of("k"), 3_000, false);
    assertEquals(
        "brokers 'no-such-host.invalid:9092' cannot be resolved; check bootstrap in"
            + " node.yaml, and name resolution",
        error(unknown));
    KafkaSettings wrong =
        new KafkaSettings(
            "a",
            "x",
            broker.address(),
            Map.of("security.protocol", "TELEPATHY"),
            1,
            Path.of("k"),
            3_000,
            false);
    String fatal = error(LinkException.class, wrong);
    assertTrue(fatal.contains("TELEPATHY"), fatal);
  }
}
