package io.rulemaker.node.https;

import io.rulemaker.admin.status.ConnectionState;
import io.rulemaker.admin.status.IntegrationReport;
import io.rulemaker.admin.status.IntegrationStates;
import io.rulemaker.admin.status.IntegrationStatus;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.integration.DeliveryOutcome;
import io.rulemaker.membership.Reply;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** Adds the results and the connection states of the integrations to the {@link Metrics}. */
@NullMarked
final class IntegrationMetrics {
  private static final String LABEL = "integration";

  private IntegrationMetrics() {}

  static void add(Metrics metrics, Reply.State state, long nowSeconds) {
    Metrics.Metric failing =
        metrics.gauge("integration_failing", "Whether an integration needs attention.");
    Metrics.Metric connection =
        metrics.gauge(
            "integration_connection", "The connection state of an integration that receives.");
    Metrics.Metric last =
        metrics.gauge("integration_last_result", "The result of an integration's last delivery.");
    Metrics.Metric queued =
        metrics.gauge("integration_queued_events", "Events that wait for their delivery.");
    List<IntegrationStatus> all = IntegrationStates.of(state, nowSeconds);
    for (IntegrationStatus each : all) {
      if (each.connection() != null) {
        for (ConnectionState value : ConnectionState.values()) {
          connection.flag(value == each.connection(), LABEL, each.id(), "state", value.toString());
        }
      }
      if (each.known()) {
        failing.flag(!each.problem().isEmpty(), LABEL, each.id());
        IntegrationReport.Result result = each.last();
        for (DeliveryOutcome value : DeliveryOutcome.values()) {
          last.flag(
              result != null && result.outcome() == value,
              LABEL,
              each.id(),
              "result",
              value.toString());
        }
        if (each.connection() == null) {
          queued.value(each.queued(), LABEL, each.id());
        }
      }
    }
    addCounters(metrics, Objects.requireNonNull(state.cib()), all);
  }

  /** Each member has its own series, because a sum would fall when a member goes down. */
  private static void addCounters(Metrics metrics, Element cib, List<IntegrationStatus> all) {
    Metrics.Metric results =
        metrics.counter("integration_deliveries", "Attempts to deliver a message, by result.");
    Metrics.Metric dropped =
        metrics.counter("integration_dropped", "Messages that a full queue has discarded.");
    for (IntegrationStatus each : all) {
      IntegrationStates.reports(cib, each.id())
          .forEach(
              (node, report) -> {
                for (DeliveryOutcome value : DeliveryOutcome.values()) {
                  // A counter cannot be negative, but anyone who may set attributes can claim so.
                  long count = Math.max(0, report.totals().of(value));
                  results.value(count, LABEL, each.id(), "node", node, "result", value.toString());
                }
                dropped.value(
                    Math.max(0, report.totals().dropped()), LABEL, each.id(), "node", node);
              });
    }
  }
}
