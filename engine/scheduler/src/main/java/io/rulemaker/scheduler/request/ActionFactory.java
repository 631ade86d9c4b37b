package io.rulemaker.scheduler.request;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.config.OperationSettings;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.ActionKey;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.KeyedActions;
import io.rulemaker.scheduler.model.KeyedActions.Settings;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.OperationDefinition;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates actions, or finds and updates existing ones (AC-1 to AC-6). */
public final class ActionFactory {
  private static final Logger LOG = LoggerFactory.getLogger(ActionFactory.class);

  private ActionFactory() {}

  /**
   * Requests an action (AC-2): reuses the oldest match or creates it, then applies AC-4, the
   * requested state, AC-13 and AC-5.
   *
   * @param resource null for node-level and counting actions
   * @param operation the name of its task
   * @param node null if the action has no node
   */
  public static Action request(
      Cluster cluster,
      Resource resource,
      String key,
      String operation,
      Node node,
      boolean optional) {
    if (resource == null) {
      return requestWithoutResource(cluster, key, operation, node, optional);
    }
    KeyedActions keyed = resource.plan.getOrCreateKeyed(key, Task.of(operation));
    return request(cluster, resource, keyed, operation, node, optional);
  }

  /** Requests an interval-0 action of a resource. */
  public static Action request(
      Cluster cluster, Resource resource, Task task, Node node, boolean optional) {
    KeyedActions keyed = oneTime(resource, task);
    return request(cluster, resource, keyed, task.toString(), node, optional);
  }

  /** Requests a pseudo-action of a resource, which is always runnable. */
  public static Action pseudo(Cluster cluster, Resource resource, Task task) {
    return pseudo(cluster, resource, ActionKey.text(resource.id, task, 0), task.toString());
  }

  /**
   * Requests a pseudo-action, which only marks an event and is always runnable.
   *
   * @param resource the resource, or null if the action belongs to none
   * @param event the name of its task
   */
  public static Action pseudo(Cluster cluster, Resource resource, String key, String event) {
    Action action;
    if (resource == null) {
      action = requestWithoutResource(cluster, key, event, null, true);
    } else {
      KeyedActions keyed = resource.plan.getOrCreateKeyed(key, Task.of(event));
      action = findOrCreate(cluster, resource, keyed, event, null, true);
    }
    action.makePseudo();
    action.allow();
    return action;
  }

  /**
   * Requests that a resource's fail count on a node be cleared (AC-44). For a remote connection
   * with a reconnect interval, the clearing is ordered after the fencing of its node and becomes
   * required with it (AC-45).
   *
   * @param why the reason, for the log
   */
  public static Action clearFailCount(Cluster cluster, Resource resource, Node node, String why) {
    LOG.debug("Clearing failures of {} on {} because {}", resource, node, why);
    Action clear = request(cluster, resource, Task.CLEAR_FAILCOUNT, node, false);
    clear.meta.put("op_no_wait", "true");
    if (resource instanceof Primitive connection
        && connection.isRemoteNodeConnection()
        && cluster.options().fencingEnabled
        && resource.config.reconnectIntervalMs() > 0) {
      Action fencing =
          FenceRequests.operation(cluster, connection.connectsTo(), null, true, null, false);
      Orderings.store(cluster, fencing, clear, Kind.FORCE);
    }
    return clear;
  }

  /**
   * Returns the actions for a non-recurring task, creating the entry if necessary. The key is built
   * only for a new entry.
   */
  private static KeyedActions oneTime(Resource resource, Task task) {
    KeyedActions known = resource.plan.oneTime(task);
    return known != null
        ? known
        : resource.plan.getOrCreateKeyed(ActionKey.text(resource.id, task, 0), task);
  }

  private static Action requestWithoutResource(
      Cluster cluster, String key, String operation, Node node, boolean optional) {
    Action action = null;
    for (Action known : cluster.actionsWithoutResource(key)) {
      if (node == null || known.node() == null || known.node() == node) {
        action = known;
        break;
      }
    }
    if (action == null) {
      action = cluster.newAction(key, null, operation, node);
    }
    action.adopt(node);
    action.requireIf(!optional);
    return action;
  }

  private static Action request(
      Cluster cluster,
      Resource resource,
      KeyedActions keyed,
      String operation,
      Node node,
      boolean optional) {
    Action action = findOrCreate(cluster, resource, keyed, operation, node, optional);
    if (isUnmanaged(action)) {
      action.makeOptional();
    } else {
      action.requireIf(!optional);
    }
    evaluateParameters(cluster, action, keyed, operation);
    Runnability.update(cluster, action);
    return action;
  }

  private static Action findOrCreate(
      Cluster cluster,
      Resource resource,
      KeyedActions keyed,
      String operation,
      Node node,
      boolean optional) {
    Action known = node == null ? keyed.oldest() : keyed.adoptOldest(node);
    if (known != null) {
      return known;
    }
    Action action = cluster.newAction(keyed, resource, operation, node);
    action.requireIf(!optional);
    // A cancellation shares its key with the cancelled operation, so it must not use or populate
    // that key's cached settings.
    action.meta.share(
        action.is(Task.CANCEL)
            ? meta(cluster, resource, null, keyed, operation)
            : settings(cluster, resource, keyed, operation).meta());
    return action;
  }

  private static Settings settings(
      Cluster cluster, Resource resource, KeyedActions keyed, String operation) {
    return keyed.settings(() -> readSettings(cluster, resource, keyed, operation));
  }

  private static Settings readSettings(
      Cluster cluster, Resource resource, KeyedActions keyed, String written) {
    String operation = keyed.key.contains("_notify_") ? Task.NOTIFY.toString() : written;
    Primitive primitive = resource instanceof Primitive known ? known : null;
    OperationDefinition definition =
        primitive == null
            ? null
            : OperationSettings.find(primitive, operation, keyed.intervalMs, false);
    Map<String, String> meta = meta(cluster, resource, definition, keyed, operation);
    if (keyed.intervalMs > 0
        && primitive != null
        && OperationSettings.policyOnFail(cluster, primitive, operation).isPresent()) {
      // A policy that handles failures may count them, including those that it ignores.
      meta.put(GraphAction.REPORT_ALL_FAILURES, "true");
    }
    return new Settings(definition, meta);
  }

  private static Map<String, String> meta(
      Cluster cluster,
      Resource resource,
      OperationDefinition definition,
      KeyedActions keyed,
      String operation) {
    return new TreeMap<>(
        OperationSettings.meta(cluster, resource, definition, operation, keyed.intervalMs));
  }

  /**
   * Returns whether the action must stay optional because its resource is unmanaged. Recurring
   * operations are exempt (AC-4).
   */
  private static boolean isUnmanaged(Action action) {
    return !action.resource.isManaged()
        && action.node() != null
        && !action.pseudo()
        && !action.meta.containsKey("interval");
  }

  private static void evaluateParameters(
      Cluster cluster, Action action, KeyedActions keyed, String operation) {
    if (action.node() == null
        || action.is(Task.CANCEL)
        || !(action.resource instanceof Primitive primitive)) {
      return;
    }
    OperationDefinition definition =
        settings(cluster, action.resource, keyed, operation).definition();
    if (definition != null && !definition.xml().children().isEmpty()) {
      action.evaluate(
          () -> OperationSettings.parameters(cluster, primitive, definition, action.node()));
    }
  }
}
