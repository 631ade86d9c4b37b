package io.rulemaker.analysis.verify;

import java.util.List;
import java.util.stream.Stream;

/** The names of the options that the cluster itself reads, by the place where they belong. */
public final class OptionNames {
  static final List<String> META =
      List.of(
          "allow-migrate",
          "allow-unhealthy-nodes",
          "clone-max",
          "clone-min",
          "clone-node-max",
          "collocated",
          "container",
          "container-attribute-target",
          "critical",
          "description",
          "failure-timeout",
          "globally-unique",
          "interleave",
          "is-managed",
          "maintenance",
          "master-max",
          "master-node-max",
          "migration-threshold",
          "multiple-active",
          "notify",
          "ordered",
          "priority",
          "promotable",
          "promoted-max",
          "promoted-node-max",
          "provides",
          "remote-addr",
          "remote-allow-migrate",
          "remote-connect-timeout",
          "remote-node",
          "remote-port",
          "requires",
          "resource-stickiness",
          "target-role");

  static final List<String> OPERATION =
      List.of(
          "description",
          "enabled",
          "interval",
          "interval-origin",
          "on-fail",
          "record-pending",
          "role",
          "start-delay",
          "timeout");

  static final List<String> CLUSTER =
      List.of(
          "batch-limit",
          "cancel-removed-actions",
          "cluster-delay",
          "cluster-infrastructure",
          "cluster-ipc-limit",
          "cluster-name",
          "cluster-recheck-interval",
          "concurrent-fencing",
          "dc-deadtime",
          "dc-version",
          "election-timeout",
          "enable-acl",
          "enable-startup-probes",
          "event-history-max",
          "fence-reaction",
          "fence-remote-without-quorum",
          "fencing-action",
          "fencing-enabled",
          "fencing-max-attempts",
          "fencing-timeout",
          "fencing-watchdog-timeout",
          "have-watchdog",
          "join-finalization-timeout",
          "join-integration-timeout",
          "last-lrm-refresh",
          "load-threshold",
          "loss-detection",
          "maintenance-mode",
          "migration-limit",
          "no-quorum-policy",
          "node-action-limit",
          "node-health-base",
          "node-health-green",
          "node-health-red",
          "node-health-strategy",
          "node-health-yellow",
          "node-pending-timeout",
          "pe-error-series-max",
          "pe-input-series-max",
          "pe-warn-series-max",
          "placement-strategy",
          "priority-fencing-delay",
          "policy-stop-limit",
          "shutdown-escalation",
          "shutdown-lock",
          "shutdown-lock-limit",
          "start-failure-is-fatal",
          "startup-fencing",
          "stonith-action",
          "stonith-enabled",
          "stonith-max-attempts",
          "stonith-timeout",
          "stonith-watchdog-timeout",
          "stop-all-resources",
          "stop-orphan-actions",
          "stop-orphan-resources",
          "stop-removed-resources",
          "symmetric-cluster",
          "time-zone",
          "transition-delay");

  /** The meta attributes that only a clone reads. */
  static final List<String> CLONE =
      List.of(
          "clone-max",
          "clone-min",
          "clone-node-max",
          "interleave",
          "master-max",
          "master-node-max",
          "notify",
          "promotable",
          "promoted-max",
          "promoted-node-max");

  /** The parameters that every fence device has. */
  static final List<String> FENCE_DEVICE =
      Stream.concat(
              Stream.of(
                  "action_limit",
                  "delay_base",
                  "delay_max",
                  "host_argument",
                  "host_check",
                  "host_list",
                  "host_map"),
              Stream.of("list", "monitor", "off", "on", "reboot", "status")
                  .flatMap(
                      name -> Stream.of(name + "_action", name + "_retries", name + "_timeout")))
          .map(name -> "pcmk_" + name)
          .toList();

  private OptionNames() {}

  /** Returns whether the cluster reads a meta attribute of this name. */
  public static boolean isMeta(String name) {
    return META.contains(name);
  }

  /**
   * Returns whether a name is a meta attribute that no agent uses for a parameter. Names such as
   * {@code priority} are both.
   */
  public static boolean isOnlyMeta(String name) {
    return isMeta(name) && name.matches(".*-.*|interleave|promotable");
  }

  /** Returns whether a missing parameter is reported even without the agent's metadata. */
  public static boolean isKnownAsRequired(String agentType, String parameter) {
    return ResourceCheck.REQUIRED.getOrDefault(agentType, List.of()).contains(parameter);
  }
}
