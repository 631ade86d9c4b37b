package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.AgentName;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Resource;
import java.util.LinkedHashMap;
import java.util.Map;

/** Computes the effective meta-attributes of a resource (CF-36). */
final class MetaTable {
  private static final String TAG = "meta_attributes";

  private MetaTable() {}

  /**
   * Returns the effective meta-attributes, merged from these sources in order of precedence: the
   * XML attributes, the resource's own blocks, its ancestors' blocks (nearest first), the resource
   * defaults, and the parent's effective values. The value {@code #default} on an ancestor removes
   * values set by nearer ancestors, but not those set on the resource itself.
   *
   * @param number the instance number; null outside clones
   */
  static Map<String, String> of(
      Cluster cluster, Element definition, AgentName agent, Resource parent, String number) {
    Map<String, String> meta = new LinkedHashMap<>();
    definition.forEachAttribute(meta::putIfAbsent);
    if (number != null) {
      meta.putIfAbsent("clone", number);
    }
    RuleInput input = new RuleInput(null, null, null, agent, null, null, null);
    NvSets.merge(cluster, definition, TAG, input, meta, null);
    Map<String, String> inherited = new LinkedHashMap<>();
    for (Resource ancestor = parent; ancestor != null; ancestor = ancestor.parent) {
      NvSets.merge(cluster, ancestor.config.definition(), TAG, input, inherited, null);
    }
    inherited.forEach(meta::putIfAbsent);
    Element defaults = cluster.document.section("rsc_defaults");
    NvSets.merge(cluster, defaults, TAG, input, meta, null);
    if (parent != null) {
      parent.config.meta().forEach(meta::putIfAbsent);
    }
    return meta;
  }
}
