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

  private final Cluster cluster;
  private final Resource resource;
  private final KeyedActions keyed;
  private final String operation;

  private ActionFactory(Cluster cluster, Resource resource, KeyedActions keyed, String operation) {
    this.cluster = cluster;
    this.resource = resource;
    this.keyed = keyed;
    this.operation = operation;
  }

  /**
   * Finds the oldest matching action or creates a new action (AC-2). Then updates the action's
   * required flag (AC-4), parameters (AC-13) and runnable flag (AC-5).
   *
   * @param operation the name of the task
   * @param node null if the action has no node
   */
  public static Action request(
      Cluster cluster,
      Resource resource,
      String key,
      String operation,
      Node node,
      boolean optional) {
    KeyedActions keyed = resource.plan.getOrCreateKeyed(key, Task.of(operation));
    return new ActionFactory(cluster, resource, keyed, operation).request(node, optional);
  }

  /** Requests a non-recurring action for a resource. */
  public static Action request(
      Cluster cluster, Resource resource, Task task, Node node, boolean optional) {
    // Reuse the existing key to avoid building the same string for a probe on every node.
    KeyedActions keyed = resource.plan.oneTime(task);
    return keyed == null
        ? request(
            cluster,
            resource,
            ActionKey.text(resource.id, task, 0),
            task.toString(),
            node,
            optional)
        : new ActionFactory(cluster, resource, keyed, task.toString()).request(node, optional);
  }

  /** Requests a pseudo-action for a resource and marks the action as runnable. */
  public static Action pseudo(Cluster cluster, Resource resource, Task task) {
    return pseudo(cluster, resource, ActionKey.text(resource.id, task, 0), task.toString());
  }

  /** Requests a pseudo-action of a resource by its key and the name of its task. */
  public static Action pseudo(Cluster cluster, Resource resource, String key, String event) {
    KeyedActions keyed = resource.plan.getOrCreateKeyed(key, Task.of(event));
    Action action = new ActionFactory(cluster, resource, keyed, event).findOrCreate(null, true);
    action.makeRunnablePseudo();
    return action;
  }

  /** Requests a pseudo-action that belongs to no resource. */
  public static Action pseudo(Cluster cluster, String name) {
    Action known = cluster.actionWithoutResource(name);
    Action action = known == null ? cluster.newAction(name, name, null) : known;
    action.makeRunnablePseudo();
    return action;
  }

  /**
   * Requests the cancellation of a recurring operation on a node (AC-34). If an action already
   * represents the running operation, that action becomes the cancellation and keeps its
   * meta-attributes.
   */
  public static Action cancel(
      Cluster cluster, Primitive resource, String operation, long intervalMs, Node node) {
    String key = ActionKey.text(resource.id, operation, intervalMs);
    Action cancel = request(cluster, resource, key, Task.CANCEL.toString(), node, false);
    cancel.cancel();
    cancel.meta.put("operation", operation);
    cancel.meta.put("interval", Long.toString(intervalMs));
    return cancel;
  }

  /**
   * Requests that a resource's fail count on a node be cleared (AC-44). For a remote connection
   * with a reconnect interval, the action runs after the remote node is fenced, and is required
   * whenever that fencing is required (AC-45).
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

  private Action request(Node node, boolean optional) {
    Action action = findOrCreate(node, optional);
    if (isUnmanaged(action)) {
      action.makeOptional();
    } else {
      action.requireIf(!optional);
    }
    evaluateParameters(action);
    Runnability.update(cluster, action);
    return action;
  }

  private Action findOrCreate(Node node, boolean optional) {
    Action known = node == null ? keyed.oldest() : keyed.adoptOldest(node);
    if (known != null) {
      return known;
    }
    Action action = cluster.newAction(keyed, resource, operation, node);
    action.requireIf(!optional);
    // A cancellation shares its key with the cancelled operation, so it must not use or populate
    // that key's cached settings.
    action.meta.share(
        action.is(Task.CANCEL) ? meta(null, operation) : keyed.settings(this::readSettings).meta());
    return action;
  }

  private Settings readSettings() {
    String name = keyed.key.contains("_notify_") ? Task.NOTIFY.toString() : operation;
    Primitive primitive = resource instanceof Primitive known ? known : null;
    OperationDefinition definition =
        primitive == null ? null : OperationSettings.find(primitive, name, keyed.intervalMs, false);
    Map<String, String> meta = meta(definition, name);
    if (keyed.intervalMs > 0
        && primitive != null
        && OperationSettings.policyOnFail(cluster, primitive, name).isPresent()) {
      // A custom policy may count failures, including ignored ones, so the operation must report
      // every failure.
      meta.put(GraphAction.REPORT_ALL_FAILURES, "true");
    }
    return new Settings(definition, meta);
  }

  private Map<String, String> meta(OperationDefinition definition, String name) {
    return new TreeMap<>(
        OperationSettings.meta(cluster, resource, definition, name, keyed.intervalMs));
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

  private void evaluateParameters(Action action) {
    if (action.node() == null || action.is(Task.CANCEL) || !(resource instanceof Primitive)) {
      return;
    }
    OperationDefinition definition = keyed.settings(this::readSettings).definition();
    if (definition != null && !definition.xml().children().isEmpty()) {
      action.evaluate(() -> OperationSettings.parameters(cluster, definition, action.node()));
    }
  }
}
