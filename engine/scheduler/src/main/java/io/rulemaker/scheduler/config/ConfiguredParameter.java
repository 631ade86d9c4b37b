package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.List;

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
        for (Element written : pairs(cluster.document.resolve(block))) {
          Element pair = cluster.document.resolve(written);
          if (pair != null && name.equals(pair.get("name"))) {
            text.append(text.isEmpty() ? "" : " ").append(pair.get("value", ""));
          }
        }
      }
    }
    return text.toString();
  }

  private static List<Element> pairs(Element block) {
    return block == null ? List.of() : block.children("nvpair");
  }
}
