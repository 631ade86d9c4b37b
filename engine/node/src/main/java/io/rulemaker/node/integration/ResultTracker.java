package io.rulemaker.node.integration;

import io.rulemaker.admin.status.ConnectionState;
import io.rulemaker.admin.status.IntegrationReport;
import io.rulemaker.admin.status.IntegrationReport.Result;
import io.rulemaker.admin.status.IntegrationReport.Totals;
import io.rulemaker.cib.integration.DeliveryOutcome;
import io.rulemaker.transport.integration.DeliveryResult;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts and logs the results and the connection state of one integration on this member. */
final class ResultTracker {
  private static final Logger LOG = LoggerFactory.getLogger(ResultTracker.class);

  private final String id;
  private Totals totals;
  private @Nullable Result last;
  private @Nullable ConnectionState connection;
  private String connectionProblem = "";

  ResultTracker(String id, Totals totals) {
    this.id = id;
    this.totals = totals;
  }

  /** Records an attempt to send an event. The log is where a rejected event ends up. */
  synchronized void sent(Notification event, DeliveryResult result) {
    if (result.outcome() == DeliveryOutcome.REJECTED) {
      LOG.warn(
          "Integration {} rejected event {}, which is skipped: {}. The event was: {}",
          id,
          event.id(),
          result.reason(),
          event.subject());
    }
    record(result);
  }

  /** Records an attempt to apply an incoming message. */
  synchronized void received(DeliveryResult result) {
    if (result.outcome() == DeliveryOutcome.REJECTED && !repeats(result)) {
      LOG.warn("Rejected a message to integration {}: {}", id, result.reason());
    }
    record(result);
  }

  private void record(DeliveryResult result) {
    if (result.outcome() == DeliveryOutcome.RETRY) {
      if (!repeats(result)) {
        LOG.warn("Integration {} failed and will be retried: {}", id, result.reason());
      }
    } else if (last != null && last.outcome() == DeliveryOutcome.RETRY) {
      LOG.info("Integration {} has recovered", id);
    }
    last = new Result(result.outcome(), result.reason(), System.currentTimeMillis());
    totals = totals.plus(last);
  }

  private boolean repeats(DeliveryResult result) {
    return last != null
        && last.outcome() == result.outcome()
        && last.reason().equals(result.reason());
  }

  synchronized void dropped(Notification event) {
    LOG.warn(
        "The queue of integration {} is full; dropped event {}: {}",
        id,
        event.id(),
        event.subject());
    totals = totals.plusDropped(1, System.currentTimeMillis());
  }

  /** Records that incoming messages were discarded. */
  synchronized void dropped(int count) {
    totals = totals.plusDropped(count, System.currentTimeMillis());
  }

  synchronized void setConnection(ConnectionState state) {
    if (connection == ConnectionState.DISCONNECTED && state == ConnectionState.CONNECTED) {
      LOG.info("Integration {} is connected", id);
    }
    connection = state;
    connectionProblem = "";
  }

  synchronized void setDisconnected(String reason) {
    if (!reason.equals(connectionProblem)) {
      LOG.warn("Integration {} cannot receive messages: {}", id, reason);
    }
    connection = ConnectionState.DISCONNECTED;
    connectionProblem = reason;
  }

  /** Forgets what described a connection that is no longer used, but keeps the totals. */
  synchronized void reset() {
    last = null;
    connection = null;
    connectionProblem = "";
  }

  synchronized Totals totals() {
    return totals;
  }

  synchronized IntegrationReport report(int queued) {
    return new IntegrationReport(connection, connectionProblem, last, queued, totals);
  }
}
