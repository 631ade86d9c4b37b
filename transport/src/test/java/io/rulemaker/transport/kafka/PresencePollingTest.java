package io.rulemaker.transport.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Tests when an executor pauses and resumes reading the presence topic. */
class PresencePollingTest {
  private static final TopicPartition PRESENCE = new TopicPartition("presence", 0);
  private static final TopicPartition ACTIONS_PARTITION = new TopicPartition("orders", 3);
  private static final int INTERVAL_MS = 1_500;

  private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("latest");
  private int intervalMs = INTERVAL_MS;
  private final PresencePolling polling = new PresencePolling(consumer, PRESENCE, () -> intervalMs);
  private long written;

  PresencePollingTest() {
    consumer.assign(List.of(PRESENCE, ACTIONS_PARTITION));
    consumer.updateEndOffsets(Map.of(PRESENCE, 0L, ACTIONS_PARTITION, 0L));
    consumer.seekToEnd(List.of(PRESENCE, ACTIONS_PARTITION));
  }

  private void read(long nowMs) {
    polling.afterPoll(consumer.poll(Duration.ZERO), TimeUnit.MILLISECONDS.toNanos(nowMs));
  }

  private void write(TopicPartition to) {
    consumer.addRecord(
        new ConsumerRecord<>(to.topic(), to.partition(), written++, new byte[0], new byte[0]));
  }

  @Test
  void pausesAfterHeartbeatAndResumesAfterInterval() {
    read(0);
    assertEquals(Set.of(), consumer.paused(), "no member was seen yet");
    write(PRESENCE);
    read(100);
    assertEquals(Set.of(PRESENCE), consumer.paused());
    read(100 + INTERVAL_MS - 1);
    assertEquals(Set.of(PRESENCE), consumer.paused(), "the interval has not elapsed");
    read(100 + INTERVAL_MS);
    assertEquals(Set.of(), consumer.paused());
    read(100 + 2 * INTERVAL_MS);
    assertEquals(Set.of(), consumer.paused(), "reading continues until a heartbeat arrives");
    write(PRESENCE);
    read(100 + 2 * INTERVAL_MS + 1);
    assertEquals(Set.of(PRESENCE), consumer.paused());
  }

  @Test
  void appliesShorterIntervalWhilePaused() {
    write(PRESENCE);
    read(0);
    intervalMs = 500;
    read(500);
    assertEquals(Set.of(), consumer.paused());
  }

  @Test
  void keepsReadingPresenceTopicAfterMessageFromLeader() {
    write(ACTIONS_PARTITION);
    read(0);
    assertEquals(Set.of(), consumer.paused());
  }
}
