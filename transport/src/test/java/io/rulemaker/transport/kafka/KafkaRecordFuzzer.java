package io.rulemaker.transport.kafka;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.rulemaker.transport.TestKeys;
import io.rulemaker.transport.identity.KeyExchange;
import io.rulemaker.transport.identity.MessageAuthenticator;
import io.rulemaker.transport.identity.NodeIdentity;
import io.rulemaker.transport.kafka.PresenceTracker.Presence;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Fuzzes the records that a client without the key can write to the topics. */
class KafkaRecordFuzzer {
  private static final TestKeys KEYS = TestKeys.temporary();
  private static final NodeIdentity WRITER = KEYS.identity("a");
  private static final NodeIdentity READER = KEYS.identity("b");

  private static EncryptedRecordCodec codec(NodeIdentity identity) {
    String node = identity.node();
    KafkaSettings settings =
        new KafkaSettings(node, "demo", "k:1", Map.of(), 1, Path.of("node.key"), 3_000, false);
    return new EncryptedRecordCodec(settings, node, new RecordCipher(identity, "demo"));
  }

  /** The first byte selects a header or the value of a genuine record, and the rest replaces it. */
  @FuzzTest(maxDuration = "10m")
  void tamperedRecord(byte[] data) {
    if (data.length == 0) {
      return;
    }
    byte[] replacement = Arrays.copyOfRange(data, 1, data.length);
    new KeyExchange(READER, new MessageAuthenticator(READER)).receive("a", replacement);
    EncryptedRecordCodec writer = codec(WRITER);
    EncryptedRecordCodec reader = codec(READER);
    for (ProducerRecord<byte[], byte[]> genuine :
        List.of(
            writer.message("b", "b", new byte[1]).orElseThrow(),
            writer.presence(
                new Presence(
                    "a", "a", 1, /* leaving= */ false, /* executor= */ false, 0, Map.of())))) {
      var headers = genuine.headers().toArray();
      int part = Math.floorMod(data[0], headers.length + 1);
      ConsumerRecord<byte[], byte[]> record =
          new ConsumerRecord<>(
              genuine.topic(), 0, 0, null, part == headers.length ? replacement : genuine.value());
      for (int i = 0; i < headers.length; i++) {
        record.headers().add(headers[i].key(), i == part ? replacement : headers[i].value());
      }
      reader.message(record);
      reader.action(record);
      reader.presence(record);
      reader.executorPresence(record);
    }
  }
}
