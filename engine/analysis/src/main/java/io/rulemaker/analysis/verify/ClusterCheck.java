package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.config.FailureTimeout;
import io.rulemaker.scheduler.config.TimeoutCheck;
import io.rulemaker.scheduler.fence.FenceDeviceCoverage;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Options.QuorumPolicy;
import java.util.List;

/** Checks for misspelled cluster options and unsafe settings. */
record ClusterCheck(Cluster cluster) {
  private static final List<String> OPTIONS =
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

  void check() {
    Element section = cluster.document.section("crm_config");
    for (String name : cluster.options().texts.keySet()) {
      SpellingSuggester.suggest(name, OPTIONS)
          .ifPresent(
              remedy ->
                  cluster.warn(
                      section, "option '" + name + "' is unknown and has no effect", remedy));
    }
    checkVersion();
    checkFencing(section);
    TimeoutCheck.problems(cluster.cib, FailureTimeout.MIN_MS).forEach(cluster.problems::add);
  }

  /**
   * Reports CIB version fields that are not numbers. Such a field counts as 0, so an older copy of
   * the CIB could take precedence.
   */
  private void checkVersion() {
    for (String name : List.of("admin_epoch", "epoch", "num_updates")) {
      String text = cluster.cib.get(name);
      if (text != null && !text.matches("\\d{1,18}")) {
        cluster.error(
            cluster.cib,
            name + " '" + text + "' is not a valid version number; using 0",
            "use a non-negative integer");
      }
    }
  }

  private void checkFencing(Element section) {
    if (!cluster.options().fencingEnabled) {
      cluster.warn(
          section,
          "fencing is disabled: resources of a lost node can be active twice (split brain)",
          "configure fence devices and set fencing-enabled=true");
    } else if (!cluster.fencingAvailable() && !cluster.resources.isEmpty()) {
      cluster.error(
          section,
          "fencing is enabled without any fence device: no resource will be started",
          FenceDeviceCoverage.NO_DEVICE_REMEDY);
    }
    if (cluster.noQuorumPolicy() == QuorumPolicy.IGNORE && cluster.nodes.size() > 2) {
      cluster.warn(
          section,
          "no-quorum-policy 'ignore' with more than two nodes: every partition keeps"
              + " running resources (split brain)",
          "use stop, freeze or fence");
    }
  }
}
