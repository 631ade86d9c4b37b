package io.rulemaker.scheduler.summary;

import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Services that remain stopped because an operator put the whole cluster, or every online node,
 * into maintenance or standby.
 *
 * @param cause a description such as "all nodes are in standby"
 * @param remedy the command that returns the cluster to service
 * @param stopped the top-level resources that should be running but are not; never empty
 */
public record OutOfService(String cause, String remedy, List<Resource> stopped) {
  private static final int MAX_LISTED_NAMES = 3;

  /**
   * Returns the affected services, or empty if services can run or all enabled services are
   * running.
   */
  public static Optional<OutOfService> of(Cluster cluster) {
    List<Resource> stopped = cluster.resources.stream().filter(OutOfService::isStopped).toList();
    if (stopped.isEmpty()) {
      return Optional.empty();
    }
    if (cluster.options().maintenanceMode) {
      return Optional.of(
          new OutOfService(
              "the cluster is in maintenance (maintenance-mode=true)",
              "rulemaker property set maintenance-mode=false",
              stopped));
    }
    List<Node> up = cluster.nodes.stream().filter(Node::online).toList();
    if (up.isEmpty() || !up.stream().allMatch(OutOfService::isDisabledByOperator)) {
      return Optional.empty();
    }
    boolean all = up.size() == cluster.nodes.size();
    boolean standby = up.stream().anyMatch(Node::standby);
    boolean maintenance = up.stream().anyMatch(node -> !node.standby());
    Node first = up.get(0);
    return Optional.of(
        new OutOfService(
            (all ? "all nodes are in " : "all online nodes are in ")
                + (standby ? "standby" : "")
                + (standby && maintenance ? " or " : "")
                + (maintenance ? "maintenance" : ""),
            "rulemaker node " + (first.standby() ? "online " : "ready ") + first.name,
            stopped));
  }

  /** Returns whether the node was taken out of service by an operator rather than by a failure. */
  private static boolean isDisabledByOperator(Node node) {
    return node.standby() ? !node.standbyOnFail() : node.maintenance();
  }

  private static boolean isStopped(Resource top) {
    List<Primitive> wanted =
        top.primitives().stream()
            .filter(part -> part.config.requestedRole() != Role.STOPPED)
            .filter(part -> !part.config.fenceDevice() && !part.seen.removed())
            .toList();
    Predicate<Primitive> inactive = part -> part.seen.activeOn.isEmpty();
    return top instanceof Group
        ? wanted.stream().anyMatch(inactive)
        : !wanted.isEmpty() && wanted.stream().allMatch(inactive);
  }

  /** Returns the cause and its effect, such as "all nodes are in standby, so web cannot start". */
  public String problem() {
    List<String> names =
        stopped.stream().limit(MAX_LISTED_NAMES).map(resource -> resource.id).toList();
    int omittedCount = stopped.size() - names.size();
    return cause
        + ", so "
        + String.join(", ", names)
        + (omittedCount > 0 ? " and " + omittedCount + " more" : "")
        + " cannot start";
  }

  /** Returns the commands that the operator can run to fix the problem. */
  public String advice() {
    return "run '" + remedy + "', or 'rulemaker configure undo' if this was the last change";
  }
}
