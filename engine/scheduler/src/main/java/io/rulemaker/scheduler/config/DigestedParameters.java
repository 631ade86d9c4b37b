package io.rulemaker.scheduler.config;

import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Selects the resource parameters from which digests are calculated (AC-26). */
public final class DigestedParameters {
  private static final Set<String> EXCLUDED_NAMES =
      Set.of("id", "crm_feature_set", "op-digest", "on_node", "on_node_uuid", "pcmk_external_ip");

  private DigestedParameters() {}

  /** Returns a mutable map of the digested parameters of a resource on a node. */
  public static SortedMap<String, String> of(Cluster cluster, Primitive resource, Node node) {
    SortedMap<String, String> content = new TreeMap<>(Parameters.of(cluster, resource, node));
    BundleAddress.resolve(resource, content);
    content.keySet().removeIf(DigestedParameters::isExcludedFromDigest);
    return content;
  }

  public static boolean isExcludedFromDigest(String name) {
    return EXCLUDED_NAMES.contains(name) || name.startsWith("CRM_meta_");
  }

  /** Removes the {@code pcmk_} parameters, which the fencer does not pass to the agent. */
  public static void removeFencerParameters(SortedMap<String, String> content) {
    content.keySet().removeIf(name -> name.startsWith("pcmk_"));
  }

  /**
   * Returns whether a {@code crm_feature_set} is null or predates 3.16.0. The secure digests of
   * those versions omit operation and fencer parameters.
   */
  public static boolean usesOldSecureDigest(String featureSet) {
    return featureSet == null || Versions.compare(featureSet, "3.16.0") < 0;
  }
}
