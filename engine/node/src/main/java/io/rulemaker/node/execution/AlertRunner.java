package io.rulemaker.node.execution;

import com.google.common.util.concurrent.MoreExecutors;
import io.rulemaker.agents.AgentEnvironment;
import io.rulemaker.agents.ResolvedSecrets;
import io.rulemaker.agents.SecretStore;
import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.agents.process.ProcessSpec;
import io.rulemaker.controller.alert.Alert;
import io.rulemaker.controller.alert.Timestamps;
import io.rulemaker.controller.port.AlertEvent;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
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
  static final int MAX_QUEUE_SIZE = 500;

  private final Supplier<List<Alert>> alerts;
  private final String version;
  private final SecretStore store;
  private final Map<String, RecipientQueue> queues = new HashMap<>();
  private final ProcessRunner processes = new ProcessRunner(KILL_GRACE_MS, 1);
  private volatile Map<String, String> toolVariables = Map.of();
  private long sequence;
  private boolean closed;

  private record Call(Alert alert, AlertEvent event, long sequence) {}

  private final class RecipientQueue {
    /** Keeps a hung secret from delaying other recipients, and the events in order. */
    final Executor launcher =
        MoreExecutors.newSequentialExecutor(task -> processes.runLater(0, task));

    final Queue<Call> waiting = new ArrayDeque<>();
    int running;
    long dropped;
  }

  /** Creates a runner that passes the given Rulemaker version to the agents. */
  public AlertRunner(Supplier<List<Alert>> alerts, String version) {
    this(alerts, version, SecretStore.standard());
  }

  AlertRunner(Supplier<List<Alert>> alerts, String version, SecretStore store) {
    this.store = store;
    this.alerts = alerts;
    this.version = version;
  }

  /** Sets the environment variables with which agents find the low-level tools. */
  public synchronized void useTools(Map<String, String> variables) {
    toolVariables = variables;
  }

  public synchronized void dispatch(AlertEvent event) {
    List<Alert> interested = alerts.get().stream().filter(alert -> alert.wants(event)).toList();
    if (closed || interested.isEmpty()) {
      return;
    }
    sequence++;
    for (Alert alert : interested) {
      RecipientQueue queue = queues.computeIfAbsent(alert.id(), id -> new RecipientQueue());
      if (queue.waiting.size() >= MAX_QUEUE_SIZE) {
        if (queue.dropped++ == 0) {
          LOG.warn(
              "Alert '{}': the queue is full ({} events); dropping new events",
              alert.id(),
              MAX_QUEUE_SIZE);
        }
        continue;
      }
      queue.waiting.add(new Call(alert, event, sequence));
      runNext(alert.id(), queue);
    }
  }

  private Map<String, String> environment(Call call, ResolvedSecrets secrets) {
    Alert alert = call.alert();
    AlertEvent event = call.event();
    Map<String, String> environment = AgentEnvironment.base(toolVariables);
    environment.putAll(secrets.resolve(alert.environment()));
    event.variables().forEach((name, value) -> environment.put("CRM_alert_" + name, value));
    ZonedDateTime time = Instant.ofEpochMilli(event.atMs()).atZone(ZoneId.systemDefault());
    environment.put("CRM_alert_kind", event.kind().text());
    environment.put("CRM_alert_version", version);
    environment.put(
        "CRM_alert_recipient", alert.recipient() == null ? "" : secrets.resolve(alert.recipient()));
    environment.put("CRM_alert_node_sequence", Long.toString(call.sequence()));
    environment.put("CRM_alert_timestamp", Timestamps.format(alert.timestampFormat(), time));
    environment.put("CRM_alert_timestamp_epoch", Long.toString(time.toEpochSecond()));
    environment.put(
        "CRM_alert_timestamp_usec", Long.toString(TimeUnit.NANOSECONDS.toMicros(time.getNano())));
    // Older scripts use the names from before Pacemaker 1.1.15.
    Map.copyOf(environment)
        .forEach(
            (name, value) -> environment.put(name.replace("CRM_alert_", "CRM_notify_"), value));
    return environment;
  }

  private void runNext(String id, RecipientQueue queue) {
    while (!closed && queue.running < MAX_CONCURRENT_AGENTS && !queue.waiting.isEmpty()) {

      Call call = queue.waiting.remove();
      queue.running++;
      queue.launcher.execute(() -> launch(id, queue, call));
    }
  }

  private void launch(String id, RecipientQueue queue, Call call) {
    boolean launched = false;
    try {
      ResolvedSecrets secrets = new ResolvedSecrets(store);
      ProcessSpec spec =
          new ProcessSpec(
              List.of(call.alert().path()),
              environment(call, secrets),
              "",
              call.alert().timeoutMs());
      if (secrets.problem().isPresent()) {
        LOG.warn("Alert '{}' was not sent: {}", id, secrets.problem().get());
        return;
      }
      processes.run(spec, outcome -> onExit(id, queue, spec, secrets.redact(outcome)));
      launched = true;
    } finally {
      if (!launched) {
        release(id, queue);
      }
    }
  }

  private void onExit(String id, RecipientQueue queue, ProcessSpec spec, ProcessOutcome outcome) {

    if (!outcome.succeeded()) {
      LOG.warn(
          "Alert '{}': agent '{}' {}", id, spec.command().get(0), failureMessage(spec, outcome));
    }
    release(id, queue);
  }

  private synchronized void release(String id, RecipientQueue queue) {
    queue.running--;
    if (queue.dropped > 0 && queue.waiting.isEmpty()) {
      LOG.warn("Alert '{}': dropped {} event(s) while the queue was full", id, queue.dropped);
      queue.dropped = 0;
    }
    runNext(id, queue);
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
    processes.close();
  }
}
