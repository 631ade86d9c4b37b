package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Problem.Code;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Checks that required ids are present, that ids are unique, and that references resolve. */
final class IdCheck {
  /**
   * Elements whose ID need not be unique: references, which carry the ID of their target, and
   * nodes, which have their own namespace.
   */
  private static final Set<String> NON_UNIQUE_ID_ELEMENTS =
      Set.of("resource_ref", "obj_ref", "role", "node");

  /** Elements that require an id. */
  private static final Set<String> ID_REQUIRED_ELEMENTS =
      Set.of(
          "primitive",
          "group",
          "clone",
          "bundle",
          "template",
          "op",
          "nvpair",
          "meta_attributes",
          "instance_attributes",
          "utilization",
          "cluster_property_set",
          "rule",
          "expression",
          "date_expression",
          "rsc_expression",
          "op_expression",
          "rsc_location",
          "rsc_colocation",
          "rsc_order",
          "rsc_ticket",
          "resource_set",
          "resource_ref",
          "obj_ref",
          "tag",
          "fencing-level",
          "storage-mapping",
          "port-mapping",
          "acl_role",
          "acl_target",
          "acl_permission",
          "alert",
          "recipient");

  private final Cluster cluster;
  private final Map<String, Element> known = new HashMap<>();

  IdCheck(Cluster cluster) {
    this.cluster = cluster;
  }

  void check(Element configuration) {
    configuration.children().forEach(section -> section.walk(this::checkElementId));
    configuration.walk(this::checkReference);
    configuration.childrenOf("tags", "tag").forEach(this::checkTag);
  }

  private void checkReference(Element element) {
    String id = element.get("id-ref");
    if (id != null && cluster.document.resolve(element) == null) {

      cluster.error(
          Code.UNKNOWN_REFERENCE,
          ancestorWithId(element),
          "id-ref '%s' does not name a <%s>; the reference is ignored"
              .formatted(id, element.name()),
          "correct the id, or remove the reference");
    }
  }

  private void checkTag(Element tag) {
    for (Element reference : tag.children("obj_ref")) {
      String id = reference.id();
      boolean missing = !known.containsKey(id) && cluster.nodes.named(id) == null;
      if (id != null && (missing || id.equals(tag.id()))) {
        String problem = id.equals(tag.id()) ? "is the tag itself" : "does not exist";
        cluster.warn(
            Code.UNKNOWN_REFERENCE,
            tag,
            "the tag refers to '" + id + "', which " + problem,
            "correct the id, or remove it from the tag");
      }
    }
  }

  private void checkElementId(Element element) {
    String id = element.id();
    if (id == null) {
      if (ID_REQUIRED_ELEMENTS.contains(element.name()) && !element.has("id-ref")) {
        cluster.error(
            Code.MISSING_SETTING,
            ancestorWithId(element),
            "<" + element.name() + "> has no id",
            "add an id");
      }
      return;
    }
    if (NON_UNIQUE_ID_ELEMENTS.contains(element.name())) {
      return;
    }
    Element other = known.putIfAbsent(id, element);
    if (other != null) {
      cluster.error(
          Code.DUPLICATE_ID,
          element,
          "id '" + id + "' is already used by a <" + other.name() + ">",
          "change one of the ids");
    }
  }

  /** Returns the nearest ancestor that has an id, or the root element. */
  private static Element ancestorWithId(Element element) {
    Element ancestor = element.parent();
    while (ancestor.id() == null && ancestor.parent() != null) {
      ancestor = ancestor.parent();
    }
    return ancestor;
  }
}
