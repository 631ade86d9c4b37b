package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Options;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Problem.Code;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Checks that utilization settings take effect as intended. */
record UtilizationCheck(Cluster cluster) {

  void check() {
    Element nodes = cluster.document.section("nodes");
    if (nodes != null) {
      nodes.children("node").forEach(this::checkAmounts);
    }
    boolean used = cluster.options().placementStrategy != Options.Placement.DEFAULT;
    boolean consumed = false;
    Set<String> scarce = new TreeSet<>();
    for (Primitive primitive : cluster.primitives()) {
      consumed |= !primitive.config.utilization().isEmpty();
      checkAmounts(primitive.config.definition());
      for (Map.Entry<String, Integer> need : primitive.config.utilization().entrySet()) {
        int capacity = maxCapacity(need.getKey());
        if (need.getValue() > capacity) {
          scarce.add(need.getKey());
          if (used) {
            cluster.warn(
                Code.CANNOT_RUN,
                primitive.config.definition(),
                "the resource cannot run: it requires %s=%s, but no node has more than %s"
                    .formatted(need.getKey(), need.getValue(), capacity),
                "correct the utilization of the resource or the capacity of the nodes");
          }
        }
      }
    }
    // Warn only if nodes have capacities too, because some agents set resource utilization on their
    // own.
    boolean offered = cluster.nodes.stream().anyMatch(node -> !node.utilization.isEmpty());
    if (consumed && offered && !used) {
      cluster.warn(
          Code.NO_EFFECT,
          cluster.document.section("crm_config"),
          "utilization has no effect: placement-strategy is 'default'",
          scarce.isEmpty()
              ? "enable it with 'rulemaker property set placement-strategy=balanced'"
              : "before changing the strategy, give the nodes enough "
                  + String.join(", ", scarce)
                  + ": resources that do not fit are stopped");
    }
  }

  /**
   * Warns about utilization values with a unit suffix. The suffix is ignored, so {@code 4GB} is
   * read as 4.
   */
  private void checkAmounts(Element owner) {
    for (Element pair : owner.grandchildren("utilization", "nvpair")) {
      if (pair.get("value", "").matches("\\s*[+-]?\\d+\\s*[^\\s\\d].*")) {
        cluster.warn(
            Code.INVALID_UTILIZATION,
            owner,
            "only the leading digits of utilization %s '%s' are used"
                .formatted(pair.get("name"), pair.get("value")),
            "use plain integers, all in the same unit");
      }
    }
  }

  private int maxCapacity(String name) {
    return cluster.nodes.stream()
        .mapToInt(node -> node.utilization.getOrDefault(name, 0))
        .reduce(0, Math::max);
  }
}
