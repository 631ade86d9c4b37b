package io.rulemaker.analysis.survive;

import io.rulemaker.analysis.simulate.AttributeAgent;
import io.rulemaker.analysis.simulate.ConnectivityAgent;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.HashMap;
import java.util.Map;

/**
 * Sets the node attributes that agents set when they start or stop: promotion scores, connectivity,
 * and those of {@link AttributeAgent}s. It follows each action, because a later start or promotion
 * can depend on the attributes of any earlier one.
 */
final class AgentAttributes {
  // The scores of ocf:pacemaker:Stateful and of the agents in a replay.
  private static final String UNPROMOTED_SCORE = "5";
  private static final String PROMOTED_SCORE = "10";

  private record Slot(String node, String attribute) {}

  /** What the stopped agents had measured. A restart repairs neither a network nor a replica. */
  private final Map<Slot, String> measured = new HashMap<>();

  /**
   * Whether each promotion score is simulated. It is not if the instance already ran or had a
   * score, because the real agent knows whether its replica is fit for promotion.
   */
  private final Map<Slot, Boolean> simulatedScores = new HashMap<>();

  private boolean mayAffectOtherResources;

  /** Returns whether agents of a type set an attribute other than their own promotion score. */
  static boolean areSetBy(String agentType) {
    return ConnectivityAgent.isKnown(agentType) || AttributeAgent.isKnown(agentType);
  }

  /** Returns whether an attribute was written that the rules of any resource may read. */
  boolean mayAffectOtherResources() {
    return mayAffectOtherResources;
  }

  /** Applies the effect of a successful resource operation that was decided for a cluster. */
  void apply(GraphAction action, Cluster cluster, StatusDocument status) {
    boolean starts = action.is(Task.START) || action.is(Task.MIGRATE_FROM);
    boolean stops = action.is(Task.STOP);
    if (action.meta().containsKey("promoted_max")
        && (starts || stops || action.is(Task.PROMOTE) || action.is(Task.DEMOTE))) {
      updateScore(action, starts, cluster, status);
    }
    String id = action.primitive().id();
    String type = action.primitive().type();
    if (!(starts || stops) || !areSetBy(type)) {
      return;
    }
    mayAffectOtherResources = true;
    NodeState node = status.nodeState(action.node());
    ConnectivityAgent.of(id, type, action.parameters())
        .ifPresent(agent -> updateConnectivity(agent, starts, node));
    AttributeAgent.of(id, type, action.parameters())
        .ifPresent(
            agent ->
                node.setAttribute(
                    agent.attribute(), starts ? agent.activeValue() : agent.inactiveValue()));
  }

  private void updateScore(
      GraphAction action, boolean starts, Cluster cluster, StatusDocument status) {
    String score = "master-" + InstanceIds.stripInstanceNumber(action.primitive().id());
    boolean onHost = "host".equals(action.meta().get("container_attribute_target"));
    String name =
        onHost ? action.meta().getOrDefault("physical_host", action.node()) : action.node();
    Node node = cluster.nodes.named(name);
    if (simulatedScores.computeIfAbsent(
        new Slot(name, score), slot -> starts && node != null && node.attribute(score) == null)) {
      String value = action.is(Task.PROMOTE) ? PROMOTED_SCORE : UNPROMOTED_SCORE;
      status.nodeState(name).setAttribute(score, action.is(Task.STOP) ? null : value);
    } else if (action.is(Task.STOP) || starts) {
      keepWhileStopped(new Slot(name, score), starts, status.nodeState(name));
    }
  }

  /** An agent removes its score when it stops. A restart is assumed to give the same one. */
  private void keepWhileStopped(Slot slot, boolean starts, NodeState node) {
    String value = starts ? measured.remove(slot) : node.attribute(slot.attribute());
    if (value != null && starts) {
      node.setAttribute(slot.attribute(), value);
    } else if (value != null) {
      measured.put(slot, value);
      node.setAttribute(slot.attribute(), null);
    }
  }

  private void updateConnectivity(ConnectivityAgent agent, boolean starts, NodeState node) {
    Slot slot = new Slot(node.name(), agent.attribute());
    if (starts) {
      node.setAttribute(
          agent.attribute(), measured.getOrDefault(slot, agent.value(agent.targets())));
    } else {
      String value = node.attribute(agent.attribute());
      if (value != null) {
        measured.put(slot, value);
      }
      node.setAttribute(agent.attribute(), null);
    }
  }
}
