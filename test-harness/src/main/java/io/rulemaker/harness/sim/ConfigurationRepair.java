package io.rulemaker.harness.sim;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.edit.NameValueBlocks;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.scheduler.config.IgnoredQuorum;
import io.rulemaker.simulator.CibQueries;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.VirtualCluster;
import java.util.ArrayList;
import java.util.List;

/**
 * Undoes the changes of the simulated operator that legitimately keep a resource stopped or
 * blocked. Renamed, regrouped, cloned and deleted services stay as they are.
 *
 * @param initial the CIB with which the cluster was configured
 */
record ConfigurationRepair(VirtualCluster cluster, Element initial) {
  /** The node attributes that keep resources off a node, or unmanaged. */
  static final List<String> NODE_RESTRICTIONS =
      List.of("standby", "maintenance", "terminate", "#health-disk");

  private static final List<String> RESOURCE_RESTRICTIONS =
      List.of("target-role", "is-managed", "maintenance", "requires", "multiple-active");
  private static final List<String> PROPERTIES =
      List.of(
          "maintenance-mode",
          "stop-all-resources",
          "symmetric-cluster",
          "stonith-max-attempts",
          "stonith-enabled",
          "stonith-watchdog-timeout",
          "witness");

  /**
   * The properties that may keep a resource stopped or unknown, even if they were set initially.
   */
  private static final List<String> RESTRICTING_PROPERTIES =
      List.of("enable-startup-probes", "shutdown-lock", "stop-orphan-resources");

  /** Returns whether a CIB, including its status, has nothing left to undo. */
  boolean isComplete(Element cib) {
    ConfigurationEdit edit = new ConfigurationEdit(cib);
    try {
      apply(edit);
    } catch (EditException e) {
      throw new IllegalStateException(e);
    }
    return edit.result().contentEquals(cib.child("configuration"))
        && transientChanges(cib).isEmpty();
  }

  /** Undoes the restrictions in the configuration. */
  void apply(ConfigurationEdit edit) throws EditException {
    Element options = edit.result().getOrCreateChild("crm_config");
    for (String name : PROPERTIES) {
      if (name.equals("witness") && IgnoredQuorum.isCombinedWithFencing(initial)) {
        continue; // The leader tolerates this unsafe combination, but refuses to create it again.
      }
      String value = CibQueries.property(initial, name);
      if (value != null || options.pair("cluster_property_set", name) != null) {
        edit.property(name, value);
      }
    }
    for (String name : RESTRICTING_PROPERTIES) {
      if (options.pair("cluster_property_set", name) != null) {
        edit.property(name, null);
      }
    }
    edit.result()
        .findAll(each -> each.get("id", "").startsWith(ServiceFaults.WINDOW))
        .forEach(Element::detach);
    for (Element resource : edit.tree().resources()) {
      for (String name : RESOURCE_RESTRICTIONS) {
        if (NameValueBlocks.get(resource, "meta_attributes", name) != null) {
          edit.meta(resource.id(), name, null);
        }
      }
    }
    for (Element node : edit.result().childrenOf("nodes", "node")) {
      for (String name : NODE_RESTRICTIONS) {
        if (NameValueBlocks.get(node, "instance_attributes", name) != null) {
          edit.nodeAttribute(node.get("uname"), name, null);
        }
      }
    }
    edit.result()
        .getOrCreateChild("constraints")
        .removeChildren(each -> each.id().startsWith("cli-") || each.has("resource-discovery"));
    restoreFenceDevice(edit);
  }

  private void restoreFenceDevice(ConfigurationEdit edit) {
    Element device =
        CibQueries.section(initial, "resources").child("primitive", "class", "stonith");
    if (device != null && edit.tree().findResource(device.id()) == null) {
      edit.result().getOrCreateChild("resources").add(device.copy());
    }
  }

  /** Returns the events that remove the transient restrictions of the nodes. */
  List<Event> transientChanges(Element cib) {
    List<Event> changes = new ArrayList<>();
    for (SimulatedMachine machine : cluster.all()) {
      NODE_RESTRICTIONS.stream()
          .filter(NodeState.of(cib, machine.name()).attributes()::containsKey)
          .forEach(name -> changes.add(new Event.AttributeChanged(machine.name(), name, null)));
    }
    return changes;
  }
}
