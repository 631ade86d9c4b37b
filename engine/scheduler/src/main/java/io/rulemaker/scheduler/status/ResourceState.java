package io.rulemaker.scheduler.status;

import io.rulemaker.cib.value.Task;
import io.rulemaker.rules.Phase;
import io.rulemaker.rules.observe.LossResponse;
import io.rulemaker.rules.observe.LostNode;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.OnFail;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.model.Subjects;
import io.rulemaker.scheduler.request.Actions;
import io.rulemaker.scheduler.request.FenceRequests;

/** Updates a resource's state once its history on a node has been replayed (chapter 02 §10). */
record ResourceState(Cluster cluster, FailureReactions reactions) {

  void conclude(ResourceHistory history) {
    Primitive resource = history.resource;
    Node node = history.node;
    if (history.role() != Role.UNKNOWN) {
      markKnown(resource, node);
    }
    boolean active = history.active();
    if (active && !node.online() && !node.maintenance() && resource.isManaged()) {
      handleLostNode(resource, node);
    }
    // Skip the failure reaction on an unclean node, because fencing the node stops the resource.
    reactions.apply(history, node.unclean() ? OnFail.IGNORE : history.reaction);
    if (active) {
      Activation.activate(cluster, resource, node, history.reaction != OnFail.IGNORE);
    } else {
      markInactive(resource, node);
    }
    if (history.role() == Role.STOPPED
        && resource.seen.active()
        && resource.migrationTarget() != null
        && resource.migrationSource() == node) {
      history.setRole(Role.STARTED);
    }
  }

  /**
   * Marks the resource's state as known on a node. For an instance of an anonymous clone, also
   * marks the clone's state as known (ST-48).
   */
  static void markKnown(Primitive resource, Node node) {
    for (Resource ancestor = resource; ancestor != null; ancestor = ancestor.parent) {
      ancestor.seen.addKnown(node);
      if (ancestor.isUnique()) {
        return;
      }
    }
  }

  /** Handles a resource that was active on a lost node (ST-49). */
  private void handleLostNode(Primitive resource, Node node) {
    Primitive connection = node.connection();
    LossResponse response =
        Subjects.about(cluster, resource, node)
            .askOne(
                Phase.OBSERVE,
                new LostNode(
                    node.isGuest(),
                    node.isRemoteNode(),
                    connection != null && connection.hasFailed(),
                    cluster.options().fencingEnabled),
                LossResponse.class);
    if (response == null) {
      return;
    }
    if (response.resourceFails()) {
      resource.seen.fail(true);
    }
    String reason = resource.id + " is thought to be active there";
    if (response.revocable()) {
      node.unseen(true);
      reason =
          resource.id
              + " is active there (fencing will be revoked if remote connection can be"
              + " re-established elsewhere)";
    }
    FenceRequests.request(cluster, node, reason, false);
  }

  private static void markInactive(Primitive resource, Node node) {
    if (resource.seen.historyName() != null && resource.seen.historyName().indexOf(':') >= 0) {
      // The history name includes an instance number, which only old clusters recorded. Clear the
      // name so that this instance can still be matched to histories on other nodes.
      resource.seen.setHistoryName(null);
    } else if (!resource.plan.actions.isEmpty()) {
      for (Action stop : Actions.withTask(resource, Task.STOP, node)) {
        stop.makeOptional();
      }
    }
  }
}
