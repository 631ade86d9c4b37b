package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.AgentName;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Resource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Merges the meta-attributes of a resource from their sources (CF-36). */
public record MetaAttributes(
    Cluster cluster, Element definition, AgentName agent, Resource parent) {
  private static final String META = "meta_attributes";

  /** The XML attributes that identify a resource and its agent. */
  private static final List<String> IDENTITY = List.of("id", "class", "provider", "type");

  /**
   * Returns the meta-attributes that policies see. The XML attributes that identify the resource
   * are omitted, because they would hide a configured meta-attribute such as {@code class=batch}.
   */
  public static Map<String, String> forPolicies(Cluster cluster, Resource resource) {
    Map<String, String> configured = new LinkedHashMap<>();
    new MetaAttributes(
            cluster, resource.config.definition(), resource.config.agent(), resource.parent)
        .mergeBlocks(configured);
    Map<String, String> meta = new LinkedHashMap<>(resource.config.meta());
    IDENTITY.forEach(name -> meta.compute(name, (key, xml) -> configured.get(key)));
    return meta;
  }

  /**
   * Returns the effective meta-attributes, merged from these sources in order of precedence: the
   * XML attributes, the resource's own blocks, its ancestors' blocks (nearest first), the resource
   * defaults, and the parent's effective values. The value {@code #default} on an ancestor removes
   * values set by nearer ancestors, but not those set on the resource itself.
   *
   * @param number the instance number; null outside clones
   */
  Map<String, String> effective(String number) {
    Map<String, String> table = new LinkedHashMap<>();
    definition.forEachAttribute(table::putIfAbsent);
    if (number != null) {
      table.putIfAbsent("clone", number);
    }
    mergeBlocks(table);
    if (parent != null) {
      parent.config.meta().forEach(table::putIfAbsent);
    }
    return table;
  }

  private void mergeBlocks(Map<String, String> table) {
    RuleInput input = new RuleInput(null, null, null, agent, null, null, null);
    NvSets.merge(cluster, definition, META, input, table, null);
    Map<String, String> inherited = new LinkedHashMap<>();
    for (Resource ancestor = parent; ancestor != null; ancestor = ancestor.parent) {
      NvSets.merge(cluster, ancestor.config.definition(), META, input, inherited, null);
    }
    inherited.forEach(table::putIfAbsent);
    NvSets.merge(cluster, cluster.document.section("rsc_defaults"), META, input, table, null);
  }
}
