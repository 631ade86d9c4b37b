package io.rulemaker.transport.kafka;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.rulemaker.transport.kafka.PresenceTracker.Presence;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Fuzzes the records that a client without the key can write to the topics. */
class KafkaRecordFuzzer {
  private static EncryptedRecordCodec codec(String node) {
    KafkaSettings settings =
        new KafkaSettings(node, "demo", "k:1", Map.of(), 1, Path.of("cluster.key"), 3_000, false);
    return new EncryptedRecordCodec(settings, node, new RecordCipher(by -> new byte[32], "demo"));
  }

  /** The first byte selects a header or the value of a genuine record, and the rest replaces it. */
  @FuzzTest(maxDuration = "10m")
  void tamperedRecord(byte[] data) {
    if (data.length == 0) {
      return;
    }
    byte[] replacement = Arrays.copyOfRange(data, 1, data.length);
    EncryptedRecordCodec writer = codec("a");
    EncryptedRecordCodec reader = codec("b");
    for (ProducerRecord<byte[], byte[]> genuine :
        List.of(
            writer.message("b", "b", new byte[1]),
            writer.presence(new Presence("a", "a", 1, false, false, 0)))) {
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
