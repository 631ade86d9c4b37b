package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import java.util.HashMap;
import java.util.Map;

/** Resource parameters, evaluated for a node (CF-45). */
public final class Parameters {
  private static final String TAG = "instance_attributes";

  private final Map<Resource, Table> tables = new HashMap<>();

  /** The cached parameters of one resource. If no rules are involved, all nodes share one map. */
  private record Table(boolean conditional, Map<Node, Map<String, String>> ofNode) {}

  private Parameters() {}

  /**
   * Returns the parameters of a resource on a node, or the node-independent ones if the node is
   * null. The result is cached for the decision and must not be modified.
   */
  public static Map<String, String> of(Cluster cluster, Resource resource, Node node) {
    Map<Resource, Table> tables = cluster.part(Parameters.class, c -> new Parameters()).tables;
    Table table =
        tables.computeIfAbsent(
            resource, r -> new Table(isConditional(cluster, r), new HashMap<>(2)));
    return table.ofNode.computeIfAbsent(
        table.conditional ? node : null,
        n -> evaluate(cluster, resource.config.definition(), resource.parent, n));
  }

  private static boolean isConditional(Cluster cluster, Resource resource) {
    return resource != null
        && (NvSets.conditional(cluster, resource.config.definition(), TAG)
            || isConditional(cluster, resource.parent));
  }

  /** Evaluates parameters without the cache, as needed while a resource is being read. */
  static Map<String, String> evaluate(
      Cluster cluster, Element definition, Resource parent, Node node) {
    RuleInput input = RuleInput.of(node);
    Map<String, String> parameters = new HashMap<>();
    NvSets.merge(cluster, definition, TAG, input, parameters, null);
    for (Resource r = parent; r != null; r = r.parent) {
      NvSets.merge(cluster, r.config.definition(), TAG, input, parameters, null);
    }
    return parameters;
  }
}
