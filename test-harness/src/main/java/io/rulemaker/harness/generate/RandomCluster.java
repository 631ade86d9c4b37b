package io.rulemaker.harness.generate;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * A random cluster under construction: the CIB, and the nodes and resources that later elements can
 * refer to.
 */
final class RandomCluster extends RandomPicker {
  /**
   * A resource that constraints can refer to.
   *
   * @param root the ID of its top-level resource
   */
  record ResourceReference(String id, String root, boolean cloned, boolean promotable) {}

  /** A primitive for which an operation history may be generated. */
  record Primitive(String id, String type, boolean cloned, boolean unique, boolean migratable) {
    static Primitive plain(String id, String type) {
      return new Primitive(
          id, type, /* cloned= */ false, /* unique= */ false, /* migratable= */ false);
    }

    boolean promotable() {
      return type.equals("Stateful");
    }

    boolean isFenceDevice() {
      return type.startsWith("fence_");
    }

    boolean isConnection() {
      return type.equals("remote");
    }
  }

  /**
   * A remote or guest node.
   *
   * @param connection the ID of the connection resource, which is also the node name
   * @param container the resource that starts the guest node; null for a remote node
   */
  record RemoteNode(String connection, String container) {}

  final CibBuilder cib;
  final List<String> nodes = new ArrayList<>();
  final List<RemoteNode> remoteNodes = new ArrayList<>();
  final List<ResourceReference> named = new ArrayList<>();
  final List<Primitive> primitives = new ArrayList<>();
  final List<String> templates = new ArrayList<>();
  final List<String> tags = new ArrayList<>();
  boolean fencing;

  RandomCluster(long seed) {
    super(new Random(seed));
    cib = new CibBuilder(upTo(8) != 0);
  }

  String score() {
    return pick("INFINITY", "-INFINITY", "100", "-100", "1", "5000", "0", "INFINITY");
  }

  /** Returns the provider of an OCF agent. */
  static String provider(String type) {
    return type.equals("Stateful") || type.equals("remote") ? "pacemaker" : "heartbeat";
  }

  /** Returns the name of a random cluster, remote or guest node. */
  String randomNodeName() {
    if (!remoteNodes.isEmpty() && percent(25)) {
      return pick(remoteNodes).connection();
    }
    return pick(nodes);
  }
}
