package io.rulemaker.harness.generate;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * A random cluster under construction: the CIB, and the nodes and resources that later elements can
 * refer to.
 */
final class RandomCluster {
  /**
   * A resource that constraints can refer to.
   *
   * @param root the ID of its top-level resource
   */
  record ResourceReference(String id, String root, boolean cloned, boolean promotable) {}

  /** A primitive that may have a history. */
  record Runnable(
      String id,
      String standard,
      String provider,
      String type,
      boolean cloned,
      boolean promotable,
      boolean unique,
      boolean migratable) {
    static Runnable plain(String id, String type, boolean migratable) {
      return new Runnable(id, "ocf", "heartbeat", type, false, false, false, migratable);
    }
  }

  /**
   * A remote or guest node.
   *
   * @param connection the ID of the connection resource, which is also the node name
   * @param container the resource that starts the guest node; null for a remote node
   */
  record RemoteNode(String connection, String container) {}

  final Random random;
  final CibBuilder cib;
  final List<String> nodes = new ArrayList<>();
  final List<RemoteNode> remoteNodes = new ArrayList<>();
  final List<ResourceReference> named = new ArrayList<>();
  final List<Runnable> runnables = new ArrayList<>();
  final List<String> templates = new ArrayList<>();
  final List<String> tags = new ArrayList<>();
  boolean fencing;

  RandomCluster(long seed) {
    random = new Random(seed);
    cib = new CibBuilder(random.nextInt(8) != 0);
  }

  boolean withProbability(int percent) {
    return random.nextInt(100) < percent;
  }

  int upTo(int bound) {
    return random.nextInt(bound);
  }

  <T> T pick(List<T> list) {
    return list.get(random.nextInt(list.size()));
  }

  String pick(String... texts) {
    return texts[random.nextInt(texts.length)];
  }

  String score() {
    return pick("INFINITY", "-INFINITY", "100", "-100", "1", "5000", "0", "INFINITY");
  }

  /** Returns the name of a random cluster, remote or guest node. */
  String randomNodeName() {
    if (!remoteNodes.isEmpty() && withProbability(25)) {
      return pick(remoteNodes).connection();
    }
    return pick(nodes);
  }
}
