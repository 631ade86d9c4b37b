package io.rulemaker.transport.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.transport.TestKeys;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.producer.MockProducer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.helpers.NOPLogger;

/** Tests the failures of the sender that need no broker. */
@Timeout(60)
class MessageSenderTest {
  @Test
  void leaderStepsDownIfItCannotCreateItsProducer() throws InterruptedException {
    KafkaSettings settings =
        new KafkaSettings("a", "demo", "no-port", Map.of(), 1, Path.of("key"), 60_000, false);
    EncryptedRecordCodec records =
        new EncryptedRecordCodec(
            settings, "a1", new RecordCipher(TestKeys.temporary().identity("a"), "demo"));
    RepeatedWarnings warnings = new RepeatedWarnings(NOPLogger.NOP_LOGGER);
    List<String> reasons = new CopyOnWriteArrayList<>();
    AtomicBoolean actedAsLeader = new AtomicBoolean();
    CountDownLatch done = new CountDownLatch(1);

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
