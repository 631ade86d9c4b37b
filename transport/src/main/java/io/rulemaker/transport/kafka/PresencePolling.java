package io.rulemaker.transport.kafka;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads a topic of heartbeats only at intervals. Otherwise every member heartbeat would wake all
 * executors, and every executor heartbeat would wake all members, hundreds of times per second. A
 * later read returns all records since the previous one with their stamps, so the result is the
 * same as with continuous reading, only delayed.
 */
final class PresencePolling {
  private final Consumer<byte[], byte[]> consumer;
  private final List<TopicPartition> presence;
  private final IntSupplier intervalMs;
  private boolean pollingPaused;
  private long lastPollNs;

  PresencePolling(
      Consumer<byte[], byte[]> consumer, TopicPartition presence, IntSupplier intervalMs) {
    this.consumer = consumer;
    this.presence = List.of(presence);
    this.intervalMs = intervalMs;
  }

  /** Pauses reading once a poll has returned heartbeats, and resumes it after the interval. */
  void afterPoll(ConsumerRecords<byte[], byte[]> arrived, long nowNs) {
    if (pollingPaused
        && nowNs - lastPollNs >= TimeUnit.MILLISECONDS.toNanos(intervalMs.getAsInt())) {
      consumer.resume(presence);
      pollingPaused = false;
    } else if (!pollingPaused && !arrived.records(presence.get(0)).isEmpty()) {
      consumer.pause(presence);
      pollingPaused = true;
      lastPollNs = nowNs;
    }
  }
}
