package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.OperationDefinition;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;

/** Computes the effective meta-attributes of one operation (CF-54 to CF-59, AC-8 to AC-12). */
final class OperationMeta {
  private static final long DEFAULT_TIMEOUT_MS = 20_000;
  private static final String TAG = "meta_attributes";

  private final Cluster cluster;
  private final Resource resource;
  private final OperationDefinition definition;
  private final String operationName;
  private final Task task;
  private final long intervalMs;
  private final Map<String, String> table = new HashMap<>();

  OperationMeta(
      Cluster cluster,
      Resource resource,
      OperationDefinition definition,
      String operationName,
      long intervalMs) {
    this.cluster = cluster;
    this.resource = resource;
    this.definition = definition;
    this.operationName = operationName;
    this.task = Task.of(operationName);
    this.intervalMs = intervalMs;
  }

  Map<String, String> table() {
    RuleInput input =
        new RuleInput(null, null, null, resource.config.agent(), operationName, intervalMs, null);
    if (definition != null) {
      NvSets.merge(cluster, definition.xml(), TAG, input, table, null);
      definition.xml().forEachAttribute(table::put);
    }
    if (probe() && !table.containsKey("timeout")) {
      applyDefaultProbeTimeout();
    }
    Element defaults = cluster.document.section("op_defaults");
    NvSets.merge(cluster, defaults, TAG, input, table, null);
    table.remove("id");
    if (intervalMs > 0) {
      table.put("interval", Long.toString(intervalMs));
    } else {
      table.remove("interval");
    }
    normalizeTimeout();
    normalizeOnFail();
    normalizeStartDelay();
    return table;
  }

  private boolean probe() {
    return task == Task.MONITOR && intervalMs == 0;
  }

  /**
   * Gives a probe the timeout of the most frequent recurring monitor, regardless of role (chapter
   * 01, trap 7).
   */
  private void applyDefaultProbeTimeout() {
    OperationDefinition shortest = null;
    for (OperationDefinition operation : operations()) {
      if (operation.isRecurringMonitor()
          && (shortest == null || operation.intervalMs() < shortest.intervalMs())) {
        shortest = operation;
      }
    }
    if (shortest != null && shortest.xml().has("timeout")) {
      table.put("timeout", shortest.xml().get("timeout"));
    }
  }

  /** Returns the configured operations, or an empty list for a group, clone or bundle. */
  private List<OperationDefinition> operations() {
    return resource instanceof Primitive primitive ? primitive.operations : List.of();
  }

  private void normalizeTimeout() {
    if (resource.config.fenceDevice() && (task == Task.START || probe())) {
      String timeout = Parameters.of(cluster, resource, null).get("pcmk_monitor_timeout");
      if (timeout != null) {
        table.put("timeout", timeout);
      }
    }
    long ms = Durations.timeout(table.get("timeout")).orElse(0);
    if (ms <= 0) {
      if (table.containsKey("timeout")) {
        invalid("timeout", "use a duration such as 20s; 20s is used until this is fixed");
      }
      ms = DEFAULT_TIMEOUT_MS;
    }
    table.put("timeout", Long.toString(Math.min(ms, Integer.MAX_VALUE)));
  }

  /**
   * Removes {@code on-fail} values that are invalid for the task: stopping cannot recover from a
   * failed stop, and only a promoted resource can be demoted (CF-55, AC-10).
   */
  private void normalizeOnFail() {
    String configured = table.getOrDefault("on-fail", "");
    String onFail =
        switch (task) {
          case LRM_DELETE -> "ignore";
          case DEMOTE -> configured.isEmpty() ? promotedMonitorOnFail() : configured;
          default -> configured;
        };
    boolean permitted =
        switch (onFail.toLowerCase(Locale.ROOT)) {
          case "" -> false;
          case "demote" -> task == Task.PROMOTE || monitorsPromotedRole();
          case "standby", "stop" -> task != Task.STOP;
          default -> true;
        };
    if (permitted) {
      table.put("on-fail", onFail);
    } else {
      if (!configured.isEmpty()) {
        invalid(
            "on-fail", "choose another on-fail action; the default is used until this is fixed");
      }
      table.remove("on-fail");
    }
  }

  private boolean monitorsPromotedRole() {
    return task == Task.MONITOR
        && intervalMs > 0
        && Role.parse(table.get("role")).orElse(null) == Role.PROMOTED;
  }

  private String promotedMonitorOnFail() {
    String found = "";
    for (OperationDefinition operation : operations()) {
      String onFail = operation.xml().get("on-fail");
      if (operation.isRecurringMonitor()
          && Role.parse(operation.role()).orElse(null) == Role.PROMOTED
          && onFail != null
          && !onFail.equalsIgnoreCase("demote")) {
        found = onFail.toLowerCase(Locale.ROOT);
      }
    }
    return found;
  }

  private void normalizeStartDelay() {
    String given = table.get("start-delay");
    if (given != null) {
      long ms = Durations.timeout(given).orElse(0);
      table.put("start-delay", Long.toString(Math.max(0, ms)));
      return;
    }
    OptionalLong origin = cluster.epochSeconds(table.get("interval-origin"));
    if (intervalMs > 0 && origin.isPresent()) {
      long seconds = Durations.toSeconds(intervalMs);
      long rest = (cluster.now - origin.getAsLong()) % seconds;
      long delay = rest <= 0 ? -rest : seconds - rest;
      table.put("start-delay", Long.toString(delay * 1000));
    } else if (intervalMs > 0 && table.containsKey("interval-origin")) {
      invalid(
          "interval-origin",
          "use a date such as 2005-05-01 12:00:00Z; the value is ignored until this is fixed");
    }
  }

  private void invalid(String name, String remedy) {
    Element where = definition == null ? resource.config.definition() : definition.xml();
    cluster.error(
        Code.INVALID_VALUE,
        where,
        operationName + ": " + name + " '" + table.get(name) + "' is invalid",
        remedy,
        name);
  }
}
