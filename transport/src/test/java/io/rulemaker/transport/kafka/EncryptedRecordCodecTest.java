package io.rulemaker.transport.kafka;

import static com.google.common.primitives.Bytes.concat;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.fixtures.GoldenFile;
import io.rulemaker.transport.MemberChannel.Arrival;
import io.rulemaker.transport.TestKeys;
import io.rulemaker.transport.identity.Bytes;
import io.rulemaker.transport.identity.KeyExchange;
import io.rulemaker.transport.identity.MessageAuthenticator;
import io.rulemaker.transport.identity.NodeIdentity;
import io.rulemaker.transport.kafka.PresenceTracker.Presence;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Verifies that an attacker without the key cannot inject messages by writing to the topics or
 * replaying records.
 */
class EncryptedRecordCodecTest {
  private static final byte[] ACTION = "an action".getBytes(StandardCharsets.UTF_8);

  private static final Presence PRESENT = Presences.member("a", "a1", 3, 20);
  private static final TestKeys KEYS = TestKeys.temporary();

  private final EncryptedRecordCodec a = records("a", "a1", KEYS.identity("a"));
  private final EncryptedRecordCodec b = records("b", "b1", KEYS.identity("b"));

  /** Returns a codec that labels its records with a node name, whichever key it has. */
  private static EncryptedRecordCodec records(String node, String instance, NodeIdentity key) {
    KafkaSettings settings =
        new KafkaSettings(node, "demo", "k:1", Map.of(), 1, Path.of("node.key"), 3_000, false);
    return new EncryptedRecordCodec(settings, instance, new RecordCipher(key, "demo"));
  }

  private void assertRejected(
      EncryptedRecordCodec reader, EncryptedRecordCodec writer, String name) {
    Presence present = Presences.member(name, name + "1", -1, 20);
    assertTrue(
        reader.message(read(writer.message("a", "a1", ACTION).orElseThrow())).isEmpty(), name);
    assertTrue(reader.presence(read(writer.presence(present))).isEmpty(), name);
    assertTrue(reader.executorPresence(read(writer.executorPresence(present))).isEmpty(), name);
  }

  @Test
  void executorExchangesRecordsWithMembers() {
    EncryptedRecordCodec x = records("x", "x1", KEYS.identity("x"));
    Presence executor = Presences.executor("x", "x1", -1, 20);
    Presence member = Presences.member("b", "b1", -1, 20);
    assertTrue(a.message(read(x.message("a", "a1", ACTION).orElseThrow())).isPresent());
    assertTrue(x.message(read(a.message("x", "x1", ACTION).orElseThrow())).isPresent());
    assertTrue(b.executorPresence(read(x.executorPresence(executor))).isPresent());
    assertTrue(x.presence(read(b.presence(member))).isPresent());
    assertTrue(a.presence(read(x.presence(executor))).isEmpty(), "x is not a member");
    Presence posing = Presences.member("x", "x1", -1, 20);
    assertEquals(Optional.empty(), b.executorPresence(read(x.executorPresence(posing))));
  }

  @Test
  void verifiesOnlyFirstAuthenticationTagAddressedToThisMember() {
    RecordCipher x = new RecordCipher(KEYS.identity("x"), "demo");
    RecordCipher reader = new RecordCipher(KEYS.identity("b"), "demo");
    RecordCipher.Label label = new RecordCipher.Label("attendance", "x", "x1", "", "", 1);
    byte[] right = x.tagForMembers(label, ACTION);
    byte[] wrong = x.tagForMembers(new RecordCipher.Label("other", "x", "x1", "", "", 1), ACTION);
    byte[] tags = Arrays.copyOfRange(right, Bytes.withLength(ACTION).length, right.length);

    assertTrue(reader.verifyTag(label, concat(right, tags)).isPresent());
    assertTrue(reader.verifyTag(label, concat(wrong, tags)).isEmpty());
  }

  @Test
  void executorCannotImpersonateOtherNodes() {
    for (String other : List.of("b", "y")) {
      assertRejected(a, records(other, other + "1", KEYS.identity("x")), other);
    }
    Presence leave = Presences.leavingMember("b", "b1", 3, 20);
    ProducerRecord<byte[], byte[]> forged = records("b", "b1", KEYS.identity("x")).presence(leave);
    assertTrue(records("y", "y1", KEYS.identity("y")).presence(read(forged)).isEmpty());
  }

  @Test
  void rejectsRemovedMemberAndWritesNothingToIt(@TempDir Path directory) throws IOException {
    TestKeys keys = new TestKeys(directory);
    keys.remove("a", "c");
    EncryptedRecordCodec reader = records("a", "a1", keys.identity("a"));

    assertRejected(reader, records("c", "c1", keys.identity("c")), "c");
    assertEquals(Optional.empty(), reader.message("c", "c1", ACTION));
  }

