package io.rulemaker.node.integration;

import io.rulemaker.admin.status.Progress;
import io.rulemaker.agents.ResolvedSecrets;
import io.rulemaker.agents.SecretStore;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.common.DaemonThread;
import io.rulemaker.controller.Recording.Decided;
import io.rulemaker.controller.report.Cause;
import io.rulemaker.transport.integration.CamelComponentLoader;
import io.rulemaker.transport.integration.IntegrationLink;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers events to one integration, in order, on a dedicated thread so that a slow external
 * system delays nothing else. Every member queues the events, but only the leader sends them.
 */
final class EventDeliveryWorker implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(EventDeliveryWorker.class);

  /** The maximum number of queued events; beyond it, the oldest are dropped. */
  static final int MAX_QUEUE_SIZE = 1_000;

  static final long INITIAL_BACKOFF_MS = 1_000;
  private static final long MAX_BACKOFF_MS = 60_000;

  private final Integration integration;
  private final SecretStore store;
  private final Function<Decided, List<Cause>> causes;
  private final long initialBackoffMs;
  private final Consumer<String> listener;
  private final Deque<Notification> queue = new ArrayDeque<>();
  private final Thread thread;
  private IntegrationLink link;
  private Progress enqueued = Progress.NONE;
  private Progress delivered = Progress.NONE;
  private String problem = "";
  private long dropped;
  private boolean isLeader;
  private boolean closed;

  /**
   * Starts the delivery thread. If the integration receives messages, they are passed to the
   * listener.
   */
  EventDeliveryWorker(
      Integration integration,
      SecretStore store,
      Function<Decided, List<Cause>> causes,
      long initialBackoffMs,
      Runnable resetPriority,
      Consumer<String> listener) {
    this.integration = integration;
    this.store = store;
    this.causes = causes;
    this.initialBackoffMs = initialBackoffMs;
    this.listener = listener;
    this.thread = DaemonThread.begin(() -> run(resetPriority), "integration-" + integration.id());
  }

  Integration integration() {
    return integration;
  }

  /**
   * Queues an event, unless the integration does not subscribe to its kind or the event was already
   * queued.
   */
  synchronized void add(Notification event) {
    if (!integration.wants(event.kind()) || enqueued.covers(event.position())) {
      return;
    }
    enqueued = enqueued.and(event.position());
    queue.add(event);
    if (queue.size() > MAX_QUEUE_SIZE) {
      queue.remove();
      dropped++;
    }
    notifyAll();
  }

  /** Removes the queued events that a leader has already sent. */
  synchronized void markDelivered(Progress progress) {
    delivered = delivered.and(progress);
    queue.removeIf(event -> delivered.covers(event.position()));
  }

  /** Sets whether this member is the leader and therefore sends events. */
  synchronized void setLeader(boolean leader) {
    isLeader = leader;
    notifyAll();
  }

  synchronized boolean isIdle() {
    return queue.isEmpty();
  }

  /** Returns the delivery progress, followed by a space and the current problem if there is one. */
  synchronized String state() {
    String missing = dropped == 0 ? "" : " (" + dropped + " event(s) dropped)";
    String all =
        problem + (problem.isEmpty() ? "" : "; " + queue.size() + " event(s) queued") + missing;
    return delivered.text() + (all.isEmpty() ? "" : " " + all.strip());
  }

  private void run(Runnable resetPriority) {
    resetPriority.run();
    long pauseMs = initialBackoffMs;
    try {
      while (true) {
        if (!awaitWork()) {
          disconnect();
        } else if (deliver()) {
          pauseMs = initialBackoffMs;
        } else {
          disconnect();
          pause(pauseMs);
          pauseMs = Math.min(2 * pauseMs, MAX_BACKOFF_MS);
        }
      }
    } catch (InterruptedException e) {
      disconnect(); // the worker was closed
    }
  }

  /** Connects if necessary, sends the next event, and returns whether that succeeded. */
  private boolean deliver() {
    try {
      if (link == null) {
        connect();
      }
      Notification next = next();
      if (next != null) {
        link.send(next.subject(), next.json(causes));
        markDelivered(next.position());
      }
      setProblem("");
      return true;
    } catch (IOException e) {
      setProblem(e.getMessage());
      return false;
    } catch (RuntimeException e) { // Client libraries may throw anything, and quote secrets.
      setProblem("the client failed with " + e.getClass().getSimpleName());
      return false;
    }
  }

  /** Waits until there is work to do, and returns whether this member is the leader. */
  private synchronized boolean awaitWork() throws InterruptedException {
    while (isLeader ? isDone() : link == null) {
      if (closed) {
        throw new InterruptedException("closed");
      }
      wait();
    }
    return isLeader;
  }

  private boolean isDone() {
    return integration.receives() ? link != null : queue.isEmpty();
  }

  private synchronized Notification next() {
    return queue.peek();
  }

  private void connect() throws IOException {
    ResolvedSecrets secrets = new ResolvedSecrets(store);
    Integration resolved = integration.with(secrets.resolve(integration.parameters()));
    if (secrets.problem().isPresent()) {
      throw new IOException(secrets.problem().get());
    }
    link = new IntegrationLink(resolved, CamelComponentLoader.loader());

    if (integration.receives()) {
      link.open(listener);
    } else {
      link.open();
    }
  }

  private void disconnect() {
    if (link != null) {
      link.close();
      link = null;
    }
  }

  private synchronized void setProblem(String current) {
    if (current.isEmpty() && !problem.isEmpty()) {
      LOG.info("Integration {} has recovered", integration.id());
    } else if (!current.equals(problem)) {
      LOG.warn("Integration {} failed and will be retried: {}", integration.id(), current);
    }
    problem = current;
  }

  /** Waits for the backoff. New events do not end it, but losing the leadership does. */
  private synchronized void pause(long ms) throws InterruptedException {
    long untilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
    while (isLeader && !closed && untilNs - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, untilNs - System.nanoTime());
    }
    if (closed) {
      throw new InterruptedException("closed");
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    notifyAll();
    thread.interrupt();
  }
}
