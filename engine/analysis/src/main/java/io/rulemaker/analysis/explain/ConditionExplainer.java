package io.rulemaker.analysis.explain;

import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Options.QuorumPolicy;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the conditions, such as maintenance mode, that affect a resource or node regardless of
 * scores.
 */
final class ConditionExplainer {
  static final String BLOCKED = "blocked by a failure that requires manual recovery";

  private final Cluster cluster;
  private final List<Condition> list = new ArrayList<>();

  private ConditionExplainer(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Returns the conditions that affect a resource, including those of its ancestors. */
  static List<Condition> of(Cluster cluster, Resource resource) {
    ConditionExplainer conditions = new ConditionExplainer(cluster);
    conditions.addClusterConditions();
    for (Resource r = resource; r != null; r = r.parent) {
      conditions.addManagement(r, r == resource ? "" : "its " + kind(r) + " " + r.id + " is ");
    }
    conditions.addResourceConditions(resource);
    return conditions.list;
  }

  /** Returns the conditions that prevent a resource from running. */
  static List<Condition> obstacles(Cluster cluster, Resource resource) {
    return of(cluster, resource).stream().filter(Condition::isObstacle).toList();
  }

  private void addClusterConditions() {
    if (lacksFenceDevice()) {
      addClusterCondition(
          "fencing is enabled but no fence device is configured, so no resources can start or stop",
          true);
    }
    if (cluster.options().stopAllResources) {
      addClusterCondition("all resources are disabled (stop-all-resources)", true);
    }
    if (!cluster.quorate) {
      boolean matters = cluster.noQuorumPolicy() != QuorumPolicy.IGNORE;
      addClusterCondition("the partition has no quorum" + describeOfflineNodes(), matters);
    }
  }

  private String describeOfflineNodes() {
    List<String> names =
        cluster.nodes.stream()
            .filter(node -> !node.remote && !node.online())
            .map(node -> node.name)
            .toList();
    return names.isEmpty()
        ? ""
        : ": " + String.join(" and ", names) + (names.size() == 1 ? " is offline" : " are offline");
  }

  private boolean lacksFenceDevice() {
    return cluster.options().fencingEnabled && !cluster.fencingAvailable();
  }

  private void addManagement(Resource resource, String owner) {
    if (resource.isBlocked()) {
      add(owner + BLOCKED, true);
    } else if (resource.seen.maintenance()) {
      add(owner + "in maintenance mode", true);
    } else if (!resource.isManaged() && !(resource.config.managed() && lacksFenceDevice())) {
      add(owner + "unmanaged (is-managed=false)", true);
    }
  }

  private void addResourceConditions(Resource resource) {
    if (resource.seen.removed()) {
      add("no longer configured but still has an operation history", true);
    }
    if (resource.hasFailed()) {
      add("failed", false);
    }
    if (resource.config.requestedRole() == Role.STOPPED) {
      add("disabled (target-role=Stopped)", true);
    } else if (resource.config.requestedRole() == Role.UNPROMOTED) {
      add("excluded from promotion (target-role=Unpromoted)", false);
    }
    if (resource.placement.lock() != null) {
      add("locked to " + resource.placement.lock().node().name + " (shutdown-lock)", false);
    }
  }

  private void add(String text, boolean isObstacle) {
    list.add(new Condition(text.startsWith("its "), text, isObstacle));
  }

  private void addClusterCondition(String text, boolean isObstacle) {
    list.add(new Condition(true, text, isObstacle));
  }

  private static String kind(Resource resource) {
    return resource instanceof Group
        ? "group"
        : resource instanceof Clone ? "clone" : resource instanceof Bundle ? "bundle" : "resource";
  }

  /** Returns why a node cannot run resources; empty if it can. */
  static String nodeObstacle(Node node) {
    if (node.unclean()) {
      return "unclean";
    }
    if (!node.online()) {
      return "offline";
    }
    if (node.shuttingDown()) {
      return "shutting down";
    }
    if (node.pending()) {
      return "pending";
    }
    if (node.standby()) {
      return node.standbyOnFail() ? "in standby after a failure" : "in standby";
    }
    return node.maintenance() ? "in maintenance" : "";
  }
}
