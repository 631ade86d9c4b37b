package io.rulemaker.transport.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.transport.TestKeys;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.helpers.NOPLogger;

/** Tests failure handling in the sender without a broker. */
@Timeout(60)
class MessageSenderTest {
  private final KafkaSettings settings =
      new KafkaSettings("a", "demo", "no-port", Map.of(), 1, Path.of("key"), 60_000, false);
  private final EncryptedRecordCodec records =
      new EncryptedRecordCodec(
          settings, "a1", new RecordCipher(TestKeys.temporary().identity("a"), "demo"));
  private final RepeatedWarnings warnings = new RepeatedWarnings(NOPLogger.NOP_LOGGER);
  private final List<String> reasons = new CopyOnWriteArrayList<>();
  private final CountDownLatch done = new CountDownLatch(1);

  /** Like Kafka's producer, drops a record if the topic's metadata does not arrive in time. */
  private static final class SlowMetadataProducer extends MockProducer<byte[], byte[]> {
    private int timeoutsLeft = 2;

    SlowMetadataProducer() {
      super(true, null, new ByteArraySerializer(), new ByteArraySerializer());
    }

    @Override
    public List<PartitionInfo> partitionsFor(String topic) {
      if (timeoutsLeft > 0) {
        timeoutsLeft--;
        throw new TimeoutException("no metadata");
      }
      return super.partitionsFor(topic);
    }

    @Override
    public synchronized Future<RecordMetadata> send(
        ProducerRecord<byte[], byte[]> record, Callback callback) {
      return timeoutsLeft > 0
          ? CompletableFuture.failedFuture(new TimeoutException("no metadata"))
          : super.send(record, callback);
    }
  }

  @Test
  void keepsWaitingForTopicMetadataAfterProducerTimesOut() throws InterruptedException {
    SlowMetadataProducer producer = new SlowMetadataProducer();

    try (MessageSender sender =
        new MessageSender(() -> settings, reasons::add, records, producer, warnings)) {
      sender.send(Map.of("a", "a1"), new byte[] {1});
      sender.confirm(done::countDown);
      done.await();
    }

    assertEquals(1, producer.history().size());
  }

  @Test
  void leaderStepsDownIfItCannotCreateItsProducer() throws InterruptedException {
    AtomicBoolean actedAsLeader = new AtomicBoolean();

    try (MessageSender sender =
        new MessageSender(() -> settings, reasons::add, records, new MockProducer<>(), warnings)) {
      sender.lead(true);
      sender.confirm(() -> actedAsLeader.set(true));
      sender.lead(false);
      sender.confirm(done::countDown);
      done.await();
    }

    assertEquals(1, reasons.size(), reasons::toString);
    assertTrue(reasons.get(0).contains("no-port"), reasons::toString);
    assertFalse(actedAsLeader.get());
  }
}
