package io.rulemaker.scheduler.graph;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.config.BundleAddress;
import io.rulemaker.scheduler.config.Parameters;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Tasks;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Computes the parameters and meta-attributes of an action (AC-54). */
public final class ActionAttributes {
  /** The feature set version passed to agents and nodes. */
  private static final String FEATURE_SET = "3.20.0";

  private ActionAttributes() {}

  /** Returns the agent and operation parameters, by name. */
  static SortedMap<String, String> parameters(Cluster cluster, Action action) {
    SortedMap<String, String> parameters = new TreeMap<>(action.parameters());
    if (action.resource instanceof Primitive primitive) {
      Parameters.of(cluster, primitive, action.node()).forEach(parameters::putIfAbsent);
      BundleAddress.resolve(primitive, parameters);
      Bundle bundle = primitive.enclosingBundle();
      put(parameters, "pcmk_external_ip", bundle == null ? null : bundle.addressOf(primitive));
    }
    parameters.put("crm_feature_set", FEATURE_SET);
    return parameters;
  }

  /** Returns the operation's meta-attributes and those that describe its resource and node. */
  static SortedMap<String, String> meta(Cluster cluster, Action action) {
    SortedMap<String, String> meta = new TreeMap<>();
    action.meta.forEach(
        (name, value) -> {
          if (name.indexOf('#') < 0 && name.indexOf(':') < 0) {
            meta.put(name.replace('-', '_'), value);
          }
        });
    for (Resource r = action.resource; r != null; r = r.parent) {
      addHierarchyAttributes(r, meta);
    }
    if (action.is(Task.MONITOR)
        && !action.parameters().isEmpty()
        && cluster.options().isRulemakerCluster()) {
      meta.put(
          GraphAction.OWN_PARAMETERS,
          String.join(" ", new TreeSet<>(action.parameters().keySet())));
    }
    Node node = action.node();
    if (ActionRecords.includesNode(action)) {
      meta.put("on_node", node.name);
      meta.put("on_node_uuid", node.id);
    }
    if (action.resource != null && node != null && node.isGuest()) {
      addGuest(action, meta);
    }
    return meta;
  }

  private static void addHierarchyAttributes(Resource resource, Map<String, String> into) {
    if (resource instanceof Primitive primitive) {
      put(into, "clone", primitive.enclosingClone() == null ? null : primitive.number());
      put(into, "remote_node", primitive.config.meta("remote-node"));
      put(into, "container", containerOf(primitive));
    } else if (resource instanceof Clone clone) {
      put(into, "globally_unique", clone.isUnique());
      put(into, "notify", clone.notifies());
      put(into, "clone_max", clone.settings.max());
      put(into, "clone_node_max", clone.settings.nodeMax());
      if (clone.config.promotable()) {
        put(into, "promoted_max", clone.settings.promotedMax());
        put(into, "promoted_node_max", clone.settings.promotedNodeMax());
        put(into, "master_max", clone.settings.promotedMax());
        put(into, "master_node_max", clone.settings.promotedNodeMax());
      }
    }
  }

  /** Returns the id of the outermost launcher of a resource or its ancestors, or null if none. */
  private static String containerOf(Resource resource) {
    String id = null;
    for (Resource r = resource; r != null; r = r.parent) {
      id = r.launcher() == null ? id : r.launcher().id;
    }
    return id;
  }

  private static void addGuest(Action action, Map<String, String> into) {
    Node host = physicalHost(action);
    if (host != null) {
      String target = action.resource.config.meta("container-attribute-target");
      put(into, "container_attribute_target", target);
      put(into, "physical_host", host.name);
    }
  }

  /** Returns the node that hosts a guest at the time the action is executed (BR-42). */
  private static Node physicalHost(Action action) {
    Resource container = action.node().connection().launcher();
    boolean isNotification = Tasks.isNotification(action.task());
    Task task = isNotification ? Task.of(action.meta.get("notify_operation")) : action.task();
    return switch (task) {
      case STOP, STOPPED, DEMOTE, DEMOTED -> container.currentNode();
      case START, RUNNING, MONITOR, PROMOTE, PROMOTED -> container.placement.assigned();
      default -> null;
    };
  }

  private static void put(Map<String, String> into, String name, Object value) {
    if (value != null) {
      into.put(name, value.toString());
    }
  }
}
