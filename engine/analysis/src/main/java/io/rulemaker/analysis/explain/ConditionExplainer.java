package io.rulemaker.analysis.explain;

import io.rulemaker.rules.place.LeaveAlone;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Options.QuorumPolicy;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.status.FencingLimit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the conditions, such as maintenance mode, that affect a resource or node regardless of
 * scores.
 */
final class ConditionExplainer {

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
      list.add(
          new Condition(
              true, "all resources are disabled (stop-all-resources)", "stop-all-resources", true));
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
      addObstacle(owner, describeBlock(cluster, resource), "");
    } else if (resource.seen.maintenance()) {
      addObstacle(owner, "in maintenance mode", "");
    } else if (resource.placement.awaitedLimit() != null) {
      addObstacle(owner, "waiting for its turn under the " + resource.placement.awaitedLimit(), "");
    } else if (!resource.isManaged() && !(resource.config.managed() && lacksFenceDevice())) {
      boolean configured = resource.config.meta("is-managed") != null;
      addObstacle(owner, configured ? "unmanaged (is-managed=false)" : "unmanaged", "is-managed");
    }
  }

  /** Describes the state of a blocked resource. */
  static String describeBlock(Cluster cluster, Resource resource) {
    return Stream.of(cluster.userConclusions, cluster.placeConclusions)
        .flatMap(drawn -> drawn.of(LeaveAlone.class).stream())
        .filter(each -> FiredRules.concerns(each.resource(), resource))
        .map(LeaveAlone::source)
        .sorted()
        .findFirst()
        .map(reason -> reason.isBlank() ? "frozen" : "frozen (" + reason + ")")
        .orElseGet(() -> describeFailure(cluster, resource));
  }

  private static String describeFailure(Cluster cluster, Resource resource) {
    return FencingLimit.of(cluster).withheld().stream()
        .filter(each -> each.resource() == resource)
        .findFirst()
        .map(
            each ->
                "blocked, because its %s still fails after %d fencings"
                    .formatted(each.task(), each.fencings()))
        .orElse("blocked by a failure that requires manual recovery");
  }

  private void addResourceConditions(Resource resource) {
    if (resource.seen.removed()) {
      addObstacle("", "no longer configured but still has an operation history", "");
    }
    if (resource.hasFailed()) {
      addNote("failed", "");
    }
    if (resource.config.requestedRole() == Role.STOPPED) {
      addObstacle("", "disabled (target-role=Stopped)", "target-role");
    } else if (resource.config.requestedRole() == Role.UNPROMOTED) {
      addNote("excluded from promotion (target-role=Unpromoted)", "target-role");
    }
    if (resource.placement.lock() != null) {
      addNote(
          "locked to " + resource.placement.lock().node().name + " (shutdown-lock)",
          "shutdown-lock");
    }
  }

  private void addObstacle(String owner, String text, String setting) {
    list.add(new Condition(!owner.isEmpty(), owner + text, setting, true));
  }

  private void addNote(String text, String setting) {
    list.add(new Condition(false, text, setting, false));
  }

  private void addClusterCondition(String text, boolean isObstacle) {
    list.add(new Condition(true, text, "", isObstacle));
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
