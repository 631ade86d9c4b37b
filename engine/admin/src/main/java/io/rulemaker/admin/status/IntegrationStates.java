package io.rulemaker.admin.status;

import io.rulemaker.admin.status.IntegrationReport.Result;
import io.rulemaker.admin.status.IntegrationReport.Totals;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.integration.DeliveryOutcome;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Combines the reports that the members publish about each integration. */
@NullMarked
public final class IntegrationStates {
  /** The prefix of the attribute names; the rest is the ID of the integration. */
  public static final String ATTRIBUTE_PREFIX = "integration-";

  /** How long a lost event counts as a problem. Nothing else would end it in an idle cluster. */
  private static final long LOSS_NOTICE_MS = TimeUnit.HOURS.toMillis(1);

  private IntegrationStates() {}

  /** Returns the values of a private attribute by member. Those of executors are not trusted. */
  public static Map<String, String> memberValues(Element cib, String attribute) {
    Map<String, String> values = NodeState.privateValues(cib, attribute);
    values.keySet().removeIf(node -> NodeState.of(cib, node).isExecutor());
    return values;
  }

  /** Returns the reports about an integration by member. */
  public static Map<String, IntegrationReport> reports(Element cib, String id) {
    Map<String, IntegrationReport> reports = new TreeMap<>();
    memberValues(cib, ATTRIBUTE_PREFIX + id)
        .forEach(
            (node, text) -> IntegrationReport.parse(text).ifPresent(it -> reports.put(node, it)));
    return reports;
  }

  /** Returns the status of each integration, in configuration order. */
  public static List<IntegrationStatus> of(Reply.State state, long nowSeconds) {
    return Integration.of(state.cib()).stream().map(each -> of(each, state, nowSeconds)).toList();
  }

  /** Returns the status of one integration. */
  public static IntegrationStatus of(Integration integration, Reply.State state, long nowSeconds) {
    Map<String, IntegrationReport> reports =
        state.cib() == null ? new TreeMap<>() : reports(state.cib(), integration.id());
    Totals totals =
        reports.values().stream().map(IntegrationReport::totals).reduce(Totals.NONE, Totals::plus);
    IntegrationReport current =
        state.leader() == null || !state.quorate() ? null : reports.get(state.leader());
    if (current == null) {
      ConnectionState connection = integration.receives() ? ConnectionState.UNKNOWN : null;
      return new IntegrationStatus(integration.id(), false, connection, null, 0, totals, "");
    }
    if (integration.receives() && integration.kind() == Integration.Kind.WEBHOOK) {
      reports.keySet().retainAll(state.members());
      current = reports.values().stream().reduce(current, IntegrationStates::anyMember);
    }
    return new IntegrationStatus(
        integration.id(),
        true,
        integration.receives()
            ? Objects.requireNonNullElse(current.connection(), ConnectionState.UNKNOWN)
            : null,
        current.last(),
        current.queued(),
        totals,
        problem(integration, current, totals, nowSeconds * 1000 - LOSS_NOTICE_MS));
  }

  /** Combines the reports about an incoming webhook, which every member serves. */
  private static IntegrationReport anyMember(IntegrationReport left, IntegrationReport right) {
    IntegrationReport best = right.connection() == ConnectionState.LISTENING ? right : left;
    Result last = Result.later(left.last(), right.last());
    return new IntegrationReport(best.connection(), best.connectionProblem(), last, 0, Totals.NONE);
  }

  private static String problem(
      Integration integration, IntegrationReport report, Totals totals, long recentMs) {
    Result last = report.last();
    List<String> problems = new ArrayList<>();
    if (report.connection() == ConnectionState.DISCONNECTED) {
      problems.add(report.connectionProblem());
    } else if (last != null && last.outcome() == DeliveryOutcome.RETRY) {
      problems.add(last.reason());
    } else if (last != null
        && last.outcome() == DeliveryOutcome.REJECTED
        && last.atMs() > recentMs
        && !integration.receives()) { // An invalid incoming message is a fault of its sender.
      problems.add("the last event was rejected: " + last.reason());
    }
    if (!problems.isEmpty() && report.queued() > 0) {
      problems.add(report.queued() + " event(s) queued");
    }
    if (totals.dropped() > 0 && totals.lastDropMs() > recentMs) {
      problems.add(totals.dropped() + " event(s) dropped");
    }
    return String.join("; ", problems);
  }
}