  @Test
  void executorCannotSuppressMessagesByUsingMembersInstanceId() {
    EncryptedRecordCodec x = records("x", "b1", KEYS.identity("x"));
    assertTrue(a.message(read(x.message("a", "a1", ACTION).orElseThrow())).isPresent());

    assertTrue(a.message(read(b.message("a", "a1", ACTION).orElseThrow())).isPresent());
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
    ProducerRecord<byte[], byte[]> message = a.message("b", "b1", ACTION).orElseThrow();
    assertFalse(new String(message.value(), StandardCharsets.ISO_8859_1).contains("action"));
    Arrival.Bytes arrival = b.message(read(message)).orElseThrow();
    assertEquals("a", arrival.sender());
    assertArrayEquals(ACTION, arrival.body());
    assertTrue(b.message(read(message)).isEmpty(), "a duplicate is ignored");
    assertTrue(
        records("c", "c1", KEYS.identity("c")).message(read(message)).isEmpty(),
        "another receiver");
    assertTrue(
        records("b", "b2", KEYS.identity("b")).message(read(message)).isEmpty(),
        "a later instance of the receiver");
  }

  @Test
  void rejectsOutOfOrderMessage() {
    ProducerRecord<byte[], byte[]> first = a.message("b", "b1", ACTION).orElseThrow();
    ProducerRecord<byte[], byte[]> second = a.message("b", "b1", ACTION).orElseThrow();
    assertTrue(b.message(read(second)).isPresent());
    assertTrue(b.message(read(first)).isEmpty());
  }

  @Test
  void rejectsRecordsEncryptedWithDifferentKey() {
    EncryptedRecordCodec outsider = records("a", "a1", TestKeys.temporary().identity("a"));
    assertTrue(b.message(read(outsider.message("b", "b1", ACTION).orElseThrow())).isEmpty());
    assertTrue(b.presence(read(outsider.presence(Presences.member("a", "a1", -1, 20)))).isEmpty());
  }

  @Test
  void rejectsRecordWithTamperedHeaderOrBody() {
    for (String header : new String[] {"from", "from-instance", "number", "to-instance", "to"}) {
      ProducerRecord<byte[], byte[]> message = a.message("c", "c1", ACTION).orElseThrow();
      message.headers().remove("to").add("to", new byte[] {'b'});
      message.headers().remove("to-instance").add("to-instance", new byte[] {'b', '1'});
      message.headers().remove(header).add(header, new byte[] {'b', '1'});
      assertTrue(b.message(read(message)).isEmpty(), header);
    }
    ProducerRecord<byte[], byte[]> message = a.message("b", "b1", ACTION).orElseThrow();
    message.value()[message.value().length - 1] ^= 1;
    assertTrue(b.message(read(message)).isEmpty());
  }

  @Test
  void rejectsHeartbeatWithWrongSenderOrRecordType() {
    ProducerRecord<byte[], byte[]> presence = a.presence(Presences.member("a", "a1", 3, 20));
    assertEquals(3, b.presence(read(presence)).orElseThrow().rank());
    assertTrue(b.presence(read(a.presence(Presences.member("c", "c1", 3, 20)))).isEmpty());
    assertTrue(b.presence(read(a.message("b", "b1", ACTION).orElseThrow())).isEmpty());
  }

  /**
   * An attacker without the key replays a failed member's record to a member that started after the
   * record was written.
   */
  @Test
  void rejectsReplayOfHeartbeatWrittenBeforeReaderStarted() {
    ProducerRecord<byte[], byte[]> joined = a.presence(Presences.member("a", "a1", -1, 7));
    ProducerRecord<byte[], byte[]> beat = a.presence(Presences.member("a", "a1", 8, 9));
    b.setStartOffset("rulemaker.demo.presence", 10);
    assertTrue(b.presence(read(joined)).isEmpty());
    assertTrue(b.presence(read(beat)).isEmpty());
    ProducerRecord<byte[], byte[]> alive = a.presence(Presences.member("a", "a1", 8, 10));
    assertTrue(b.presence(read(alive)).isPresent());
  }

  @Test
  void acceptsNextTokenOfChainInsteadOfSignature() {
    assertTrue(b.presence(read(a.presence(PRESENT))).isPresent());
    for (int i = 0; i < 3; i++) {
      assertEquals(Optional.of(PRESENT), b.presence(withBrokenSignature(a.presence(PRESENT))));
    }
  }

  @Test
  void requiresSignatureAfterStateChangeOrMissedHeartbeat() {
    b.presence(read(a.presence(PRESENT)));
    ProducerRecord<byte[], byte[]> leave = a.presence(Presences.leavingMember("a", "a1", 3, 20));
    assertEquals(Optional.empty(), b.presence(withBrokenSignature(leave)));
    assertTrue(b.presence(read(leave)).orElseThrow().leaving());

    b.presence(read(a.presence(PRESENT)));
    a.presence(PRESENT);
    ProducerRecord<byte[], byte[]> afterGap = a.presence(PRESENT);
    assertEquals(Optional.empty(), b.presence(withBrokenSignature(afterGap)));
    assertEquals(Optional.of(PRESENT), b.presence(read(afterGap)));
  }

