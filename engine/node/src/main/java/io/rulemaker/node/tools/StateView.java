package io.rulemaker.node.tools;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.common.TransientAttributes;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.NameValueBlocks;
import io.rulemaker.cib.value.Score;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.membership.Reply;
import io.rulemaker.scheduler.config.ClusterProperties;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** A read-only view of the cluster state, for the agent tools. */
record StateView(Reply.State state) {
  /** Returns the effective value of a cluster property, as unparsed text. */
  Optional<String> property(String name) {
    return ClusterProperties.of(state.cib(), Cibs.nowSeconds()).text(name);
  }

  Optional<String> attribute(String node, String name, AgentChanges.Kind kind) {
    if (kind == AgentChanges.Kind.PERMANENT) {
      return configured(node).map(found -> NameValueBlocks.get(found, "instance_attributes", name));
    }
    String block = StatusDocument.attributeBlockName(kind == AgentChanges.Kind.PRIVATE);
    return named(nodeStates(), node)
        .map(found -> found.child("transient_attributes"))
        .map(attributes -> NameValueBlocks.get(attributes, block, name));
  }

  Optional<String> utilization(String node, String name) {
    return configured(node).map(found -> NameValueBlocks.get(found, "utilization", name));
  }

  /** Returns the fail count of a resource on a node, summed over all operations, as a score. */
  String failCount(String node, String resource) {
    int count = 0;
    for (var entry : TransientAttributes.of(state.cib(), node).entrySet()) {
      if (entry.getKey().startsWith("fail-count-" + resource + "#")) {
        count = Score.add(count, Score.parse(entry.getValue()).orElse(0));
      }
    }
    return Score.text(count);
  }

  List<String> nodes() {
    return Cibs.nodeNames(state.cib());
  }

  /**
   * Formats each configured node's name with the given function and returns the results, one per
   * line.
   */
  String nodeLines(UnaryOperator<String> line) {
    return nodes().stream().map(line).collect(Collectors.joining("\n"));
  }

  boolean isConnected(String node) {
    return state.members().contains(node);
  }

  /** Returns the ID of a node, or its name if it has none. */
  String nodeId(String name) {
    return configured(name).map(Element::id).orElse(name);
  }

  /** Returns the name of the node with the given ID, or the ID itself if no node matches. */
  String nodeName(String id) {
    return nodes().stream().filter(name -> nodeId(name).equals(id)).findFirst().orElse(id);
  }

  List<Element> nodeStates() {
    Element status = state.cib().child("status");
    return status == null ? List.of() : status.children("node_state");
  }

  private Optional<Element> configured(String node) {
    return named(Cibs.nodes(state.cib()), node);
  }

  private static Optional<Element> named(List<Element> nodes, String name) {
    return nodes.stream().filter(node -> name.equals(node.get("uname"))).findFirst();
  }
}
