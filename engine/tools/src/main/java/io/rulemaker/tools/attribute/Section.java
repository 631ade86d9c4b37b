package io.rulemaker.tools.attribute;

import io.rulemaker.cib.Element;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.KnownNode;
import java.util.Locale;
import java.util.Optional;

/** A part of the CIB that holds name-value pairs. */
enum Section {
  CRM_CONFIG("cluster_property_set", "configuration", "crm_config"),
  RSC_DEFAULTS("meta_attributes", "configuration", "rsc_defaults"),
  OP_DEFAULTS("meta_attributes", "configuration", "op_defaults"),
  NODES("instance_attributes", "configuration", "nodes"),
  STATUS("instance_attributes", "status", "node_state"),
  TICKETS("instance_attributes", "status", "tickets");

  /** The tag of the sets that contain the pairs. */
  final String setTag;

  private final String parent;
  private final String tag;

  Section(String setTag, String parent, String tag) {
    this.setTag = setTag;
    this.parent = parent;
    this.tag = tag;
  }

  /** Parses the value of {@code --type} or {@code --lifetime}. */
  static Section parse(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "crm_config" -> CRM_CONFIG;
      case "rsc_defaults" -> RSC_DEFAULTS;
      case "op_defaults" -> OP_DEFAULTS;
      case "nodes", "forever" -> NODES;
      case "status", "reboot" -> STATUS;
      case "tickets" -> TICKETS;
      default ->
          throw ExitStatus.PROTOCOL.exception(
              "Error performing operation: No message of desired type");
    };
  }

  /** Returns whether a call must name a valid node, even if the pairs do not belong to it. */
  boolean needsNode() {
    return this != CRM_CONFIG && this != TICKETS;
  }

  boolean isConfiguration() {
    return parent.equals("configuration");
  }

  String defaultSetId(KnownNode node) {
    return switch (this) {
      case CRM_CONFIG -> "cib-bootstrap-options";
      case RSC_DEFAULTS, OP_DEFAULTS -> this + "-options";
      case NODES, STATUS -> this + "-" + node.id();
      case TICKETS -> "status-tickets";
    };
  }

  /** Returns the element that contains the sets, and adds it to the CIB if necessary. */
  Optional<Element> owner(Element cib, KnownNode node) {
    Element top = cib.getOrCreateChild(parent);
    return switch (this) {
      case NODES -> Optional.of(entry(top.getOrCreateChild(tag), node));
      case STATUS ->
          Optional.ofNullable(top.child(tag, "id", node.id())).map(Section::transientAttributes);
      default -> Optional.of(top.getOrCreateChild(tag));
    };
  }

  private static Element entry(Element nodes, KnownNode node) {
    Element entry = nodes.child("node", "id", node.id());
    return entry != null
        ? entry
        : nodes.add(
            new Element("node")
                .set("type", "remote")
                .set("id", node.id())
                .set("uname", node.name()));
  }

  private static Element transientAttributes(Element state) {
    Element attributes = state.child("transient_attributes");
    return attributes != null ? attributes : state.add("transient_attributes", state.id());
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
