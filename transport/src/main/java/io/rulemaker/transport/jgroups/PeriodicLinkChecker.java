package io.rulemaker.transport.jgroups;

import io.rulemaker.common.DaemonThread;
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
final class PeriodicLinkChecker {
  private static final Logger LOG = LoggerFactory.getLogger(PeriodicLinkChecker.class);
  private static final int CHECKS_PER_PERIOD = 4;

  private final LinkFailureDetector watch;
  private final LinkServers servers;
  private volatile long silenceMs;
  private final Runnable before;
  private final Consumer<List<LinkFailureDetector.Link>> statusListener;

  /**
   * When each connection was first found silent, in ms. Tracked per connection because it may be
   * newly opened.
   */
  private final Map<Connection, Long> silentSince = new ConcurrentHashMap<>();

  private List<LinkFailureDetector.Link> latest = List.of();
  private ScheduledExecutorService timer;
  private Future<?> rounds;

  /**
   * Creates the checker without starting it.
   *
   * @param before runs at the start of each check
   * @param statusListener receives the state of all links whenever it changes
   */
  PeriodicLinkChecker(
      LinkFailureDetector watch,
      LinkServers servers,
      long silenceMs,
      Runnable before,
      Consumer<List<LinkFailureDetector.Link>> statusListener) {
    this.watch = watch;
    this.servers = servers;
    this.silenceMs = silenceMs;
    this.before = before;
    this.statusListener = statusListener;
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
    long pauseMs = silenceMs / CHECKS_PER_PERIOD;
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
      List<LinkFailureDetector.Link> silent = watch.checkLinks(nowMs());
      silent.forEach(link -> giveUp(link, nowMs()));
      silentSince.keySet().removeIf(Connection::isClosed);
      reportIfChanged();
      servers.retryFailedBinds();
    } catch (RuntimeException e) {
      LOG.error(
          "Periodic link check failed", e); // Catching the exception keeps later checks scheduled.
    }
  }

  private void giveUp(LinkFailureDetector.Link link, long nowMs) {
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
  synchronized void reportIfChanged() {
    List<LinkFailureDetector.Link> now = watch.links(watch.watched());
    if (!now.equals(latest)) {
      latest = now;
      statusListener.accept(now);
    }
  }
}
