package io.rulemaker.cib.edit;

import io.rulemaker.cib.Element;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Deletes an element and all references to it. Deleting the last member of a collective resource
 * also deletes the collective; deleting a group or clone keeps its members.
 */
final class ElementDeleter {
  private static final Set<String> SECTIONS =
      Set.of("crm_config", "nodes", "resources", "constraints", "status", "tags", "alerts", "acls");
  private static final List<String> RESOURCE_REFERENCES =
      List.of("rsc", "with-rsc", "first", "then");

  private final Element configuration;
  private final ConfigurationTree tree;

  ElementDeleter(Element configuration, ConfigurationTree tree) {
    this.configuration = configuration;
    this.tree = tree;
  }

  void delete(String id) throws EditException {
    Element target = tree.find(id);
    if (target == null && isNode(id)) {
      deleteNode(id);
      return;
    }
    if (target == null || SECTIONS.contains(target.name())) {
      throw new EditException(
          EditException.Kind.NO_SUCH_THING,
          "id [" + id + "] not found in the configuration; run 'configure show' to list it");
    }
    if (target.is("template")) {
      rejectIfReferenced(target);
    }
    if (!ConfigurationTree.isResource(target)) {
      target.detach();
      return;
    }
    Element parent = target.parent();
    Set<String> gone = new HashSet<>(Set.of(id));
    preserveMembers(target, parent, gone);
    target.detach();
    // An empty group, clone or bundle would be an error.
    if (ConfigurationTree.isResource(parent) && !parent.is("bundle") && isEmptyCollective(parent)) {
      gone.add(parent.id());
      Element outer = parent.parent();
      parent.detach();
      if (ConfigurationTree.isResource(outer) && isEmptyCollective(outer)) {
        gone.add(outer.id());
        outer.detach();
      }
    }
    forget(gone);
  }

  private boolean isNode(String name) {
    Element nodes = configuration.child("nodes");
    return nodes != null
        && nodes.children("node").stream().anyMatch(node -> name.equals(node.get("uname")));
  }

  void deleteNode(String name) throws EditException {
    tree.node(name).detach();
    configuration
        .getOrCreateChild("constraints")
        .removeChildren(
            constraint -> constraint.is("rsc_location") && name.equals(constraint.get("node")));
    if (configuration.child("fencing-topology") != null) {
      configuration
          .child("fencing-topology")
          .removeChildren(level -> name.equals(level.get("target")));
    }
  }

  private void rejectIfReferenced(Element template) throws EditException {
    for (Element resource : tree.resources()) {
      if (template.id().equals(resource.get("template"))) {
        throw new EditException(
            "template ["
                + template.id()
                + "] is used by resource ["
                + resource.id()
                + "]; delete the resource first");
      }
    }
  }

  /** Keeps the members of a deleted group or clone as standalone resources. */
  private static void preserveMembers(Element target, Element parent, Set<String> gone) {
    for (Element child : List.copyOf(target.children())) {
      if (!ConfigurationTree.isResource(child)) {
        continue;
      }
      if (target.is("bundle")) {
        gone.add(child.id()); // it cannot run outside of its containers
        continue;
      }
      int position = parent.children().indexOf(target);
      child.detach();
      parent.insert(position, child);
    }
  }

  private static boolean isEmptyCollective(Element collective) {
    return collective.children().stream().noneMatch(ConfigurationTree::isResource);
  }

  private void forget(Set<String> gone) {
    Element constraints = configuration.getOrCreateChild("constraints");
    for (Element constraint : List.copyOf(constraints.children())) {
      boolean namesGone =
          RESOURCE_REFERENCES.stream().anyMatch(name -> gone.contains(constraint.get(name)));
      boolean hadSets = constraint.child("resource_set") != null;
      removeReferences(constraint, "resource_set", "resource_ref", gone);
      if (namesGone || hadSets && constraint.child("resource_set") == null) {
        constraint.detach();
      }
    }
    if (configuration.child("tags") != null) {
      removeReferences(configuration.child("tags"), "tag", "obj_ref", gone);
    }
    if (configuration.child("fencing-topology") != null) {
      removeDevices(configuration.child("fencing-topology"), gone);
    }
  }

  private static void removeDevices(Element topology, Set<String> gone) {
    for (Element level : topology.children("fencing-level")) {
      List<String> devices = List.of(level.get("devices", "").split(","));
      List<String> left = devices.stream().filter(device -> !gone.contains(device.trim())).toList();
      if (left.isEmpty()) {
        level.detach();
      } else if (left.size() < devices.size()) {
        level.set("devices", String.join(",", left));
      }
    }
  }

  private static void removeReferences(
      Element parent, String holder, String reference, Set<String> gone) {
    for (Element set : parent.children(holder)) {
      set.removeChildren(ref -> ref.is(reference) && gone.contains(ref.id()));
      if (set.children().isEmpty()) {
        set.detach();
      }
    }
  }
}
