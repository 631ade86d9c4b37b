package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.List;
import java.util.Objects;

/**
 * Reads the configured values of a parameter, ignoring any rules attached to their attribute sets.
 */
public final class ConfiguredParameter {
  private ConfiguredParameter() {}

  /** Returns all values of a resource's parameter, separated by spaces; empty if it is unset. */
  public static String of(Cluster cluster, Primitive primitive, String name) {
    StringBuilder text = new StringBuilder();
    for (Resource r = primitive; r != null; r = r.parent) {
      for (Element block : r.config.definition().children("instance_attributes")) {
        for (Element pair : pairs(cluster, block)) {
          if (name.equals(pair.get("name"))) {
            text.append(text.isEmpty() ? "" : " ").append(pair.get("value", ""));
          }
        }
      }
    }
    return text.toString();
  }

  /** Returns the pairs of a block, following {@code id-ref} and skipping broken references. */
  public static List<Element> pairs(Cluster cluster, Element block) {
    Element resolved = cluster.document.resolve(block);
    return resolved == null
        ? List.of()
        : resolved.children("nvpair").stream()
            .map(cluster.document::resolve)
            .filter(Objects::nonNull)
            .toList();
  }
}
