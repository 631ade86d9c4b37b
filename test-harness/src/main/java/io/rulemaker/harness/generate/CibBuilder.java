package io.rulemaker.harness.generate;

import io.rulemaker.cib.Element;
import java.util.Set;
import java.util.stream.Stream;

/** Builds a CIB as an element tree. */
final class CibBuilder {
  private static final Set<String> BLOCKS =
      Set.of("meta_attributes", "instance_attributes", "utilization");

  final Element cib = new Element("cib");
  final Element configuration;
  private final Element properties;
  final Element nodes;
  final Element resources;
  final Element constraints;
  final Element tags;
  final Element rscDefaults;
  final Element opDefaults;
  final Element status;
  private int nextId;

  CibBuilder(boolean quorum) {
    cib.set("validate-with", "pacemaker-3.9");
    cib.set("admin_epoch", "1").set("epoch", "1").set("num_updates", "1");
    cib.set("have-quorum", quorum ? "1" : "0").set("dc-uuid", "1");
    cib.set("crm_feature_set", "3.16.0");
    configuration = add(cib, "configuration");
    Element options = add(configuration, "crm_config");
    properties = add(options, "cluster_property_set", "id", "cib-bootstrap-options");
    nodes = add(configuration, "nodes");
    resources = add(configuration, "resources");
    constraints = add(configuration, "constraints");
    rscDefaults = add(configuration, "rsc_defaults");
    opDefaults = add(configuration, "op_defaults");
    tags = add(configuration, "tags");
    status = add(cib, "status");
  }

  /** Removes the empty sections that the schema forbids and returns the CIB. */
  Element finish() {
    Stream.of(tags, rscDefaults, opDefaults)
        .filter(section -> section.children().isEmpty())
        .forEach(Element::detach);
    return cib;
  }

  /** Returns an unused id with the given prefix. */
  String id(String prefix) {
    return prefix + "-" + ++nextId;
  }

  void property(String name, String value) {
    nvpair(properties, name, value);
  }

  void meta(Element owner, String name, String value) {
    nvpair(block(owner, "meta_attributes"), name, value);
  }

  void utilization(Element owner, String name, int value) {
    nvpair(block(owner, "utilization"), name, Integer.toString(value));
  }

  void parameter(Element owner, String name, String value) {
    nvpair(block(owner, "instance_attributes"), name, value);
  }

  private Element block(Element owner, String tag) {
    Element block = null;
    for (Element existing : owner.children(tag)) {
      if (existing.child("rule") == null) {
        block = existing;
      }
    }
    if (block == null) {
      block = new Element(tag).set("id", id(tag));
      // The schema requires attribute blocks to precede operations and child resources.
      int at = 0;
      while (at < owner.children().size() && BLOCKS.contains(owner.children().get(at).name())) {
        at++;
      }
      owner.insert(at, block);
    }
    return block;
  }

  void nvpair(Element block, String name, String value) {
    add(block, "nvpair", "id", id("nv"), "name", name, "value", value);
  }

  Element operation(Element primitive, String name, String interval) {
    Element operations = primitive.getOrCreateChild("operations");
    return add(operations, "op", "id", id("op"), "name", name, "interval", interval);
  }

  /** Appends a constraint with a new id. */
  Element constraint(String tag, String idPrefix) {
    return add(constraints, tag, "id", id(idPrefix));
  }

  /** Appends a primitive with an OCF agent. */
  static Element primitive(Element parent, String id, String provider, String type) {
    return add(parent, "primitive", "id", id, "class", "ocf", "provider", provider, "type", type);
  }

  Element fenceDevice(String id, String type) {
    return add(resources, "primitive", "id", id, "class", "stonith", "type", type);
  }

  /** Appends an element with the given alternating attribute names and values. */
  static Element add(Element parent, String tag, String... attributes) {
    Element child = new Element(tag);
    for (int i = 0; i < attributes.length; i += 2) {
      child.set(attributes[i], attributes[i + 1]);
    }
    return parent.add(child);
  }
}
