package io.rulemaker.transport.jgroups;

import io.rulemaker.transport.DaemonThread;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jgroups.Address;
import org.jgroups.blocks.cs.Connection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the links several times per suspicion timeout. Closes silent connections, which the kernel
 * would otherwise keep retrying with growing backoff for many minutes, and reports links that go
 * down or come up.
 */
final class LinkRounds {
  private static final Logger LOG = LoggerFactory.getLogger(LinkRounds.class);
  private static final int LOOKS = 4;

  private final LinkWatch watch;
  private final LinkServers servers;
  private volatile long silenceMs;
  private final Runnable before;
  private final Consumer<List<LinkWatch.Link>> told;

  /**
   * When each connection was first found silent, in ms. Tracked per connection because it may be
   * newly opened.
   */
  private final Map<Connection, Long> silentSince = new ConcurrentHashMap<>();

  private List<LinkWatch.Link> latest = List.of();
  private ScheduledExecutorService timer;
  private Future<?> rounds;

  /**
   * Creates the checker without starting it.
   *
   * @param before runs at the start of each check
   * @param told receives the state of all links whenever it changes
   */
  LinkRounds(
      LinkWatch watch,
      LinkServers servers,
      long silenceMs,
      Runnable before,
      Consumer<List<LinkWatch.Link>> told) {
    this.watch = watch;
    this.servers = servers;
    this.silenceMs = silenceMs;
    this.before = before;
    this.told = told;
  }

  /** Returns the time of a monotonic clock, in ms. */
  static long nowMs() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  synchronized void start() {
    timer =
        Executors.newSingleThreadScheduledExecutor(task -> new DaemonThread(task, "link-rounds"));
    schedule();
  }

  synchronized void setSilence(long ms) {
    silenceMs = ms;
    if (timer != null && !timer.isShutdown()) {
      rounds.cancel(false);
      schedule();
    }
  }

  private void schedule() {
    long pauseMs = silenceMs / LOOKS;
    rounds = timer.scheduleWithFixedDelay(this::round, pauseMs, pauseMs, TimeUnit.MILLISECONDS);
  }

  synchronized void stop() {
    if (timer != null) {
      timer.shutdownNow();
    }
  }

  private void round() {
    try {
      before.run();
      List<LinkWatch.Link> silent = watch.look(nowMs());
      silent.forEach(link -> giveUp(link, nowMs()));
      silentSince.keySet().removeIf(Connection::isClosed);
      tell();
      servers.openMissing();
    } catch (RuntimeException e) {
      LOG.error(
          "Periodic link check failed", e); // Catching the exception keeps later checks scheduled.
    }
  }

  private void giveUp(LinkWatch.Link link, long nowMs) {
    Address member = link.member();
    Connection connection = servers.connection(member, link.number());
    if (connection == null) {
      return;
    }
    Long since = silentSince.putIfAbsent(connection, nowMs);
    // Give a new connection one full timeout to deliver data.
    if (since != null && nowMs - since >= silenceMs) {
      silentSince.remove(connection);
      servers.discard(member, link.number());
    }
  }

  /** Reports the state of all links if it changed. */
  synchronized void tell() {
    List<LinkWatch.Link> now = watch.links(watch.watched());
    if (!now.equals(latest)) {
      latest = now;
      told.accept(now);
    }
  }
}
