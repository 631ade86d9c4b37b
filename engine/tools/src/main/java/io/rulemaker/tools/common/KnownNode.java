package io.rulemaker.tools.common;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.NameValueBlocks;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.scheduler.config.ExecutorNodes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A node that a CIB mentions.
 *
 * @param type {@code cluster}, {@code guest} or {@code remote}
 */
public record KnownNode(String type, String name, String id) {

  /** Returns the cluster nodes, in the order of the configuration. */
  public static List<KnownNode> members(Element cib) {
    return Cibs.nodes(cib).stream()
        .filter(node -> !"remote".equals(node.get("type")))
        .map(node -> new KnownNode("cluster", node.get("uname", node.id()), node.id()))
        .toList();
  }

  /**
   * Returns the cluster nodes, the guest and remote nodes that resources define, and the executors.
   */
  public static List<KnownNode> configured(Element cib) {
    List<KnownNode> nodes = new ArrayList<>(members(cib));
    List<Element> primitives = cib.getOrCreateChild("configuration").descendants("primitive");
    for (Element primitive : primitives) {
      String guest = NameValueBlocks.get(primitive, "meta_attributes", "remote-node");
      if (guest != null) {
        nodes.add(new KnownNode("guest", guest, guest));
      }
    }
    for (Element primitive : primitives) {
      if ("remote".equals(primitive.get("type")) && "pacemaker".equals(primitive.get("provider"))) {
        nodes.add(new KnownNode("remote", primitive.id(), primitive.id()));
      }
    }
    for (Element state : cib.childrenOf("status", "node_state")) {
      String name = state.get("uname", "");
      if (ExecutorNodes.isExecutor(state)
          && nodes.stream().noneMatch(node -> node.name().equals(name))) {
        nodes.add(new KnownNode("remote", name, state.id()));
      }
    }
    return nodes;
  }

  /**
   * Like {@link #configured}, but also includes nodes that have only a node entry or a state, such
   * as bundle nodes.
   */
  public static List<KnownNode> all(Element cib) {
    Map<String, KnownNode> nodes = new LinkedHashMap<>();
    configured(cib).forEach(node -> nodes.putIfAbsent(node.name(), node));
    Stream.concat(
            Cibs.nodes(cib).stream(),
            cib.childrenOf("status", "node_state").stream()
                .filter(state -> Booleans.isTrue(state.get("remote_node"))))
        .map(node -> new KnownNode("remote", node.get("uname", node.id()), node.id()))
        .forEach(node -> nodes.putIfAbsent(node.name(), node));
    return List.copyOf(nodes.values());
  }

  /** Returns the name of a node as the CIB spells it. An unknown name is returned unchanged. */
  public static String canonicalName(Element cib, String name) {
    List<String> names =
        all(cib).stream().map(KnownNode::name).filter(name::equalsIgnoreCase).toList();
    return names.size() == 1 ? names.get(0) : name;
  }
}
