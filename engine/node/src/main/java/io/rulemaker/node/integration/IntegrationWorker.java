package io.rulemaker.node.integration;

import io.rulemaker.cib.integration.Integration;
import io.rulemaker.common.DaemonThread;
import io.rulemaker.transport.integration.DeliveryResult;
import io.rulemaker.transport.integration.RedeliveryRoute;

/**
 * Runs one integration on a dedicated thread, so that a slow external system delays nothing else.
 */
abstract class IntegrationWorker implements AutoCloseable {
  private static final long MAX_BACKOFF_MS = 15_000;

  final Integration integration;
  final IntegrationContext context;
  final ResultTracker results;
  private final Thread thread;
  private volatile boolean closed;
  private long backoffMs;

  IntegrationWorker(Integration integration, IntegrationContext context, ResultTracker results) {
    this.integration = integration;
    this.context = context;
    this.results = results;
    this.backoffMs = context.initialBackoffMs();
    this.thread = new DaemonThread(this::run, "integration-" + integration.id());
  }

  /** Works until the worker is closed. After a failure, it is called again. */
  abstract void work(RedeliveryRoute route) throws Exception;

  /** Reports a failure of {@link #work}. */
  abstract void failed(DeliveryResult failure);

  final void start() {
    thread.start();
  }

  private void run() {
    context.resetPriority().run();
    while (!closed) {
      try (RedeliveryRoute route = new RedeliveryRoute(context.initialBackoffMs())) {
        try {
          work(route);
        } finally {
          Thread.interrupted(); // Stopping the route must be able to wait.
        }
      } catch (Exception e) { // Client libraries may throw anything.
        if (!closed) {
          failed(DeliveryResult.retry(e));
          backOff();
        }
      }
    }
  }

  private void backOff() {
    try {
      Thread.sleep(backoffMs);
      backoffMs = Math.min(2 * backoffMs, MAX_BACKOFF_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The worker was closed.
    }
  }

  final void resetBackoff() {
    backoffMs = context.initialBackoffMs();
  }

  final boolean isClosed() {
    return closed;
  }

  /** Throws if the worker is closed, even if a client library has consumed the interrupt. */
  final void requireOpen() throws InterruptedException {
    if (closed) {
      throw new InterruptedException("closed");
    }
  }

  /** Stops the worker without waiting for it. */
  @Override
  public final void close() {
    closed = true;
    thread.interrupt();
  }
}
