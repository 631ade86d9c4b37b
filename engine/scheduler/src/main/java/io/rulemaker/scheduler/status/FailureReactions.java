package io.rulemaker.scheduler.status;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeScores;
import io.rulemaker.scheduler.model.OnFail;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.request.ActionFactory;
import io.rulemaker.scheduler.request.FenceRequests;
import java.util.ArrayList;
import java.util.List;

/** Applies the {@code on-fail} reaction to a failure (ST-50, ST-51). */
final class FailureReactions {
  private final Cluster cluster;
  private final List<Resource> containersToStop = new ArrayList<>();

  FailureReactions(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Applies an {@code on-fail} reaction. {@code IGNORE} does not mark the resource as failed. */
  void apply(ResourceHistory history, OnFail reaction) {
    Primitive resource = history.resource;
    if (reaction != OnFail.IGNORE) {
      markFailed(resource, reaction, history.active());
      applyReaction(reaction, resource, history.node, history.active());
    }
    Node remote = resource.connectsTo();
    if (remote != null && resource.hasFailed() && remote.unclean()) {
      // The connection will not recover by itself, so the remote node must be fenced.
      remote.unseen(false);
    }
  }

  /**
   * Marks the resource as failed if it is active, or if the reaction is to demote it, restart its
   * container or reset its connection.
   */
  private static void markFailed(Primitive resource, OnFail reaction, boolean active) {
    boolean lost = reaction == OnFail.RESTART_CONTAINER || reaction == OnFail.RESET_REMOTE;
    boolean staysUp = reaction == OnFail.DEMOTE || reaction == OnFail.BLOCK;
    if (active || lost || reaction == OnFail.DEMOTE) {
      resource.seen.fail(lost || (active && !staysUp));
    }
  }

  private void applyReaction(OnFail reaction, Primitive resource, Node node, boolean active) {
    switch (reaction) {
      case IGNORE -> {}
      case DEMOTE -> ActionFactory.request(cluster, resource, Task.DEMOTE, node, false);
      case RESTART -> stopIf(active, resource, node);
      case RESET_REMOTE -> {
        Node remote = resource.connectsTo();
        if (cluster.options().fencingEnabled
            && remote != null
            && remote.isRemoteNode()
            && !remote.wasFenced()) {
          FenceRequests.request(cluster, remote, "remote connection is unrecoverable", false);
        }
        stopIf(active, resource, node);
        if (resource.config.reconnectIntervalMs() > 0) {
          resource.placement.setNextRole(Role.STOPPED);
        }
      }
      case RESTART_CONTAINER -> {
        if (resource.launcher() == null) {
          stopIf(active, resource, node);
        } else if (resource.enclosingBundle() != null) {
          containersToStop.add(resource.launcher());
        } else {
          stopIf(true, resource.launcher(), node);
        }
      }
      case BAN -> NodeScores.ban(cluster, resource, node, "__action_migration_auto__");
      case BLOCK -> resource.seen.block();
      case STOP -> resource.placement.setNextRole(Role.STOPPED);
      case STANDBY -> node.standBy(true);
      case FENCE -> FenceRequests.request(cluster, node, resource.id + " failed there", false);
    }
  }

  private void stopIf(boolean condition, Resource resource, Node node) {
    if (condition) {
      ActionFactory.request(cluster, resource, Task.STOP, node, false);
    }
  }

  /**
   * Stops the containers whose connections failed, in reverse order of recording (S4). Inactive
   * containers are skipped, because a required stop without a node would block their start.
   */
  void stopContainers() {
    for (int i = containersToStop.size() - 1; i >= 0; i--) {
      Resource container = containersToStop.get(i);
      Node node = container.currentNode();
      stopIf(node != null, container, node);
    }
  }
}
