package io.rulemaker.transport;

import io.rulemaker.common.DaemonThread;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the number and duration of in-progress connection handshakes. A connection is closed when
 * its handshake times out, even if it is sending data. When all slots are taken, a new connection
 * evicts the oldest one, so an attacker can lock members out only by reconnecting many times within
 * a single handshake. Expected hosts have reserved slots, which unknown hosts cannot take.
 */
public final class HandshakeLimiter {
  private static final Logger LOG = LoggerFactory.getLogger(HandshakeLimiter.class);
  private static final int MAX_FROM_UNKNOWN_HOSTS = 64;
  private static final int MAX_PER_HOST = 16;

  private static final ScheduledThreadPoolExecutor CLOCK = clock();

  private volatile Set<InetAddress> expected;
  private final long limitMs;
  private final Set<Place> taken = new LinkedHashSet<>();

  /**
   * Creates a limiter.
   *
   * @param expected the hosts that have reserved slots
   * @param limitMs the handshake timeout, in ms
   */
  public HandshakeLimiter(Set<InetAddress> expected, long limitMs) {
    this.expected = Set.copyOf(expected);
    this.limitMs = limitMs;
  }

  /** Replaces the set of hosts that have reserved slots. */
  public void expect(Set<InetAddress> others) {
    expected = Set.copyOf(others);
  }

  private static ScheduledThreadPoolExecutor clock() {
    ScheduledThreadPoolExecutor clock =
        new ScheduledThreadPoolExecutor(1, task -> new DaemonThread(task, "handshake-limit"));
    clock.setRemoveOnCancelPolicy(true);
    return clock;
  }

  /**
   * Schedules an action to run after a delay unless it is cancelled first.
   *
   * @param limitMs the delay, in ms
   * @param cutOff the action; it must not block
   */
  public static ScheduledFuture<?> after(long limitMs, Runnable cutOff) {
    return CLOCK.schedule(cutOff, limitMs, TimeUnit.MILLISECONDS);
  }

  /** The handshake slot of one connection, held until {@link #close}. */
  public final class Place implements AutoCloseable {
    private final InetAddress host;
    private final Runnable cutOff;
    private ScheduledFuture<?> limit;

    private Place(InetAddress host, Runnable cutOff) {
      this.host = host;
      this.cutOff = cutOff;
    }

    private void lose() {
      // The lock prevents closing a connection whose handshake has just succeeded.
      synchronized (HandshakeLimiter.this) {
        if (taken.remove(this)) {
          limit.cancel(false);
          cutOff.run();
        }
      }
    }

    /** Releases the slot after the handshake has succeeded or the connection has closed. */
    @Override
    public void close() {
      synchronized (HandshakeLimiter.this) {
        taken.remove(this);
        limit.cancel(false);
      }
    }
  }

  /**
   * Acquires a slot for a new connection.
   *
   * @param host the remote address of the connection
   * @param cutOff closes the connection; called on any thread, at most once and never after {@link
   *     Place#close}; must not block
   */
  public synchronized Place take(InetAddress host, Runnable cutOff) {
    evictIfAtLimit(place -> place.host.equals(host), MAX_PER_HOST);
    if (!expected.contains(host)) {
      evictIfAtLimit(place -> !expected.contains(place.host), MAX_FROM_UNKNOWN_HOSTS);
    }
    Place place = new Place(host, cutOff);
    taken.add(place);
    place.limit = after(limitMs, place::lose);
    return place;
  }

  /** Acquires a slot for a new socket, which is closed if it is evicted or times out. */
  public Place take(Socket connection) {
    return take(connection.getInetAddress(), () -> close(connection));
  }

  /** Closes a connection, logging any failure instead of throwing. */
  public static void close(Socket connection) {
    try {
      connection.close();
    } catch (IOException e) {
      LOG.debug("Failed to close a connection: {}", e.getMessage());
    }
  }

  private void evictIfAtLimit(Predicate<Place> alike, int limit) {
    if (taken.stream().filter(alike).count() >= limit) {
      Iterator<Place> oldest = taken.stream().filter(alike).iterator();
      oldest.next().lose();
    }
  }
}