  @Test
  void replayedOrRenumberedHeartbeatsDoNotKeepFailedMemberAlive() {
    List<ProducerRecord<byte[], byte[]>> beats =
        List.of(a.presence(PRESENT), a.presence(PRESENT), a.presence(PRESENT));
    beats.forEach(beat -> assertTrue(b.presence(read(beat)).isPresent()));

    for (ProducerRecord<byte[], byte[]> beat : beats) {
      assertEquals(Optional.empty(), b.presence(read(beat)));
      beat.headers().remove("number").add("number", new byte[] {'4'});
      assertEquals(Optional.empty(), b.presence(read(beat)));
    }
  }

  /** Changes the last byte of the signed JSON, which is followed by the token. */
  private static ConsumerRecord<byte[], byte[]> withBrokenSignature(
      ProducerRecord<byte[], byte[]> heartbeat) {
    byte[] value = heartbeat.value().clone();
    value[HeartbeatChain.withoutToken(value).length - 1] ^= 1;
    return read(heartbeat, value, heartbeat.headers());
  }

  @Test
  void revocationEndsChain(@TempDir Path directory) throws IOException {
    TestKeys keys = new TestKeys(directory);
    NodeIdentity identity = keys.identity("b");
    EncryptedRecordCodec reader = records("b", "b1", identity);
    EncryptedRecordCodec writer = records("a", "a1", keys.identity("a"));
    assertTrue(reader.presence(read(writer.presence(PRESENT))).isPresent());

    keys.remove("c", "a");
    exchange(identity).receive("c", exchange(keys.identity("c")).announcement());

    assertEquals(Optional.empty(), reader.presence(read(writer.presence(PRESENT))));
  }

  private static KeyExchange exchange(NodeIdentity identity) {
    return new KeyExchange(identity, new MessageAuthenticator(identity));
  }

  @Test
  void readsAndWritesGoldenRecords(@TempDir Path directory) throws Exception {
    EncryptedRecordCodec writer = records("a", "a1", TestKeys.golden("a", directory));
    Presence presence = Presences.executor("a", "a1", -1, 20);
    List<ProducerRecord<byte[], byte[]>> written =
        List.of(
            writer.message("b", "b1", ACTION).orElseThrow(),
            writer.action("b", "b1", ACTION).orElseThrow(),
            EncryptedRecordCodec.stamped(writer.executorPresence(presence), 375),
            writer.announcement(ACTION));
    new GoldenFile("kafka-records.txt")
        .assertMatches(written.stream().map(it -> describe(it)).collect(Collectors.joining("\n")));

    EncryptedRecordCodec reader = records("b", "b1", TestKeys.golden("b", directory));
    assertTrue(reader.message(read(written.get(0))).isPresent());
    assertTrue(reader.action(read(written.get(1))).isPresent());
    assertEquals(Optional.of(presence), reader.executorPresence(read(written.get(2))));
    assertEquals(Optional.of("a"), EncryptedRecordCodec.announcer(read(written.get(3))));

    // A signature is random, so a member's golden heartbeat can only be read.
    GoldenFile golden = new GoldenFile("kafka-heartbeat.hex");
    ProducerRecord<byte[], byte[]> beat = writer.presence(presence);
    golden.rewriteIfRequested(HexFormat.of().formatHex(beat.value()) + "\n");
    byte[] signed = golden.bytes();
    assertEquals(Optional.of(presence), reader.presence(read(beat, signed, beat.headers())));
  }

  private static String describe(ProducerRecord<byte[], byte[]> record) {
    StringBuilder text = new StringBuilder(record.topic()).append('\n');
    for (Header header : record.headers()) {
      text.append(header.key() + "=" + new String(header.value(), StandardCharsets.UTF_8) + "\n");
    }
    return text + HexFormat.of().formatHex(record.value()) + "\n";
  }

  @Test
  void ignoresUnsupportedFormatAndGarbage() {
    ProducerRecord<byte[], byte[]> keys = a.announcement(ACTION);
    keys.headers().remove("format").add("format", new byte[] {'6'});
    assertEquals(Optional.empty(), EncryptedRecordCodec.announcer(read(keys)));
    ProducerRecord<byte[], byte[]> message = a.message("b", "b1", ACTION).orElseThrow();
    message.headers().remove("format").add("format", new byte[] {'1'});
    assertTrue(b.message(read(message)).isEmpty());
    ProducerRecord<byte[], byte[]> bare =
        new ProducerRecord<>("rulemaker.demo.presence", 0, null, new byte[0]);
    assertTrue(b.presence(read(bare)).isEmpty());
    assertTrue(b.message(read(bare)).isEmpty());
    assertTrue(b.message(read(a.leadershipCheck())).isEmpty());
  }
}
