package io.rulemaker.transport.jgroups;

import io.rulemaker.common.DaemonThread;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jgroups.blocks.cs.Connection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the links periodically and reports those that go down or come up. Closes silent
 * connections, which the kernel would otherwise keep retrying with growing backoff for many
 * minutes.
 */
final class PeriodicLinkChecker {
  private static final Logger LOG = LoggerFactory.getLogger(PeriodicLinkChecker.class);
  private static final int CHECKS_PER_PERIOD = 4;

  private final LinkFailureDetector detector;
  private final LinkServers servers;

  private final Runnable beforeCheck;
  private final Consumer<List<LinkFailureDetector.Link>> statusListener;

  /** The time at which each connection of a link that is down was first found silent. */
  private Map<Connection, Long> silentSince = Map.of();

  private List<LinkFailureDetector.Link> latest = List.of();
  private ScheduledExecutorService timer;
  private Future<?> scheduled;

  /**
   * Creates a checker. It runs {@code beforeCheck} at the start of each check and reports link
   * changes to the listener.
   */
  PeriodicLinkChecker(
      LinkFailureDetector detector,
      LinkServers servers,
      Runnable beforeCheck,
      Consumer<List<LinkFailureDetector.Link>> statusListener) {
    this.detector = detector;
    this.servers = servers;

    this.beforeCheck = beforeCheck;
    this.statusListener = statusListener;
  }

  static long nowMs() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  synchronized void start() {
    timer =
        Executors.newSingleThreadScheduledExecutor(task -> new DaemonThread(task, "link-checker"));
    schedule();
  }

  synchronized void setSilence(long ms) {
    detector.setSilence(ms);
    if (timer != null && !timer.isShutdown()) {
      scheduled.cancel(false);
      schedule();
    }
  }

  private void schedule() {
    long intervalMs = detector.silenceMs() / CHECKS_PER_PERIOD;
    scheduled =
        timer.scheduleWithFixedDelay(this::check, intervalMs, intervalMs, TimeUnit.MILLISECONDS);
  }

  synchronized void stop() {
    if (timer != null) {
      timer.shutdownNow();
    }
  }

  private void check() {
    try {
      beforeCheck.run();
      closeSilentConnections(nowMs());
      reportIfChanged();
      servers.retryFailedBinds();
    } catch (RuntimeException e) { // An uncaught exception would cancel all later checks.
      LOG.error(
          "Internal error while checking the links to other nodes; retrying at the next check", e);
    }
  }

  /** Closes each connection whose link has been down, without interruption, for one timeout. */
  void closeSilentConnections(long nowMs) {
    Map<Connection, Long> stillSilent = new HashMap<>();
    for (LinkFailureDetector.Link link : detector.checkLinks(nowMs)) {
      Connection connection = servers.connection(link.member(), link.number());
      if (connection == null) {
        continue;
      }
      // A new connection has one full timeout to deliver data.
      long sinceMs = silentSince.getOrDefault(connection, nowMs);
      if (nowMs - sinceMs >= detector.silenceMs()) {
        servers.discard(link.member(), link.number());
      } else {
        stillSilent.put(connection, sinceMs);
      }
    }
    silentSince = stillSilent;
  }

  synchronized void reportIfChanged() {
    List<LinkFailureDetector.Link> now = detector.links();
    if (!now.equals(latest)) {
      latest = now;
      statusListener.accept(now);
    }
  }
}
