package io.rulemaker.transport.jgroups;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ordered send queue for one node on one link, so that a blocked or dead link does not delay
 * the others. Packets that cannot be sent are dropped: they were also sent on the other links, or
 * are retransmitted when the receiver detects the gap.
 */
final class LinkQueue {
  private static final Logger LOG = LoggerFactory.getLogger(LinkQueue.class);

  /** Maximum number of packets, each up to 64 KB. */
  private static final int CAPACITY = 128;

  /** The backoff after a send failure, in ns. Packets are dropped during the backoff. */
  private static final long BACKOFF_NS = TimeUnit.MILLISECONDS.toNanos(50);

  private static final long IDLE_TIMEOUT_S = 5;

  private final PacketWriter writer;
  private final ThreadPoolExecutor sender;
  private volatile boolean backingOff;
  private volatile long backoffUntilNs;

  /** Sends a packet, and blocks until it is written. */
  interface PacketWriter {
    void send(byte[] packet) throws Exception; // JGroups declares the generic Exception.
  }

  LinkQueue(ThreadFactory threads, PacketWriter writer) {
    this.writer = writer;
    this.sender =
        new ThreadPoolExecutor(
            1, 1, IDLE_TIMEOUT_S, TimeUnit.SECONDS, new ArrayBlockingQueue<>(CAPACITY), threads);
    sender.allowCoreThreadTimeOut(true);
  }

  /** Adds a packet; returns false if the queue is full. */
  boolean offer(byte[] packet) {
    try {
      sender.execute(() -> send(packet));
      return true;
    } catch (RejectedExecutionException e) {
      return false;
    }
  }

  /** Adds a packet; returns false if the queue stayed full for {@code timeoutMs}. */
  boolean offer(byte[] packet, long timeoutMs) throws InterruptedException {
    return !sender.isShutdown()
        && sender.getQueue().offer(() -> send(packet), timeoutMs, TimeUnit.MILLISECONDS);
  }

  private void send(byte[] packet) {
    if (backingOff && System.nanoTime() - backoffUntilNs < 0) {
      return;
    }
    try {
      writer.send(packet);
      backingOff = false;
    } catch (Exception e) { // JGroups declares the generic Exception.
      LOG.debug(
          "Cannot send a packet; discarding the packets queued for this link: {}", e.toString());
      backoffUntilNs = System.nanoTime() + BACKOFF_NS;
      backingOff = true;
      sender.getQueue().clear();
    }
  }

  void close() {
    sender.shutdownNow();
  }
}
