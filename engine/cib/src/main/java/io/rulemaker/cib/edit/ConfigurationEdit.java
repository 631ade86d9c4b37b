package io.rulemaker.cib.edit;

import io.rulemaker.cib.Element;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Edits a configuration using the same ID conventions as other administration tools (L-39), so that
 * the tools recognize each other's changes. Edits are made on a copy, which {@link #result}
 * returns.
 */
public final class ConfigurationEdit {
  private static final Set<String> OPTION_SECTIONS =
      Set.of("crm_config", "rsc_defaults", "op_defaults");

  private static final String META = "meta_attributes";
  private static final String PARAMETERS = "instance_attributes";
  static final List<String> REFERENCES =
      List.of("rsc", "with-rsc", "first", "then", "template", "id-ref", "reference");

  private final Element configuration;
  private final ConfigurationTree tree;
  private final PlacementEdit placement;
  private final Set<String> writtenProperties = new HashSet<>();

  /** Starts an edit on a copy of a CIB's configuration. */
  public ConfigurationEdit(Element cib) {
    Element old = cib.child("configuration");
    this.configuration = old == null ? new Element("configuration") : old.copy();
    this.tree = new ConfigurationTree(configuration);
    this.placement = new PlacementEdit(configuration);
  }

  /** Returns the edited {@code <configuration>} element. */
  public Element result() {
    return configuration;
  }

  /** Returns a view of the configuration, including the edits so far. */
  public ConfigurationTree tree() {
    return tree;
  }

  /** Makes a resource prefer a node with infinite score ({@code crm_resource --move}). */
  public ConfigurationEdit move(String resource, String node) throws EditException {
    return move(resource, MoveTarget.on(node));
  }

  /**
   * Makes a resource prefer a node with infinite score. Replaces any earlier move, and lifts the
   * resource's ban from that node. Its bans from other nodes are kept.
   */
  public ConfigurationEdit move(String resource, MoveTarget target) throws EditException {
    require(resource, target.node());
    placement.move(resource, target);
    return this;
  }

  /** Bans a resource from a node ({@code crm_resource --ban}). */
  public ConfigurationEdit ban(String resource, String node) throws EditException {
    return ban(resource, MoveTarget.on(node));
  }

  /** Bans a resource from a node, and removes a move to that node. */
  public ConfigurationEdit ban(String resource, MoveTarget target) throws EditException {
    require(resource, target.node());
    placement.ban(resource, target);
    return this;
  }

  private void require(String resource, String node) throws EditException {
    tree.resource(resource);
    tree.requireRunnableNode(node);
  }

  /** Removes moves and bans ({@code crm_resource --clear}); for all nodes if the node is null. */
  public ConfigurationEdit clear(String resource, String node) throws EditException {
    clear(resource, node, null);
    return this;
  }

  /**
   * Removes moves and bans.
   *
   * @param node null for all nodes
   * @param expiredAt a time in the form {@code YYYY-MM-DD hh:mm:ssZ}, to remove only the
   *     constraints that expired before it; null to remove all
   * @return the IDs of the removed constraints
   */
  public List<String> clear(String resource, String node, String expiredAt) throws EditException {
    tree.resource(resource);
    return placement.clear(resource, node, expiredAt);
  }

  /** Sets a meta-attribute of a resource; a null value removes it. */
  public ConfigurationEdit meta(String resource, String name, String value) throws EditException {
    set(tree.resource(resource), META, name, value);
    return this;
  }

  /** Sets a parameter of a resource; a null value removes it. */
  public ConfigurationEdit parameter(String resource, String name, String value)
      throws EditException {
    set(tree.resource(resource), PARAMETERS, name, value);
    return this;
  }

  /** Sets a utilization attribute of a resource; a null value removes it. */
  public ConfigurationEdit utilization(String resource, String name, String value)
      throws EditException {
    set(tree.resource(resource), "utilization", name, value);
    return this;
  }

  private void set(Element owner, String block, String name, String value) {
    NameValueBlocks.set(tree, owner, block, owner.id() + "-" + block, name, value);
  }

