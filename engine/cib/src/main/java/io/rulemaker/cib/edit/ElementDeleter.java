package io.rulemaker.cib.edit;

import io.rulemaker.cib.Element;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Deletes an element and all references to it. Deleting the last member of a collective resource
 * also deletes the collective; deleting a group or clone keeps its members.
 */
record ElementDeleter(Element configuration, ConfigurationTree tree) {
  private static final Set<String> SECTIONS =
      Set.of("crm_config", "nodes", "resources", "constraints", "status", "tags", "alerts", "acls");

  void delete(String id) throws EditException {
    Element target = tree.find(id);
    if (target == null && tree.findNode(id) != null) {
      deleteNode(id);
      return;
    }
    if (target == null || SECTIONS.contains(target.name())) {
      throw ConfigurationTree.unknownId(id);
    }
    if (target.is("template")) {
      rejectIfReferenced(target);
    }
    if (!ConfigurationTree.isResource(target)) {
      target.detach();
      return;
    }
    Element parent = target.parent();
    if (ConfigurationTree.isResource(parent) && ConfigurationTree.members(target).size() > 1) {
      throw new EditException(
          "clone '%1$s' cannot hold all members of '%2$s'; run 'rulemaker configure delete %1$s' first"
              .formatted(parent.id(), id));
    }
    Set<String> deleted = new HashSet<>(Set.of(id));
    preserveMembers(target, parent, deleted);
    target.detach();
    // An empty group or clone is invalid, so delete it along with its last member.
    if (ConfigurationTree.isResource(parent) && !parent.is("bundle") && isEmptyCollective(parent)) {
      deleted.add(parent.id());
      Element outer = parent.parent();
      parent.detach();
      if (ConfigurationTree.isResource(outer) && isEmptyCollective(outer)) {
        deleted.add(outer.id());
        outer.detach();
      }
    }
    removeAllReferences(deleted);
  }

  void deleteNode(String name) throws EditException {
    tree.node(name).detach();
    configuration
        .getOrCreateChild("constraints")
        .removeChildren(
            each ->
                each.is("rsc_location")
                    && name.equals(each.get("node"))
                    // Without this constraint, its resources could run on any node.
                    && !"exclusive".equalsIgnoreCase(each.get("resource-discovery")));
    configuration.childrenOf("fencing-topology", "fencing-level").stream()
        .filter(level -> name.equals(level.get("target")))
        .forEach(Element::detach);
  }

  private void rejectIfReferenced(Element template) throws EditException {
    for (Element resource : tree.resources()) {
      if (template.id().equals(resource.get("template"))) {
        throw new EditException(
            "template '%s' is used by resource '%s'; delete the resource first"
                .formatted(template.id(), resource.id()));
      }
    }
  }

  /** Keeps the members of a deleted group or clone as standalone resources. */
  private static void preserveMembers(Element target, Element parent, Set<String> deleted) {
    for (Element child : ConfigurationTree.members(target)) {
      if (target.is("bundle")) {
        deleted.add(child.id()); // Delete the primitive too: it needs the bundle's containers.
        continue;
      }
      int position = parent.children().indexOf(target);
      child.detach();
      parent.insert(position, child);
    }
  }

  private static boolean isEmptyCollective(Element collective) {
    return ConfigurationTree.members(collective).isEmpty();
  }

  private void removeAllReferences(Set<String> deleted) {
    Element constraints = configuration.getOrCreateChild("constraints");
    for (Element constraint : List.copyOf(constraints.children())) {
      boolean namesDeleted =
          ConfigurationTree.RESOURCE_ATTRIBUTES.stream()
              .anyMatch(name -> deleted.contains(constraint.get(name)));
      boolean hadSets = constraint.child("resource_set") != null;
      removeReferences(constraint.children("resource_set"), deleted);
      if (namesDeleted || hadSets && constraint.child("resource_set") == null) {
        constraint.detach();
      }
    }
    removeReferences(configuration.childrenOf("tags", "tag"), deleted);
    removeDevices(deleted);
  }

  private void removeDevices(Set<String> deleted) {
    for (Element level : configuration.childrenOf("fencing-topology", "fencing-level")) {
      List<String> devices = List.of(level.get("devices", "").split(","));
      List<String> remaining =
          devices.stream().filter(device -> !deleted.contains(device.trim())).toList();
      if (remaining.isEmpty()) {
        level.detach();
      } else if (remaining.size() < devices.size()) {
        level.set("devices", String.join(",", remaining));
      }
    }
  }

  /**
   * Removes references to deleted resources from resource sets or tags, and deletes each set or tag
   * that becomes empty.
   */
  private static void removeReferences(List<Element> sets, Set<String> deleted) {
    for (Element set : sets) {
      set.removeChildren(reference -> deleted.contains(reference.id()));
      if (set.children().isEmpty()) {
        set.detach();
      }
    }
  }
}
