package io.rulemaker.engine.explain;

import io.rulemaker.engine.model.Bundle;
import io.rulemaker.engine.model.Clone;
import io.rulemaker.engine.model.Cluster;
import io.rulemaker.engine.model.Group;
import io.rulemaker.engine.model.Node;
import io.rulemaker.engine.model.Options.QuorumPolicy;
import io.rulemaker.engine.model.Resource;
import io.rulemaker.engine.model.Role;
import java.util.ArrayList;
import java.util.List;

/** Finds conditions other than scores that affect a resource or a node. */
final class ConditionExplainer {
  private final Cluster cluster;
  private final List<Condition> list = new ArrayList<>();

  private ConditionExplainer(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Returns the conditions that affect a resource, including those of its ancestors. */
  static List<Condition> of(Cluster cluster, Resource resource) {
    ConditionExplainer conditions = new ConditionExplainer(cluster);
    conditions.ofCluster();
    for (Resource r = resource; r != null; r = r.parent) {
      conditions.management(r, r == resource ? "" : "its " + kind(r) + " [" + r.id + "] is ");
    }
    conditions.ofResource(resource);
    return conditions.list;
  }

  private void ofCluster() {
    if (withoutDevice(cluster)) {
      addClusterCondition(
          "fencing is enabled and there is no fence device: nothing is started or stopped",
          "configure a fence device, or set fencing-enabled=false where nothing is shared");
    }
    if (cluster.options().stopAllResources) {
      addClusterCondition(
          "all resources are to be stopped (stop-all-resources)", "set it to false");
    }
    if (!cluster.quorate) {
      boolean matters = cluster.noQuorumPolicy() != QuorumPolicy.IGNORE;
      addClusterCondition(
          "the partition has no quorum" + missing(),
          matters ? "bring back enough of the other nodes" : "");
    }
  }

  private String missing() {
    List<String> names =
        cluster.nodes.stream()
            .filter(node -> !node.remote && !node.online())
            .map(node -> node.name)
            .toList();
    return names.isEmpty()
        ? ""
        : ": " + String.join(" and ", names) + (names.size() == 1 ? " is missing" : " are missing");
  }

  private static boolean withoutDevice(Cluster cluster) {
    return cluster.options().fencingEnabled && !cluster.fencingAvailable();
  }

  private void management(Resource resource, String owner) {
    if (resource.isBlocked()) {
      Condition blocked = blocked(resource);
      add(owner + blocked.text(), blocked.remedy());
    } else if (resource.seen.maintenance()) {
      add(owner + "in maintenance: the cluster leaves it alone", "end the maintenance");
    } else if (!resource.isManaged() && !(resource.config.managed() && withoutDevice(cluster))) {
      add(owner + "not managed: the cluster leaves it alone (is-managed)", "manage " + resource.id);
    }
  }

  /** Returns the condition of a resource whose failure blocks all actions on it. */
  static Condition blocked(Resource resource) {
    return new Condition(
        false,
        "blocked: a failure needs an operator",
        "mend its cause, then clean up the failures of " + resource.id);
  }

  private void ofResource(Resource resource) {
    if (resource.seen.removed()) {
      add("removed from the configuration, known from history only", "configure it again");
    }
    if (resource.hasFailed()) {
      add("failed", "");
    }
    if (resource.config.requestedRole() == Role.STOPPED) {
      add("to be stopped (target-role=Stopped)", "set target-role to Started");
    } else if (resource.config.requestedRole() == Role.UNPROMOTED) {
      add("not to be promoted (target-role=Unpromoted)", "");
    }
    if (resource.placement.lock() != null) {
      add("locked to " + resource.placement.lock().node().name + " (shutdown-lock)", "");
    }
  }

  private void add(String text, String remedy) {
    list.add(new Condition(text.startsWith("its "), text, remedy));
  }

  private void addClusterCondition(String text, String remedy) {
    list.add(new Condition(true, text, remedy));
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

  /** Returns the remedy for the obstacle reported by {@code nodeObstacle}. */
  static String nodeRemedy(Node node) {
    if (node.unclean()) {
      return "fence it, or confirm that it is down";
    }
    if (!node.online()) {
      return "start its cluster service";
    }
    if (node.shuttingDown()) {
      return "wait for it to come back";
    }
    if (node.pending()) {
      return "wait until it has joined";
    }
    return node.standby() ? "bring it online from standby" : "end its maintenance";
  }
}