  /**
   * Sets a meta-attribute that requests a resource state, such as {@code target-role}. If the
   * resource is in a clone, the attribute is set on the clone, unless the resource has its own
   * value.
   *
   * <p>Removes the attribute from all descendants, where it would take precedence. Otherwise a
   * group could not be started after one of its members had been stopped.
   *
   * @param value the new value; null removes the attribute
   * @return the ID of the resource on which the value was set
   */
  public String request(String resource, String name, String value) throws EditException {
    Element target = tree.resource(resource);
    Element clone = ConfigurationTree.enclosingClone(target);
    if (clone != null && NameValueBlocks.get(target, META, name) == null) {
      target = clone;
    }
    for (Element member : ConfigurationTree.members(target)) {
      member.findAll(ConfigurationTree::isResource).forEach(inner -> set(inner, META, name, null));
    }
    set(target, META, name, value);
    return target.id();
  }

  /** Sets a cluster option; a null value removes it. */
  public ConfigurationEdit property(String name, String value) {
    Element options = configuration.getOrCreateChild("crm_config");
    NameValueBlocks.set(
        tree, options, "cluster_property_set", "cib-bootstrap-options", name, value);
    writtenProperties.add(name);
    OptionAliases.removeSuperseded(configuration, writtenProperties);
    return this;
  }

  /**
   * Removes each option listed in {@code printed} from the option set with the same ID. {@code
   * printed} is the set as it was shown to the user for editing. Call this before merging the
   * edited copy; otherwise the merge would keep options that the user deleted.
   */
  public void removePrintedOptions(Element printed) {
    Element set = tree.find(printed.id());
    if (set != null && OPTION_SECTIONS.contains(set.parent().name())) {
      set.removeChildren(pair -> printed.child("nvpair", "name", pair.get("name")) != null);
    }
  }

  /** Sets a permanent attribute of a node, such as {@code standby}; a null value removes it. */
  public ConfigurationEdit nodeAttribute(String node, String name, String value)
      throws EditException {
    Element element = tree.node(node);
    NameValueBlocks.set(tree, element, PARAMETERS, "nodes-" + element.id(), name, value);
    return this;
  }

  /** Sets a utilization attribute (a capacity) of a node; a null value removes it. */
  public ConfigurationEdit nodeUtilization(String node, String name, String value)
      throws EditException {
    Element element = tree.node(node);
    String block = "nodes-" + element.id() + "-utilization";
    NameValueBlocks.set(tree, element, "utilization", block, name, value);
    return this;
  }

  /**
   * Removes the element with the given ID. For a resource, also removes the references to it from
   * constraints, tags and fencing levels.
   */
  public ConfigurationEdit delete(String id) throws EditException {
    delete(configuration, id);
    return this;
  }

  /** Removes a node, and the constraints and fencing levels that apply only to it. */
  public ConfigurationEdit deleteNode(String name) throws EditException {
    new ElementDeleter(configuration, tree).deleteNode(name);
    return this;
  }

  /** Changes the ID of an element and updates all references to it. */
  public ConfigurationEdit rename(String id, String newId) throws EditException {
    Element target = tree.find(id);
    if (target == null) {
      throw ConfigurationTree.unknownId(id);
    }
    tree.requireUnusedId(newId);
    target.set("id", newId);
    configuration.walk(element -> updateReferences(element, id, newId));
    return this;
  }

  /** Like {@link #delete(String)}, but modifies the given configuration in place. */
  public static void delete(Element configuration, String id) throws EditException {
    new ElementDeleter(configuration, new ConfigurationTree(configuration)).delete(id);
  }

  /** Changes the ID of an element and updates all references to it. */
  private static void updateReferences(Element element, String id, String newId) {
    for (String reference : REFERENCES) {
      if (id.equals(element.get(reference))) {
        element.set(reference, newId);
      }
    }
    boolean refersById = element.is("resource_ref") || element.is("obj_ref") || element.is("role");
    if (refersById && id.equals(element.id())) {
      element.set("id", newId);
    }
    if (element.is("fencing-level")) {
      element.set(
          "devices",
          Arrays.stream(element.get("devices", "").split(","))
              .map(device -> device.strip().equals(id) ? newId : device)
              .collect(Collectors.joining(",")));
    }
  }
}
