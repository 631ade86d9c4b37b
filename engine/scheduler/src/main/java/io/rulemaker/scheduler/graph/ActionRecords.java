package io.rulemaker.scheduler.graph;

import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.act.RemoteConnections;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.ActionKey;
import io.rulemaker.scheduler.model.AgentName;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Lock;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.transition.ActionHead;
import io.rulemaker.scheduler.transition.GraphAction;

/** Builds the action records that make up a transition (OG-44, OG-45). */
record ActionRecords(Cluster cluster) {

  /** Returns the complete record needed to execute an action. */
  GraphAction full(Action action) {
    boolean locked =
        action.resource != null && action.node() != null && action.node() == lockedTo(action);
    return new GraphAction(
        head(action),
        !action.pseudo() && action.resource instanceof Primitive primitive
            ? instance(primitive)
            : null,
        ActionAttributes.parameters(cluster, action),
        ActionAttributes.meta(cluster, action),
        locked ? action.resource.placement.lock().since() : 0,
        AffectedNodes.downed(action),
        AffectedNodes.maintenance(cluster, action));
  }

  /** Returns the header that identifies an action in the inputs of other actions. */
  static ActionHead head(Action action) {
    String historyKey = historyKey(action);
    Node node = includesNode(action) ? action.node() : null;
    Node router = node == null ? null : router(action);
    return new ActionHead(
        action.id,
        kind(action),
        action.operation(),
        historyKey == null ? action.key : historyKey,
        historyKey == null ? null : action.key,
        node == null ? null : node.name,
        node == null ? null : node.id,
        router == null ? null : router.name);
  }

  private static ActionHead.Kind kind(Action action) {
    if (action.pseudo()) {
      return ActionHead.Kind.PSEUDO;
    }
    return switch (action.task()) {
      case STONITH -> ActionHead.Kind.FENCING;
      case DO_SHUTDOWN, CLEAR_FAILCOUNT, LRM_DELETE -> ActionHead.Kind.CLUSTER;
      default -> ActionHead.Kind.RESOURCE;
    };
  }

  /**
   * Returns whether an action's record includes its node. The only pseudo-action that includes a
   * node is the fencing of a guest.
   */
  static boolean includesNode(Action action) {
    return action.node() != null && (!action.pseudo() || action.is(Task.STONITH));
  }

  private static Node router(Action action) {
    return action.pseudo() || action.is(Task.STONITH) || !action.node().remote
        ? null
        : RemoteConnections.router(action);
  }

  /**
   * Returns the action's key as written to the operation history, or null if the history uses the
   * resource's own id.
   */
  static String historyKey(Action action) {
    String name = action.resource == null ? null : action.resource.seen.historyName();
    if (name == null) {
      return null;
    }
    if (action.is(Task.NOTIFY)) {
      String task =
          action.meta.get("notify_type") + "_notify_" + action.meta.get("notify_operation");
      return ActionKey.text(name, task, 0);
    }
    String operation = action.is(Task.CANCEL) ? action.meta.get("operation") : action.operation();
    String interval = action.meta.get("interval");
    return name + "_" + operation + "_" + (interval == null ? "0" : interval);
  }

  /** Returns the node to which the resource is locked, or null if the action carries no lock. */
  private static Node lockedTo(Action action) {
    Lock lock = action.resource.placement.lock();
    return lock == null || (lock.node().shuttingDown() && !action.is(Task.STOP))
        ? null
        : lock.node();
  }

  private static GraphAction.Instance instance(Primitive resource) {
    String history = resource.seen.historyName();
    String id = resource.id;
    String longId = null;
    if (resource.seen.removed() && history != null) {
      id = history;
      longId = resource.id;
    } else if (!resource.isUnique() && resource.enclosingClone() != null) {
      id = InstanceIds.stripInstanceNumber(resource.id);
      longId = history != null && !history.equals(id) ? history : resource.id;
    }
    AgentName agent = resource.config.agent();
    return new GraphAction.Instance(id, longId, agent.agentClass(), agent.provider(), agent.type());
  }
}
