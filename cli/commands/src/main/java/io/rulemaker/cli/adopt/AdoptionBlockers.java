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
import java.util.Set;
import java.util.function.Predicate;

/** Finds the resources of a configuration that cannot work under Rulemaker on this host. */
final class AdoptionBlockers {
  private AdoptionBlockers() {}

  /**
   * Reports each agent and resource setting that blocks adoption.
   *
   * @param isMissing tests whether an agent is not installed on this host
   */
  static void find(Element configuration, Predicate<AgentId> isMissing, Findings findings) {
    for (AgentUse use : AgentUse.of(configuration)) {
      if (use.template() || UnsupportedResources.obstacle(use.agent()).isPresent()) {
        continue;
      }
      String subject = use.resource() + " (" + use.agent() + ") ";
      if (use.agent().type().equals("remote")) {
        findings.block(
            subject
                + "uses pacemaker_remote: convert it to an executor (docs/reference/executors.md)");
      } else if (isMissing.test(use.agent())) {
        findings.block(subject + "needs an agent that is not installed on this host: install it");
      }
    }
    UnsupportedResources.find(configuration).forEach(findings::block);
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
}
