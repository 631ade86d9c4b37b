package io.rulemaker.scheduler.config;

import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The parameters of resources from which digests are calculated (AC-26). */
public final class DigestedParameters {
  private static final Set<String> NEVER =
      Set.of("id", "crm_feature_set", "op-digest", "on_node", "on_node_uuid", "pcmk_external_ip");

  private DigestedParameters() {}

  /**
   * Returns a mutable map of a resource's parameters on a node, without those that are never
   * digested.
   */
  public static SortedMap<String, String> of(Cluster cluster, Primitive resource, Node node) {
    SortedMap<String, String> content = new TreeMap<>(Parameters.of(cluster, resource, node));
    BundleAddress.resolve(resource, content);
    content.keySet().removeIf(DigestedParameters::isExcludedFromDigest);
    return content;
  }

  /** Returns whether a parameter is never part of a digest. */
  public static boolean isExcludedFromDigest(String name) {
    return NEVER.contains(name) || name.startsWith("CRM_meta_");
  }

  /**
   * Removes the {@code pcmk_} parameters, which are for the fencer and are not passed to the agent.
   */
  public static void removeFencerParameters(SortedMap<String, String> content) {
    content.keySet().removeIf(name -> name.startsWith("pcmk_"));
  }
}
