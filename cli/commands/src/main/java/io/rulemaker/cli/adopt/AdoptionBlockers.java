package io.rulemaker.cli.adopt;

import io.rulemaker.analysis.verify.UnsupportedResources;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.edit.AgentUse;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.fencing.sbd.SbdDevice;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.config.WatchdogOptions;
import io.rulemaker.scheduler.fence.DeviceResources;
import io.rulemaker.scheduler.fence.FenceDeviceCoverage;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Finds the resources of a configuration that cannot work under Rulemaker on this host. */
final class AdoptionBlockers {
  private static final Set<String> SUPPORTED_CLASSES =
      Set.of("ocf", "lsb", "systemd", "service", "stonith");

  /** The reason why each unsupported agent type cannot work. */
  private static final Map<String, String> UNSUPPORTED_TYPES =
      Map.of(
          "remote",
          "uses pacemaker_remote: convert it to an executor (docs/reference/executors.md)",
          "fence_watchdog",
          "limits watchdog fencing to some nodes: delete it, and give only those nodes a"
              + " 'watchdog' in node.yaml");

  private final Findings findings;

  private AdoptionBlockers(Findings findings) {
    this.findings = findings;
  }

  /**
   * Reports each agent and resource setting that blocks adoption.
   *
   * @param isMissing tests whether an agent is not installed on this host
   */
  static void find(Element configuration, Predicate<AgentId> isMissing, Findings findings) {
    AdoptionBlockers blockers = new AdoptionBlockers(findings);
    for (AgentUse use : AgentUse.of(configuration)) {
      if (!use.template() && !UnsupportedResources.needsDlm(use.agent())) {
        blockers.checkAgent(use.resource() + " (" + use.agent() + ") ", use.agent(), isMissing);
      }
    }
    UnsupportedResources.find(configuration).forEach(findings::block);
    configuration.walk(blockers::checkSecret);
  }

  /**
   * Reports a blocker for each node that cannot be fenced. This includes a fencing level whose
   * devices run on different members, which Pacemaker supports but Rulemaker does not.
   *
   * @param sbdDisks the disks that the sbd daemon watches
   */
  static void findUnfenceable(Element cib, List<String> sbdDisks, Findings findings) {
    Element upgraded = cib.copy();
    try {
      SchemaUpgrade.upgrade(upgraded, notice -> {});
    } catch (CibException e) {
      findings.block(e.getMessage());
      return;
    }
    Cluster cluster = new Scheduler(PolicySet.builtIn()).observe(new ClusterSnapshot(upgraded, 0));
    if (!cluster.options().fencingEnabled) {
      return;
    }
    boolean usesWatchdogs = new WatchdogOptions(cluster.options().texts::get).isEnabled();
    boolean needsDevice = !usesWatchdogs && !(cluster.resources.isEmpty() && sbdDisks.isEmpty());
    if (needsDevice && DeviceResources.all(cluster).isEmpty()) {
      findings.block("no node can be fenced: " + FenceDeviceCoverage.NO_DEVICE_REMEDY);
      return;
    }
    FenceDeviceCoverage reach = new FenceDeviceCoverage(cluster);
    Set<String> blockers = new LinkedHashSet<>();
    for (Node node : cluster.nodes) {
      if (reach.isUnfenceable(node) && !usesWatchdogs) {
        blockers.add(node.name + " cannot be fenced: " + reach.remedy(node));
      }
      for (SbdDevice device : SbdDevice.findForTarget(cluster, node.name)) {
        if (!sbdDisks.isEmpty() && !usesDisks(device, sbdDisks)) {
          blockers.add(
              "fence device '%s' writes to %s, but sbd watches %s: use the same disks in both"
                  .formatted(device.id(), device.configuredDisks(), sbdDisks));
        }
      }
    }
    blockers.forEach(findings::block);
  }

  /** A device that specifies no disks uses the disks of the sbd daemon. */
  private static boolean usesDisks(SbdDevice device, List<String> disks) {
    return device.configuredDisks().isEmpty()
        || resolved(device.configuredDisks()).equals(resolved(disks));
  }

  private static Set<Path> resolved(List<String> disks) {
    Set<Path> paths = new HashSet<>();
    for (String disk : disks) {
      try {
        paths.add(Path.of(disk).toRealPath());
      } catch (IOException e) {
        paths.add(Path.of(disk)); // The check may run on a host that lacks the disk.
      }
    }
    return paths;
  }

  private void checkAgent(String subject, AgentId agent, Predicate<AgentId> isMissing) {
    String reason = UNSUPPORTED_TYPES.get(agent.type());
    if (reason != null) {
      findings.block(subject + reason);
    } else if (!SUPPORTED_CLASSES.contains(agent.standard())) {
      findings.block(subject + "has an unsupported class: use an OCF agent or a systemd unit");
    } else if (isMissing.test(agent)) {
      findings.block(subject + "needs an agent that is not installed on this host: install it");
    }
  }

  private void checkSecret(Element element) {
    if (element.is("nvpair") && element.get("value", "").startsWith("lrm://")) {
      findings.block(
          UnsupportedResources.describe(element)
              + " is stored in Pacemaker's secret files: write its value into the configuration");
    }
  }
}
