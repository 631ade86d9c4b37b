package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.OptionAliases;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.scheduler.config.TimeoutCheck;
import io.rulemaker.scheduler.fence.FenceDeviceCoverage;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Options;
import io.rulemaker.scheduler.model.Options.QuorumPolicy;
import io.rulemaker.scheduler.model.Problem.Code;
import java.util.List;

/** Checks the CIB version, and the cluster properties for unsafe settings. */
record ClusterCheck(Cluster cluster) {

  void check() {
    checkVersion();
    Element section = cluster.document.section("crm_config");
    cluster.cib.children("configuration").stream()
        .flatMap(configuration -> OptionAliases.conflicts(configuration).stream())
        .forEach(
            conflict ->
                cluster.error(Code.CONFLICTING_SETTINGS, section, conflict, "set only the first"));
    checkFencing(section);
    checkUnsupportedOptions(section);
    TimeoutCheck.problems(cluster.cib, LossDetection.MIN_MS).forEach(cluster.problems::add);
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
            Code.INVALID_VALUE,
            cluster.cib,
            name + " '" + text + "' is not a valid version number; using 0",
            "use a non-negative integer");
      }
    }
  }

  private void checkFencing(Element section) {
    if (!cluster.options().fencingEnabled) {
      cluster.warn(
          Code.UNSAFE,
          section,
          "fencing is disabled: resources of a lost node can be active twice (split brain)",
          "configure fence devices and set stonith-enabled=true");
    } else if (!cluster.fencingAvailable() && !cluster.resources.isEmpty()) {
      cluster.error(
          Code.NO_FENCE_DEVICE,
          section,
          "fencing is enabled without any fence device: no resource will be started",
          FenceDeviceCoverage.NO_DEVICE_REMEDY);
    }
    if (cluster.options().shutdownLock && !cluster.options().fencingEnabled) {
      cluster.warn(
          Code.REQUIRES_FENCING,
          section,
          "shutdown-lock without fencing: the resources of a lost node are not recovered",
          "enable fencing, or remove shutdown-lock");
    }
    if (cluster.noQuorumPolicy() == QuorumPolicy.IGNORE
        && !cluster.options().fencingEnabled
        && cluster.nodes.size() > 2) {
      cluster.warn(
          Code.UNSAFE,
          section,
          "no-quorum-policy 'ignore' with more than two nodes: every partition keeps"
              + " running resources (split brain)",
          "use stop or freeze");
    }
  }

  /** Reports the options that the scheduler implements, but a running cluster does not. */
  private void checkUnsupportedOptions(Element section) {
    Options options = cluster.options();
    if (!options.startupProbes) {
      cluster.warn(
          Code.UNSAFE,
          section,
          "probes are disabled: a resource that was started outside the cluster can be started"
              + " twice (split brain)",
          "remove enable-startup-probes, and set resource-discovery=never only on bans");
    }
    if (options.nodePendingTimeoutMs > 0) {
      cluster.warn(
          Code.IGNORED_SETTING,
          section,
          "option 'node-pending-timeout' has no effect in a running cluster",
          "remove it");
    }
  }
}
