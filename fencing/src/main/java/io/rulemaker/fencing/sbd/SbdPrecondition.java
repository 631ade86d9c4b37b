package io.rulemaker.fencing.sbd;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.cib.Element;
import io.rulemaker.fencing.FenceDevice;
import io.rulemaker.fencing.FencingPrecondition;
import io.rulemaker.fencing.sbd.SbdReport.Unprotected;
import io.rulemaker.fencing.sbd.SbdReport.Watching;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.model.Node;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Allows SBD fencing only if the target's last report shows that a poison pill will reset the
 * target.
 */
public final class SbdPrecondition implements FencingPrecondition {
  private final SbdDiskReader reader;
  private final Supplier<CompletableFuture<ClusterState>> state;

  /**
   * This node's CIB, including the status section, and the cluster model built from it.
   *
   * @param stored the holders in this node's stored configuration, which a new leader may not have
   *     reported in the status yet
   */
  public record ClusterState(Element cib, Cluster cluster, Set<Holder> stored) {}

  /** Creates the precondition; {@code state} is called for each action of an SBD device. */
  public SbdPrecondition(ProcessRunner processes, Supplier<CompletableFuture<ClusterState>> state) {
    this.reader = new SbdDiskReader(processes);
    this.state = state;
  }

  @Override
  public CompletableFuture<Optional<String>> violation(FenceDevice device, String target) {
    if (!SbdDevice.isSbdAgent(device.agent())) {
      return NONE.violation(device, target);
    }
    return state
        .get()
        .thenCompose(now -> violation(now, device.id(), target))
        .thenApply(reason -> reason.map(text -> "SBD cannot fence " + target + ": " + text));
  }

  private CompletableFuture<Optional<String>> violation(
      ClusterState now, String id, String target) {
    if (hasLeftRunning(now, target)) {
      return rejected("it shut down with resources running, and may have stopped its sbd daemon");
    }
    SbdReport report = SbdReport.of(now.cib(), target).orElse(null);
    if (report instanceof Unprotected unprotected) {
      return rejected(unprotected.reason());
    }
    if (report instanceof Watching watching) {
      for (SbdDevice device : SbdDevice.findForTarget(now.cluster(), target)) {
        if (device.id().equals(id)) {
          List<String> paths = device.disks();
          return reader
              .read(paths)
              .thenApply(disks -> findMismatch(watching, device, paths, disks));
        }
      }
      return rejected("device '" + id + "' is not configured for it");
    }
    // A node that has not been seen since the cluster started has no report. Allow fencing it,
    // because otherwise no resource could start. This is safe: the node cannot have started
    // resources without a running sbd daemon.
    Node node = now.cluster().nodes.named(target);
    return node != null && (node.online() || !node.active.isEmpty())
        ? rejected("it has not reported a running sbd daemon")
        : completedFuture(Optional.empty());
  }

  private static boolean hasLeftRunning(ClusterState now, String target) {
    return Stream.concat(now.stored().stream(), Holder.read(now.cib(), Holder.REPORTED).stream())
        .anyMatch(each -> each.node().equals(target) && each.contact() == Holder.Contact.LEFT);
  }

  /**
   * Checks that the device's slot and disks match the target's report. A path may refer to a
   * different disk on this host, and the device may have changed since the report.
   */
  private static Optional<String> findMismatch(
      Watching report, SbdDevice device, List<String> paths, List<SbdDisk> readable) {
    if (!report.slot().equals(device.slot())) {
      return Optional.of(
          "its sbd daemon watches slot '%s', not '%s'".formatted(report.slot(), device.slot()));
    }
    boolean shared = readable.stream().anyMatch(disk -> report.uuids().contains(disk.uuid()));
    return shared && paths.size() >= report.uuids().size()
        ? Optional.empty()
        : Optional.of(
            "the disks that its sbd daemon watches, %s, are not readable as %s on this host"
                .formatted(report.uuids(), paths));
  }

  private static CompletableFuture<Optional<String>> rejected(String reason) {
    return completedFuture(Optional.of(reason));
  }
}
