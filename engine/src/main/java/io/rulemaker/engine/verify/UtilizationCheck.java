package io.rulemaker.engine.verify;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.model.Cluster;
import io.rulemaker.engine.model.Options;
import io.rulemaker.engine.model.Primitive;
import io.rulemaker.engine.model.Resource;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Checks that utilization settings take effect as intended. */
final class UtilizationCheck {
  private final Cluster cluster;

  UtilizationCheck(Cluster cluster) {
    this.cluster = cluster;
  }

  void check() {
    Element nodes = cluster.document.section("nodes");
    if (nodes != null) {
      nodes.children("node").forEach(this::checkAmounts);
    }
    boolean used = cluster.options().placementStrategy != Options.Placement.DEFAULT;
    boolean consumed = false;
    Set<String> scarce = new TreeSet<>();
    for (Resource top : cluster.resources) {
      for (Primitive primitive : top.primitives()) {
        consumed |= !primitive.config.utilization().isEmpty();
        checkAmounts(primitive.config.definition());
        for (Map.Entry<String, Integer> need : primitive.config.utilization().entrySet()) {
          if (need.getValue() > most(need.getKey())) {
            scarce.add(need.getKey());
            if (used) {
              runsNowhere(primitive, need.getKey(), need.getValue());
            }
          }
        }
      }
    }
    // Some agents set their utilization automatically. Without node capacities, it was not meant to
    // have an effect.
    boolean offered = cluster.nodes.stream().anyMatch(node -> !node.utilization.isEmpty());
    if (consumed && offered && !used) {
      cluster.warn(
          cluster.document.section("crm_config"),
          "utilization has no effect: placement-strategy is [default]",
          scarce.isEmpty()
              ? "'rulemaker property set placement-strategy=balanced' heeds it"
              : "before you set another, give the nodes enough "
                  + String.join(", ", scarce)
                  + ": what finds no room is stopped");
    }
  }

  /**
   * Warns about values with a unit suffix: {@code 4GB} is read as 4, far less than a value of 4096
   * elsewhere.
   */
  private void checkAmounts(Element owner) {
    for (Element block : owner.children("utilization")) {
      for (Element pair : block.children("nvpair")) {
        if (pair.get("value", "").matches("\\s*[+-]?\\d+\\s*[^\\s\\d].*")) {
          cluster.warn(
              owner,
              "of utilization "
                  + pair.get("name")
                  + " ["
                  + pair.get("value")
                  + "] only the digits at the start count",
              "use integers of one unit everywhere");
        }
      }
    }
  }

  private int most(String name) {
    return cluster.nodes.stream()
        .mapToInt(node -> node.utilization.getOrDefault(name, 0))
        .reduce(0, Math::max);
  }

  private void runsNowhere(Primitive primitive, String name, int need) {
    cluster.warn(
        primitive.config.definition(),
        "it needs "
            + name
            + " ["
            + need
            + "], and no node has more than ["
            + most(name)
            + "]: it runs nowhere",
        "correct the name or the amount, here or at the nodes");
  }
}
