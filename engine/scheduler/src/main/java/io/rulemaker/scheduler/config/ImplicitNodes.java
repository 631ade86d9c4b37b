package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.AgentName;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Problem.Code;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Creates the nodes that resources define implicitly: remote nodes through their connections, and
 * guest nodes through the resources that launch them (CF-31, CF-32, BR-27, BR-33). Runs before the
 * resources are read.
 */
final class ImplicitNodes {
  private final Cluster cluster;
  private final List<Element> connections = new ArrayList<>();
  private final Set<String> taken = new HashSet<>();

  private ImplicitNodes(Cluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Creates the remote and guest nodes that the resources define.
   *
   * @return the definitions of the implicit connections to guest nodes, to be read after all other
   *     resources
   */
  static List<Element> create(Cluster cluster, Element resources) {
    ImplicitNodes implied = new ImplicitNodes(cluster);
    for (Element resource : resources.children()) {
      implied.taken.add(resource.id());
    }
    for (Element resource : resources.children()) {
      if (resource.is("primitive")) {
        implied.remote(resource);
        implied.guest(resource);
      } else if (resource.is("group")) {
        resource.children().forEach(implied::guest);
      }
    }
    return implied.connections;
  }

  private void remote(Element primitive) {
    if (primitive.id() != null && AgentName.of(primitive).isRemoteConnection()) {
      node(primitive.id(), "remote");
    }
  }

  private void node(String name, String kind) {
    if (cluster.nodes.named(name) == null) {
      Node node = cluster.nodes.create(name, name, true);
      node.attributes.put("#kind", kind);
    }
  }

  private void guest(Element primitive) {
    if (!primitive.is("primitive") || primitive.id() == null) {
      return;
    }
    Map<String, String> meta = literalMeta(primitive);
    String name = meta.get("remote-node");
    if (name == null) {
      return;
    }
    if (!taken.add(name)) {
      cluster.error(
          Code.INVALID_REMOTE_NODE,
          primitive,
          "the guest node is not created because remote-node '%s' is already a resource id"
              .formatted(name),
          "choose another name for the guest node");
      return;
    }
    node(name, "container");
    meta.putIfAbsent("remote-connect-timeout", "60s");
    connections.add(ImplicitDefinitions.connection(name, primitive.id(), meta));
  }

  /**
   * Returns the meta-attributes written directly on the resource, ignoring rules and references.
   * The last duplicate wins (CF-32).
   */
  private static Map<String, String> literalMeta(Element primitive) {
    Map<String, String> meta = new HashMap<>();
    for (Element pair : primitive.grandchildren("meta_attributes", "nvpair")) {
      if (pair.has("name") && pair.has("value")) {
        meta.put(pair.get("name"), pair.get("value"));
      }
    }
    return meta;
  }
}
