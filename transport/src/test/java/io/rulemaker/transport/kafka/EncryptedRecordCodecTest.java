package io.rulemaker.transport.kafka;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.transport.MemberChannel.Arrival;
import io.rulemaker.transport.kafka.PresenceTracker.Presence;
import io.rulemaker.transport.kafka.RecordCipher.Label;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;

/**
 * Verifies that an attacker without the key cannot inject messages by writing to the topics or
 * replaying records.
 */
class EncryptedRecordCodecTest {
  private static final byte[] ACTION = "an action".getBytes(StandardCharsets.UTF_8);

  private final EncryptedRecordCodec a = records("a", "a1", 1);
  private final EncryptedRecordCodec b = records("b", "b1", 1);

  private static EncryptedRecordCodec records(String node, String instance, int key) {
    KafkaSettings settings =
        new KafkaSettings(node, "demo", "k:1", Map.of(), 1, Path.of("cluster.key"), 3_000, false);
    byte[] secret = new byte[32];
    secret[0] = (byte) key;
    return new EncryptedRecordCodec(settings, instance, new RecordCipher(by -> secret, "demo"));
  }

  /**
   * Returns the codec of an executor, which has its own secret and the one shared by all nodes, but
   * not the members' secret.
   */
  private static EncryptedRecordCodec executor(String node, String claimed) {
    KafkaSettings settings =
        new KafkaSettings(claimed, "demo", "k:1", Map.of(), 1, Path.of("x.key"), 3_000, true);
    RecordCipher.Secrets secrets = by -> secret(by.equals(RecordCipher.ALL) ? by : node);
    return new EncryptedRecordCodec(settings, claimed + "1", new RecordCipher(secrets, "demo"));
  }

  private static EncryptedRecordCodec member(String node) {
    KafkaSettings settings =
        new KafkaSettings(node, "demo", "k:1", Map.of(), 1, Path.of("cluster.key"), 3_000, false);
    return new EncryptedRecordCodec(
        settings, node + "1", new RecordCipher(EncryptedRecordCodecTest::secret, "demo"));
  }

  private static byte[] secret(String by) {
    return Arrays.copyOf(("secret of " + by).getBytes(StandardCharsets.UTF_8), 32);
  }

  @Test
  void executorCannotImpersonateOtherNodes() {
    EncryptedRecordCodec reader = member("a");
    reader.setExecutors(Set.of("x"));
    EncryptedRecordCodec x = executor("x", "x");
    assertTrue(reader.message(read(x.message("a", "a1", ACTION))).isPresent());
    assertTrue(x.message(read(reader.message("x", "x1", ACTION))).isPresent());
    for (String other : new String[] {"b", "y"}) {
      EncryptedRecordCodec forger = executor("x", other);
      assertTrue(reader.message(read(forger.message("a", "a1", ACTION))).isEmpty(), other);
      Presence present = new Presence(other, other + "1", -1, false, false, 20);
      assertTrue(reader.presence(read(forger.presence(present))).isEmpty(), other);
      assertTrue(reader.executorPresence(read(forger.executorPresence(present))).isEmpty(), other);
    }
    Presence present = new Presence("b", "b1", -1, false, false, 20);
    assertTrue(reader.presence(read(member("b").presence(present))).isPresent());
    assertTrue(x.presence(read(member("b").presence(present))).isPresent(), "presence");
  }

  @Test
  void executorCannotSuppressMessagesByUsingMembersInstanceId() {
    EncryptedRecordCodec reader = member("a");
    Label label = new Label("message", "x", "b1", "a", "a1", 1_000_000);
    assertTrue(reader.message(writtenBy("x", label, ACTION)).isPresent());

    assertTrue(reader.message(read(member("b").message("a", "a1", ACTION))).isPresent());
  }

  @Test
  void executorCannotForgeRecordsByNamingItselfAsReceiver() throws IOException {
    Presence leave = new Presence("y", "y1", 3, true, true, 20);
    byte[] body = new ObjectMapper().writeValueAsBytes(leave);
    Label label = new Label("attendance", "y", "y1", "x", "", 1);
    EncryptedRecordCodec reader = member("a");

    assertEquals(Optional.empty(), reader.executorPresence(writtenBy("x", label, body)));
    assertEquals(Optional.of(leave), reader.executorPresence(writtenBy("y", label, body)));
  }

  @Test
  void memberRejectsMessageEncryptedWithExecutorSecretOfItsOwnName() {
    Label label = new Label("message", "b", "b1", "a", "a1", 1);

    assertEquals(Optional.empty(), member("a").message(writtenBy("a", label, ACTION)));
  }

  /** Returns a record with an arbitrary label, encrypted with the secret of an executor. */
  private static ConsumerRecord<byte[], byte[]> writtenBy(
      String executor, Label label, byte[] body) {
    RecordCipher cipher = new RecordCipher(EncryptedRecordCodecTest::secret, "demo");
    ProducerRecord<byte[], byte[]> record =
        new ProducerRecord<>("topic", cipher.encrypt(executor, label, body));
    Map.of(
            "format", "2",
            "by", executor,
            "from", label.from(),
            "from-instance", label.fromInstance(),
            "to", label.to(),
            "to-instance", label.toInstance(),
            "number", String.valueOf(label.number()))
        .forEach(
            (name, value) -> record.headers().add(name, value.getBytes(StandardCharsets.UTF_8)));
    return read(record);
  }

