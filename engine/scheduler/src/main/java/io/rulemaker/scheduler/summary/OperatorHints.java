package io.rulemaker.scheduler.summary;

import io.rulemaker.scheduler.fence.FenceDeviceCoverage;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.FailedMigration;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.status.FencingLimit;
import java.util.ArrayList;
import java.util.List;

/** Lists problems that require operator intervention, one line each with a suggested fix. */
public final class OperatorHints {
  private OperatorHints() {}

  public static List<String> of(Cluster cluster) {
    List<String> hints = new ArrayList<>();
    if (cluster.options().fencingEnabled
        && !cluster.fencingAvailable()
        && !cluster.resources.isEmpty()) {
      hints.add(
          "No resources can start or stop: fencing is enabled but no fence device is"
              + " configured; "
              + FenceDeviceCoverage.NO_DEVICE_REMEDY);
    }
    OutOfService.of(cluster).ifPresent(out -> hints.add(out.problem() + ": " + out.advice()));
    for (Node node : cluster.nodes) {
      if (node.shuttingDown() && node.online()) {
        node.active.forEach(resource -> addBlockerHint(node, resource, hints));
      }
    }
    cluster.primitives().forEach(resource -> addMultipleActiveHint(resource, hints));
    FencingLimit.of(cluster).withheld().forEach(failure -> hints.add(describe(failure)));
    return hints;
  }

  private static String describe(FencingLimit.Withheld failure) {
    return ("%1$s is blocked on %2$s, because its %3$s still fails after %4$d fencings of that node:"
            + " repair it, then run 'rulemaker resource cleanup %1$s %2$s', or run 'rulemaker fence"
            + " node %2$s'")
        .formatted(
            failure.resource().historyId(), failure.node(), failure.task(), failure.fencings());
  }

  private static void addBlockerHint(Node node, Primitive resource, List<String> hints) {
    if (resource.isBlocked()) {
      hints.add(
          "Shutdown of %s is waiting for %s, which is blocked: ".formatted(node, resource)
              + "stop it manually, then run 'rulemaker resource cleanup %s %s'"
                  .formatted(resource, node));
    } else if (!resource.isManaged()) {
      hints.add(
          "%s is shutting down without stopping %s, which is unmanaged: ".formatted(node, resource)
              + "it will not start elsewhere until the node rejoins, is fenced or is confirmed down");
    }
  }

  private static void addMultipleActiveHint(Primitive resource, List<String> hints) {
    boolean migrates =
        resource.migrationTarget() != null
            || !resource.seen.danglingSources.isEmpty()
            || (resource.seen.unfinishedDeparture() != null
                && resource.seen.failedMigration() == null);
    // Skip leftover instances of a deleted clone. Also skip fence devices, which may be in use on a
    // new node before their previous node is fenced.
    if (resource.seen.activeOn.size() < 2
        || resource.seen.removed()
        || migrates
        || resource.config.fenceDevice()
        || resource.config.remoteConnection()) {
      return;
    }
    FailedMigration failed = resource.seen.failedMigration();
    if (failed != null) {
      hints.add(
          "Live migration of %s from %s to %s failed, so it may be active on both nodes: "
                  .formatted(resource, failed.source(), failed.target())
              + "run 'rulemaker node output %s' on %s to see the agent's output"
                  .formatted(resource.historyId(), failed.failedOn()));
      return;
    }
    boolean unit =
        List.of("systemd", "lsb", "service").contains(resource.config.agent().agentClass());
    hints.add(
        resource.id
            + " was active on several nodes "
            + resource.seen.activeOn
            + ". Its service may be enabled at boot: run 'systemctl disable "
            + (unit ? resource.config.agent().type() : "UNIT")
            + "' on each node"
            + (unit ? "" : " ('systemctl list-unit-files --state=enabled' lists the units)"));
  }
}
