package io.rulemaker.harness.sim;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationTree;
import io.rulemaker.cib.edit.NameValueBlocks;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.simulator.CibQueries;
import java.util.Set;

/** Determines from a CIB whether a resource is unmanaged, independently of the scheduler. */
final class UnmanagedResources {
  private UnmanagedResources() {}

  /**
   * Returns whether the operator has told the cluster not to stop a resource on a node.
   *
   * @param activeOn all nodes on which the cluster must assume that the resource runs. Unless it is
   *     cloned or deleted, the maintenance of any of them applies to the resource as a whole.
   */
  static boolean isUnmanaged(Element cib, String instance, String node, Set<String> activeOn) {
    ConfigurationTree tree = new ConfigurationTree(cib.child("configuration"));
    Element resource = tree.findResource(InstanceIds.stripInstanceNumber(instance));
    boolean perNode = resource == null || ConfigurationTree.enclosingClone(resource) != null;
    return "true".equals(CibQueries.property(cib, "maintenance-mode"))
        || lacksFencing(cib)
        || (isOrphan(resource, instance, activeOn)
            && "false".equals(CibQueries.property(cib, "stop-orphan-resources")))
        || inherits(resource, "is-managed", "false")
        || inherits(resource, "maintenance", "true")
        || (perNode ? Set.of(node) : activeOn)
            .stream().anyMatch(each -> isInMaintenance(cib, each));
  }

  /** Returns whether a resource was deleted, or may be an instance that its clone does not have. */
  private static boolean isOrphan(Element resource, String instance, Set<String> activeOn) {
    Element clone = resource == null ? null : ConfigurationTree.enclosingClone(resource);
    if (clone == null) {
      return resource == null || !resource.id().equals(instance);
    }
    int max =
        Integers.parse(
            NameValueBlocks.get(clone, "meta_attributes", "clone-max"), Integer.MAX_VALUE);
    if ("true".equals(NameValueBlocks.get(clone, "meta_attributes", "globally-unique"))) {
      // ST-22: the instances of a unique clone have the numbers below clone-max.
      return resource.id().equals(instance)
          || Integer.parseInt(instance.substring(resource.id().length() + 1)) >= max;
    }
    return activeOn.size() > max;
  }

  /** With fencing enabled but no way to fence, all resources are unmanaged. */
  private static boolean lacksFencing(Element cib) {
    return CibQueries.fencingEnabled(cib)
        && !"true".equals(CibQueries.property(cib, "have-watchdog"))
        && CibQueries.section(cib, "resources").descendants("primitive").stream()
            .noneMatch(primitive -> "stonith".equals(primitive.get("class")));
  }

  private static boolean isInMaintenance(Element cib, String node) {
    ConfigurationTree tree = new ConfigurationTree(cib.child("configuration"));
    Element entry = tree.findNode(node);
    return "true".equals(NodeState.of(cib, node).attributes().get("maintenance"))
        || (entry != null
            && "true".equals(NameValueBlocks.get(entry, "instance_attributes", "maintenance")))
        || inherits(tree.findResource(node), "maintenance", "true");
  }

  private static boolean inherits(Element resource, String name, String value) {
    return resource != null
        && ConfigurationTree.isResource(resource)
        && (value.equals(NameValueBlocks.get(resource, "meta_attributes", name))
            || inherits(resource.parent(), name, value));
  }
}
