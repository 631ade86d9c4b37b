package io.rulemaker.node.execution;

import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.agents.process.ProcessSpec;
import io.rulemaker.controller.alert.Alert;
import io.rulemaker.controller.alert.AlertEvent;
import io.rulemaker.controller.alert.Timestamps;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs this node's alert agents (L-36). For each recipient, agents start in event order with
 * limited concurrency. No other part of the service waits for them. Thread-safe.
 */
public final class AlertRunner implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AlertRunner.class);

  private static final long KILL_GRACE_MS = 2_000;

  /** The maximum number of concurrent agent processes per recipient. */
  static final int MAX_CONCURRENT_AGENTS = 4;

  /** The maximum number of queued events per recipient; further events are dropped. */
  static final int WAITING = 500;

  private static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  private final Supplier<List<Alert>> alerts;
  private final String version;
  private final Map<String, RecipientQueue> lanes = new HashMap<>();
  private ProcessRunner processes;
  private long sequence;
  private boolean closed;

  /** The queued events and running agents of one recipient. */
  private static final class RecipientQueue {
    final Queue<ProcessSpec> waiting = new ArrayDeque<>();
    int running;
    long dropped;
  }

  /**
   * Creates a runner; its threads start with the first event.
   *
   * @param alerts supplies the configured alerts
   * @param version the Rulemaker version, passed to the agents
   */
  public AlertRunner(Supplier<List<Alert>> alerts, String version) {
    this.alerts = alerts;
    this.version = version;
  }

  /** Runs the alert agents that are configured for an event. */
  public synchronized void dispatch(AlertEvent event) {
    if (closed) {
      return;
    }
    List<Alert> interested = alerts.get().stream().filter(alert -> alert.wants(event)).toList();
    if (interested.isEmpty()) {
      return;
    }
    sequence++;
    for (Alert alert : interested) {
      RecipientQueue lane = lanes.computeIfAbsent(alert.id(), id -> new RecipientQueue());
      if (lane.waiting.size() >= WAITING) {
        if (lane.dropped++ == 0) {
          LOG.warn(
              "Alert [{}]: more than {} events are queued for [{}]; dropping new events",
              alert.id(),
              WAITING,
              alert.path());
        }
        continue;
      }
      lane.waiting.add(
          new ProcessSpec(List.of(alert.path()), environment(alert, event), "", alert.timeoutMs()));
      next(alert.id(), lane);
    }
  }

  private Map<String, String> environment(Alert alert, AlertEvent event) {
    Map<String, String> environment = new HashMap<>(Map.of("PATH", PATH));
    environment.putAll(alert.environment());
    event.variables().forEach((name, value) -> environment.put("CRM_alert_" + name, value));
    ZonedDateTime time = Instant.ofEpochMilli(event.atMs()).atZone(ZoneId.systemDefault());
    environment.put("CRM_alert_kind", event.kind().text());
    environment.put("CRM_alert_version", version);
    environment.put("CRM_alert_recipient", alert.recipient() == null ? "" : alert.recipient());
    environment.put("CRM_alert_node_sequence", Long.toString(sequence));
    environment.put("CRM_alert_timestamp", Timestamps.format(alert.timestampFormat(), time));
    environment.put("CRM_alert_timestamp_epoch", Long.toString(time.toEpochSecond()));
    environment.put(
        "CRM_alert_timestamp_usec", Long.toString(TimeUnit.NANOSECONDS.toMicros(time.getNano())));
    return environment;
  }

  private void next(String id, RecipientQueue lane) {
    while (!closed && lane.running < MAX_CONCURRENT_AGENTS && !lane.waiting.isEmpty()) {
      if (processes == null) {
        processes = new ProcessRunner(KILL_GRACE_MS, 1);
      }
      ProcessSpec spec = lane.waiting.remove();
      lane.running++;
      processes.run(spec, outcome -> ended(id, lane, spec, outcome));
    }
  }

  private synchronized void ended(
      String id, RecipientQueue lane, ProcessSpec spec, ProcessOutcome outcome) {
    lane.running--;
    if (!outcome.succeeded()) {
      LOG.warn("Alert [{}]: [{}] {}", id, spec.command().get(0), failureMessage(spec, outcome));
    }
    if (lane.dropped > 0 && lane.waiting.isEmpty()) {
      LOG.warn("Alert [{}]: dropped {} events", id, lane.dropped);
      lane.dropped = 0;
    }
    next(id, lane);
  }

  private static String failureMessage(ProcessSpec spec, ProcessOutcome outcome) {
    String message = outcome.errors().strip();
    String last = message.substring(message.lastIndexOf('\n') + 1);
    return switch (outcome.ending()) {
      case TIMED_OUT -> "was killed after its timeout of " + spec.timeoutMs() + " ms";
      case NOT_STARTED -> "cannot be started: " + last;
      case EXITED -> "returned " + outcome.exitCode() + (last.isEmpty() ? "" : ": " + last);
    };
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (processes != null) {
      processes.close();
    }
  }
}
