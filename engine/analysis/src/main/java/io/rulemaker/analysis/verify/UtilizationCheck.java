package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Options;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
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
          if (need.getValue() > maxCapacity(need.getKey())) {
            scarce.add(need.getKey());
            if (used) {
              warnExceedsCapacity(primitive, need.getKey(), need.getValue());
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
              ? "enable it with 'rulemaker property set placement-strategy=balanced'"
              : "before changing the strategy, give the nodes enough "
                  + String.join(", ", scarce)
                  + ": resources that do not fit are stopped");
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
              "only the leading digits of utilization "
                  + pair.get("name")
                  + " ["
                  + pair.get("value")
                  + "] are used",
              "use plain integers, all in the same unit");
        }
      }
    }
  }

  private int maxCapacity(String name) {
    return cluster.nodes.stream()
        .mapToInt(node -> node.utilization.getOrDefault(name, 0))
        .reduce(0, Math::max);
  }

  private void warnExceedsCapacity(Primitive primitive, String name, int need) {
    cluster.warn(
        primitive.config.definition(),
        "the resource cannot run: it requires "
            + name
            + " ["
            + need
            + "], but no node has more than ["
            + maxCapacity(name)
            + "]",
        "correct the utilization of the resource or the capacity of the nodes");
  }
}
