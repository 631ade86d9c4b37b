package io.rulemaker.cib.crmsh;

import static io.rulemaker.cib.crmsh.BlockText.CONTINUATION;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationTree;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Formats an element as a crmsh statement. {@link CrmshPrinter} verifies that the statement is
 * lossless.
 */
final class StatementText {

  private static final Set<String> CONTAINERS = Set.of("docker", "podman", "rkt");

  private final BlockText blocks;
  private final ConstraintText constraints;

  /**
   * Creates a formatter. IDs in {@code referenced} are always printed, because other elements refer
   * to them.
   */
  StatementText(Set<String> referenced) {
    this.blocks = new BlockText(referenced);
    this.constraints = new ConstraintText(blocks);
  }

  /**
   * Returns an element's statement without a trailing newline, or null if crmsh has no statement
   * for this element type.
   */
  String of(Element element) {
    return switch (element.name()) {
      case "primitive" -> "primitive " + element.id() + " " + agent(element) + contents(element);
      case "template" -> "rsc_template " + element.id() + " " + agent(element) + contents(element);
      case "group", "clone" ->
          element.name() + " " + element.id() + members(element) + contents(element);
      case "bundle" -> bundle(element);
      case "node" -> node(element);
      case "tag" -> tag(element);
      case "fencing-topology" -> fencingTopology(element);
      case "alert" -> AlertStatement.write(element, blocks);
      case "acl_role", "acl_target", "acl_group" -> AclStatements.write(element);
      default -> constraints.of(element);
    };
  }

  /** Returns the statement for an option set. */
  String of(String section, Element block) {
    String verb = section.equals("crm_config") ? "property" : section;
    return verb + " " + block.id() + ":" + blocks.contents(block, false);
  }

  private static String agent(Element primitive) {
    if (primitive.has("template")) {
      return "@" + primitive.get("template");
    }
    String provider = primitive.has("provider") ? primitive.get("provider") + ":" : "";
    return primitive.get("class") + ":" + provider + primitive.get("type");
  }

  private static String members(Element collective) {
    return ConfigurationTree.members(collective).stream()
        .map(member -> " " + member.id())
        .collect(Collectors.joining());
  }

  private String contents(Element resource) {
    StringBuilder out = new StringBuilder(BlockText.optional(resource, "description"));
    for (Element child : resource.children()) {
      if (SemanticComparison.isEmptyBlock(child)) {
        continue;
      }
      switch (child.name()) {
        case "instance_attributes" -> out.append(CONTINUATION).append(blocks.of("params", child));
        case "meta_attributes" -> out.append(CONTINUATION).append(blocks.of("meta", child));
        case "utilization" -> out.append(CONTINUATION).append(blocks.of("utilization", child));
        case "operations" -> operations(child, out);
        default -> {
          // Members are printed elsewhere. For any other child, CrmshPrinter falls back to XML.
        }
      }
    }
    return out.toString();
  }

  private void operations(Element operations, StringBuilder out) {
    String id = blocks.idIfReferenced(operations);
    if (!id.isEmpty() || operations.has("id-ref")) {
      out.append(CONTINUATION).append("operations").append(id);
      if (operations.has("id-ref")) {
        out.append(' ').append(BlockText.pair("$id-ref", operations.get("id-ref")));
      }
    }
    for (Element op : operations.children("op")) {
      out.append(CONTINUATION)
          .append("op ")
          .append(op.get("name"))
          .append(blocks.idIfReferenced(op));
      out.append(BlockText.attributes(op, Set.of("id", "name")));
      for (Element block : op.children()) {
        boolean plain =
            block.is("instance_attributes")
                && block == op.child("instance_attributes")
                && block.child("rule") == null
                && blocks.idIfReferenced(block).isEmpty()
                && !block.has("id-ref");
        if (plain) {
          out.append(blocks.contents(block, true));
        } else {
          String keyword = block.is("meta_attributes") ? "op_meta" : "op_params";
          out.append(' ').append(blocks.of(keyword, block));
        }
      }
    }
  }

  private String bundle(Element bundle) {
    StringBuilder out = new StringBuilder("bundle ").append(bundle.id());
    out.append(BlockText.optional(bundle, "description"));
    // The container type is printed first, regardless of its position in the XML.
    for (Element child : bundle.children()) {
      if (CONTAINERS.contains(child.name())) {
        out.append(' ').append(child.name()).append(BlockText.attributes(child, Set.of()));
      }
    }
    for (Element child : bundle.children()) {
      if (!CONTAINERS.contains(child.name()) && !bundlePart(child, out)) {
        return null;
      }
    }
    return out.toString();
  }

  private boolean bundlePart(Element part, StringBuilder out) {
    switch (part.name()) {
      case "network", "storage" -> {
        out.append(CONTINUATION).append(part.name()).append(BlockText.attributes(part, Set.of()));
        for (Element mapping : part.children()) {
          out.append(' ').append(mapping.name());
          out.append(BlockText.attributes(mapping, Set.of()));
        }
      }
      case "primitive" -> out.append(CONTINUATION).append("primitive ").append(part.id());
      case "meta_attributes" -> out.append(CONTINUATION).append(blocks.of("meta", part));
      default -> {
        return false;
      }
    }
    return true;
  }

  private String node(Element node) {
    StringBuilder out = new StringBuilder("node ");
    if (!node.id().equals(node.get("uname"))) {
      out.append(node.id()).append(": ");
    }
    out.append(node.get("uname"));
    if (node.has("type")) {
      out.append(':').append(node.get("type"));
    }
    out.append(BlockText.optional(node, "description"));
    for (Element block : node.children()) {
      if (!SemanticComparison.isEmptyBlock(block)) {
        String keyword = block.is("utilization") ? "utilization" : "attributes";
        out.append(CONTINUATION).append(blocks.of(keyword, block));
      }
    }
    return out.toString();
  }

  private static String tag(Element tag) {
    StringBuilder out = new StringBuilder("tag ").append(tag.id()).append(':');
    tag.children("obj_ref").forEach(reference -> out.append(' ').append(reference.id()));
    return out.toString();
  }

  private static String fencingTopology(Element topology) {
    StringBuilder out = new StringBuilder("fencing_topology");
    String previous = null;
    for (Element level : topology.children("fencing-level")) {
      String target =
          level.has("target")
              ? level.get("target") + ":"
              : level.has("target-pattern")
                  ? "pattern:" + level.get("target-pattern")
                  : "attr:" + level.get("target-attribute") + "=" + level.get("target-value");
      if (!target.equals(previous)) {
        out.append(CONTINUATION).append(BlockText.quoted(target));
        previous = target;
      }
      out.append(' ').append(BlockText.quoted(level.get("devices", "")));
    }
    return out.toString();
  }
}