  private static ConsumerRecord<byte[], byte[]> read(ProducerRecord<byte[], byte[]> written) {
    return read(written, written.value(), written.headers());
  }

  private static ConsumerRecord<byte[], byte[]> read(
      ProducerRecord<byte[], byte[]> written, byte[] value, Headers headers) {
    return new ConsumerRecord<>(
        written.topic(),
        0,
        20,
        1,
        TimestampType.LOG_APPEND_TIME,
        0,
        value.length,
        written.key(),
        value,
        headers,
        Optional.empty());
  }

  @Test
  void deliversMessageOnceAndOnlyToAddressedInstance() {
    ProducerRecord<byte[], byte[]> message = a.message("b", "b1", ACTION);
    assertFalse(new String(message.value(), StandardCharsets.ISO_8859_1).contains("action"));
    Arrival.Bytes arrival = (Arrival.Bytes) b.message(read(message)).orElseThrow();
    assertEquals("a", arrival.sender());
    assertArrayEquals(ACTION, arrival.body());
    assertTrue(b.message(read(message)).isEmpty(), "a duplicate is ignored");
    assertTrue(records("c", "c1", 1).message(read(message)).isEmpty(), "another receiver");
    assertTrue(
        records("b", "b2", 1).message(read(message)).isEmpty(), "a later instance of the receiver");
  }

  @Test
  void rejectsOutOfOrderMessage() {
    ProducerRecord<byte[], byte[]> first = a.message("b", "b1", ACTION);
    ProducerRecord<byte[], byte[]> second = a.message("b", "b1", ACTION);
    assertTrue(b.message(read(second)).isPresent());
    assertTrue(b.message(read(first)).isEmpty());
  }

  @Test
  void rejectsRecordsEncryptedWithDifferentKey() {
    EncryptedRecordCodec outsider = records("a", "a1", 2);
    assertTrue(b.message(read(outsider.message("b", "b1", ACTION))).isEmpty());
    assertTrue(
        b.presence(read(outsider.presence(new Presence("a", "a1", -1, false, false, 20))))
            .isEmpty());
  }

  @Test
  void rejectsRecordWithTamperedHeaderOrBody() {
    for (String header : new String[] {"from", "from-instance", "number", "to-instance", "to"}) {
      ProducerRecord<byte[], byte[]> message = a.message("c", "c1", ACTION);
      message.headers().remove("to").add("to", new byte[] {'b'});
      message.headers().remove("to-instance").add("to-instance", new byte[] {'b', '1'});
      message.headers().remove(header).add(header, new byte[] {'b', '1'});
      assertTrue(b.message(read(message)).isEmpty(), header);
    }
    ProducerRecord<byte[], byte[]> message = a.message("b", "b1", ACTION);
    message.value()[0] ^= 1;
    assertTrue(b.message(read(message)).isEmpty());
  }

  @Test
  void rejectsHeartbeatWithWrongSenderOrRecordType() {
    ProducerRecord<byte[], byte[]> presence =
        a.presence(new Presence("a", "a1", 3, false, false, 20));
    assertEquals(3, b.presence(read(presence)).orElseThrow().rank());
    assertTrue(
        b.presence(read(a.presence(new Presence("c", "c1", 3, false, false, 20)))).isEmpty());
    assertTrue(b.presence(read(a.message("b", "b1", ACTION))).isEmpty());
  }

  /**
   * An attacker without the key replays a failed member's record to a member that started after the
   * record was written.
   */
  @Test
  void rejectsReplayOfHeartbeatWrittenBeforeReaderStarted() {
    ProducerRecord<byte[], byte[]> joined =
        a.presence(new Presence("a", "a1", -1, false, false, 7));
    ProducerRecord<byte[], byte[]> beat = a.presence(new Presence("a", "a1", 8, false, false, 9));
    b.setStartOffset("rulemaker.demo.presence", 10);
    assertTrue(b.presence(read(joined)).isEmpty());
    assertTrue(b.presence(read(beat)).isEmpty());
    ProducerRecord<byte[], byte[]> alive = a.presence(new Presence("a", "a1", 8, false, false, 10));
    assertTrue(b.presence(read(alive)).isPresent());
  }

  @Test
  void ignoresUnsupportedFormatAndGarbage() {
    ProducerRecord<byte[], byte[]> message = a.message("b", "b1", ACTION);
    message.headers().remove("format").add("format", new byte[] {'1'});
    assertTrue(b.message(read(message)).isEmpty());
    ProducerRecord<byte[], byte[]> bare =
        new ProducerRecord<>("rulemaker.demo.presence", 0, null, new byte[0]);
    assertTrue(b.presence(read(bare)).isEmpty());
    assertTrue(b.message(read(bare)).isEmpty());
    assertTrue(b.message(read(a.leadershipCheck())).isEmpty());
  }
}
