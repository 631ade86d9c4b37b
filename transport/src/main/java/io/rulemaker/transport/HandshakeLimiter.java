package io.rulemaker.transport;

import io.rulemaker.common.thread.FixedPool;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the number and duration of in-progress connection handshakes. A connection is closed when
 * its handshake times out, even if it is sending data. When all slots are taken, a new connection
 * evicts the oldest one. To lock a member out, an attacker would therefore have to refill all slots
 * before the member's handshake completes. Expected hosts have reserved slots, which unknown hosts
 * cannot take.
 */
public final class HandshakeLimiter {
  private static final Logger LOG = LoggerFactory.getLogger(HandshakeLimiter.class);
  private static final int MAX_FROM_UNKNOWN_HOSTS = 64;
  private static final int MAX_PER_HOST = 16;

  private static final FixedPool TIMER = new FixedPool(1, "handshake-limit");

  private volatile Set<InetAddress> expected;
  private final long timeoutMs;
  private final Set<Slot> slots = new LinkedHashSet<>();

  /** Creates a limiter with a handshake timeout, and reserved slots for the expected hosts. */
  public HandshakeLimiter(Set<InetAddress> expected, long timeoutMs) {
    this.expected = Set.copyOf(expected);
    this.timeoutMs = timeoutMs;
  }

  public void setExpectedHosts(Set<InetAddress> hosts) {
    expected = Set.copyOf(hosts);
  }

  /** Runs an action on the shared timer thread after a timeout. The action must not block. */
  public static ScheduledFuture<?> after(long timeoutMs, Runnable abort) {
    return TIMER.schedule(abort, timeoutMs, TimeUnit.MILLISECONDS);
  }

  /** The handshake slot of one connection, held until {@link #close}. */
  public final class Slot implements AutoCloseable {
    private final InetAddress host;
    private final Runnable abort;
    private ScheduledFuture<?> limit;

    private Slot(InetAddress host, Runnable abort) {
      this.host = host;
      this.abort = abort;
    }

    private void evict() {
      // The lock prevents closing a connection whose handshake has just succeeded.
      synchronized (HandshakeLimiter.this) {
        if (slots.remove(this)) {
          limit.cancel(false);
          abort.run();
        }
      }
    }

    /** Releases the slot after the handshake has succeeded or the connection has closed. */
    @Override
    public void close() {
      synchronized (HandshakeLimiter.this) {
        slots.remove(this);
        limit.cancel(false);
      }
    }
  }

  /**
   * Acquires a slot for a new connection from a host.
   *
   * @param abort closes the connection without blocking; never called after {@link Slot#close}
   */
  public synchronized Slot acquire(InetAddress host, Runnable abort) {
    evictIfAtLimit(slot -> slot.host.equals(host), MAX_PER_HOST);
    if (!expected.contains(host)) {
      evictIfAtLimit(slot -> !expected.contains(slot.host), MAX_FROM_UNKNOWN_HOSTS);
    }
    Slot slot = new Slot(host, abort);
    slots.add(slot);
    slot.limit = after(timeoutMs, slot::evict);
    return slot;
  }

  /** Acquires a slot for a new socket, which is closed if it is evicted or times out. */
  public Slot acquire(Socket connection) {
    return acquire(connection.getInetAddress(), () -> close(connection));
  }

  /** Closes a connection, logging any failure instead of throwing. */
  public static void close(Socket connection) {
    try {
      connection.close();
    } catch (IOException e) {
      LOG.debug(
          "Cannot close the connection with {}: {}", connection.getInetAddress(), e.getMessage());
    }
  }

  private void evictIfAtLimit(Predicate<Slot> group, int limit) {
    if (slots.stream().filter(group).count() >= limit) {
      slots.stream().filter(group).findFirst().ifPresent(Slot::evict);
    }
  }
}
