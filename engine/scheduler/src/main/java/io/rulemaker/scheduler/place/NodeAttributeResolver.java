package io.rulemaker.scheduler.place;

import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Resolves node attribute values from a resource's point of view. A resource inside a container may
 * see the host's attributes instead of the guest node's (BR-17).
 */
final class NodeAttributeResolver {
  /** The attribute that holds a node's name. Colocations compare it by default. */
  static final String NAME = "#uname";

  private static final String TARGET = "container-attribute-target";

  private final Cluster cluster;
  private final Map<String, NodeEquivalenceClasses> classesByAttribute = new HashMap<>();

  NodeAttributeResolver(Cluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Returns a node attribute as seen by a resource for colocation purposes, or null if the
   * attribute is unset.
   */
  static String of(Resource resource, Node node, String attribute) {
    if (node.isGuest() && usesHostAttributes(resource)) {
      Node host = node.connection().launcher().placement.assigned();
      return host == null ? null : host.attribute(attribute);
    }
    return node.attribute(attribute);
  }

  /** Returns whether the resource sees the host's attributes on guest nodes. */
  static boolean usesHostAttributes(Resource resource) {
    return hasHostTarget(resource) || isInsideBundleNode(resource);
  }

  /** Returns whether the meta-attribute {@code container-attribute-target} is {@code host}. */
  static boolean hasHostTarget(Resource resource) {
    return "host".equalsIgnoreCase(resource.config.meta(TARGET));
  }

  private static boolean isInsideBundleNode(Resource resource) {
    return (resource instanceof Clone || resource.enclosingClone() != null)
        && resource.enclosingBundle() != null;
  }

  /** Compares two values for a colocation, ignoring case. Two unset values match. */
  static boolean same(String a, String b) {
    return a == null ? b == null : a.equalsIgnoreCase(b);
  }

  /**
   * Returns a predicate for the nodes whose attribute value, as seen by the dependent, matches the
   * value on the primary's node, as seen by the primary.
   */
  Predicate<Node> sameValue(Resource primary, Node host, Resource dependent, String attribute) {
    if (usesHostAttributes(primary) || usesHostAttributes(dependent)) {
      String value = of(primary, host, attribute);
      return node -> same(value, of(dependent, node, attribute));
    }
    NodeEquivalenceClasses classes = classes(attribute);
    int wanted = classes.of(host);
    return node -> classes.of(node) == wanted;
  }

  /**
   * Returns the nodes grouped by their own value of an attribute. The result is cached, because
   * attributes do not change during assignment.
   */
  NodeEquivalenceClasses classes(String attribute) {
    return classesByAttribute.computeIfAbsent(
        attribute, name -> new NodeEquivalenceClasses(cluster, name));
  }

  /** Equivalence classes of nodes that have the same value for one attribute. */
  static final class NodeEquivalenceClasses {
    private final int[] classByIndex;

    /** Whether no two nodes have the same value. */
    final boolean distinct;

    /** The number of different values. */
    final int count;

    private NodeEquivalenceClasses(Cluster cluster, String attribute) {
      Map<String, Integer> known = new HashMap<>();
      classByIndex = new int[cluster.nodes.size()];
      for (Node node : cluster.nodes) {
        String value = node.attribute(attribute);
        String key = value == null ? null : value.toLowerCase(Locale.ROOT);
        classByIndex[node.index] = known.computeIfAbsent(key, k -> known.size());
      }
      count = known.size();
      distinct = count == cluster.nodes.size();
    }

    /** Returns the zero-based index of the node's class. */
    int of(Node node) {
      return classByIndex[node.index];
    }
  }
}
