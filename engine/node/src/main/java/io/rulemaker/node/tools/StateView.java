package io.rulemaker.node.tools;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.NameValueBlocks;
import io.rulemaker.cib.value.Score;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.config.ClusterProperties;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A read-only view of the cluster state, for the agent tools. */
record StateView(Element cib) {
  static StateView of(Reply.State state) {
    return new StateView(state.cib());
  }

  /** Returns the effective value of a cluster option, as written. */
  Optional<String> option(String name) {
    return ClusterProperties.of(cib, Instant.now().getEpochSecond()).text(name);
  }

  Optional<String> attribute(String node, String name, AttributeChanges.Kind kind) {
    return switch (kind) {
      case PERMANENT -> value(configured(node), "instance_attributes", name);
      case TRANSIENT ->
          value(transientAttributes(node), StatusDocument.attributeBlockName(false), name);
      case PRIVATE ->
          value(transientAttributes(node), StatusDocument.attributeBlockName(true), name);
    };
  }

  /** Returns the capacity of a node for a utilization attribute. */
  Optional<String> utilization(String node, String name) {
    return value(configured(node), "utilization", name);
  }

  /**
   * Returns the fail count of a resource on a node, summed over all operations and formatted as a
   * score.
   */
  String failCount(String node, String resource) {
    int count = 0;
    Element attributes = transientAttributes(node);
    if (attributes != null) {
      for (var entry : NameValueBlocks.all(attributes, "instance_attributes").entrySet()) {
        if (entry.getKey().startsWith("fail-count-" + resource + "#")) {
          count = Score.add(count, Score.parse(entry.getValue()).orElse(0));
        }
      }
    }
    return Score.text(count);
  }

  /** Returns the names of all configured nodes. */
  List<String> nodes() {
    List<String> names = new ArrayList<>();
    Element nodes = section("nodes");
    if (nodes != null) {
      nodes.children("node").forEach(node -> names.add(node.get("uname")));
    }
    return names;
  }

  /** Returns a line for each node: id, name, state. */
  String nodeList(List<String> members) {
    List<String> lines = new ArrayList<>();
    for (String name : nodes()) {
      lines.add(nodeId(name) + " " + name + " " + (members.contains(name) ? "member" : "lost"));
    }
    return String.join("\n", lines);
  }

  /** Returns the ID of a node, or its name if it has none. */
  String nodeId(String name) {
    Element node = configured(name);
    return node == null ? name : node.get("id", name);
  }

  /** Returns the name of the node with the given ID, or the ID itself if no node matches. */
  String nodeOf(String id) {
    return nodes().stream().filter(name -> nodeId(name).equals(id)).findFirst().orElse(id);
  }

  private Element section(String tag) {
    Element configuration = cib.child("configuration");
    return configuration == null ? null : configuration.child(tag);
  }

  private Element configured(String node) {
    return named(section("nodes"), "node", node);
  }

  private Element transientAttributes(String node) {
    Element state = named(cib.child("status"), "node_state", node);
    return state == null ? null : state.child("transient_attributes");
  }

  private static Element named(Element parent, String tag, String name) {
    if (parent != null) {
      for (Element child : parent.children(tag)) {
        if (name.equals(child.get("uname"))) {
          return child;
        }
      }
    }
    return null;
  }

  private static Optional<String> value(Element owner, String block, String name) {
    return owner == null
        ? Optional.empty()
        : Optional.ofNullable(NameValueBlocks.get(owner, block, name));
  }
}
