package io.rulemaker.node.integration;

import io.rulemaker.admin.status.Progress;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.common.DaemonThread;
import io.rulemaker.transport.integration.CamelComponentLoader;
import io.rulemaker.transport.integration.IntegrationLink;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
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

  private static final long INITIAL_BACKOFF_MS = 1_000;
  private static final long MAX_BACKOFF_MS = 60_000;

  private final Integration integration;
  private final Reasons reasons;
  private final Runnable resetPriority;
  private final Consumer<String> listener;
  private final Deque<Notification> waiting = new ArrayDeque<>();
  private final Thread thread;
  private IntegrationLink link;
  private Progress seen = Progress.NONE;
  private Progress delivered = Progress.NONE;
  private String problem = "";
  private long leftOut;
  private boolean leads;
  private boolean closed;

  /**
   * Creates a delivery and starts its thread.
   *
   * @param resetPriority resets the calling thread to normal priority
   * @param listener handles incoming messages if the integration is a receiver
   */
  EventDeliveryWorker(
      Integration integration, Reasons reasons, Runnable resetPriority, Consumer<String> listener) {
    this.integration = integration;
    this.reasons = reasons;
    this.resetPriority = resetPriority;
    this.listener = listener;
    this.thread = DaemonThread.begin(this::run, "integration-" + integration.id());
  }

  Integration integration() {
    return integration;
  }

  /** Queues an event, unless the integration does not subscribe to it or it was already queued. */
  synchronized void add(Notification event) {
    if (!integration.wants(event.kind()) || seen.covers(event.place())) {
      return;
    }
    seen = seen.and(event.place());
    waiting.add(event);
    if (waiting.size() > MAX_QUEUE_SIZE) {
      waiting.remove();
      leftOut++;
    }
    notifyAll();
  }

  /** Removes the queued events that a leader has already sent. */
  synchronized void markDelivered(Progress by) {
    delivered = delivered.and(by);
    waiting.removeIf(event -> delivered.covers(event.place()));
  }

  /** Sets whether this member is the leader and therefore sends events. */
  synchronized void leads(boolean now) {
    leads = now;
    notifyAll();
  }

  synchronized boolean isIdle() {
    return waiting.isEmpty();
  }

  /** Returns the delivery progress, followed by a space and the current problem if there is one. */
  synchronized String state() {
    String missing = leftOut == 0 ? "" : " (" + leftOut + " events dropped)";
    String all =
        problem + (problem.isEmpty() ? "" : "; " + waiting.size() + " events queued") + missing;
    return delivered.text() + (all.isEmpty() ? "" : " " + all.strip());
  }

  private void run() {
    resetPriority.run();
    long pauseMs = INITIAL_BACKOFF_MS;
    try {
      while (true) {
        boolean leading = awaitWork();
        try {
          if (!leading) {
            disconnect();
            continue;
          }
          if (link == null) {
            connect();
          }
          Notification next = next();
          if (next != null) {
            link.send(next.subject(), next.json(reasons));
            markDelivered(next.place());
          }
          recordSuccess();
          pauseMs = INITIAL_BACKOFF_MS;
        } catch (IOException
            | RuntimeException e) { // client libraries may throw any runtime exception
          failed(e);
          disconnect();
          pause(pauseMs);
          pauseMs = Math.min(2 * pauseMs, MAX_BACKOFF_MS);
        }
      }
    } catch (InterruptedException e) {
      disconnect(); // the delivery was closed
    }
  }

  /** Waits until there is work to do, and returns whether this member is the leader. */
  private synchronized boolean awaitWork() throws InterruptedException {
    while (leads ? isDone() : link == null) {
      if (closed) {
        throw new InterruptedException("closed");
      }
      wait();
    }
    return leads;
  }

  private boolean isDone() {
    return integration.receives() ? link != null : waiting.isEmpty();
  }

  private synchronized Notification next() {
    return waiting.peek();
  }

  private void connect() throws IOException {
    IntegrationLink opened = new IntegrationLink(integration, CamelComponentLoader.loader());
    link = opened;
    if (integration.receives()) {
      opened.open(listener);
    } else {
      opened.open();
    }
  }

  private void disconnect() {
    if (link != null) {
      link.close();
      link = null;
    }
  }

  private synchronized void recordSuccess() {
    if (!problem.isEmpty()) {
      LOG.info("Integration {} has recovered", integration.id());
    }
    problem = "";
  }

  private synchronized void failed(Exception e) {
    String now = String.valueOf(e.getMessage());
    if (!now.equals(problem)) {
      LOG.warn("Integration {} failed and will be retried: {}", integration.id(), now);
    }
    problem = now;
  }

  private synchronized void pause(long ms) throws InterruptedException {
    wait(ms);
    if (closed) {
      throw new InterruptedException("closed");
    }
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
      notifyAll();
    }
    thread.interrupt();
  }
}
