package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Problem.Code;

/**
 * Validates the {@code fencing-topology} section (phase P8). The result does not affect scheduling
 * decisions.
 */
final class TopologyCheck {
  private static final int MAX_LEVEL = 9;

  private TopologyCheck() {}

  static void check(Cluster cluster) {
    for (Element level : cluster.document.configured("fencing-topology", "fencing-level")) {
      long index = Integers.parse(level.get("index")).orElse(0);
      if (index < 1 || index > MAX_LEVEL) {
        cluster.error(
            Code.INVALID_VALUE,
            level,
            "invalid fencing level index '" + level.get("index") + "'",
            "use 1 to " + MAX_LEVEL);
      }
      if (!level.has("target") && !level.has("target-pattern") && !level.has("target-attribute")) {
        cluster.error(
            Code.MISSING_SETTING,
            level,
            "the fencing level has no target",
            "set target, target-pattern or target-attribute");
      }
      String target = level.get("target");
      if (target != null && cluster.nodes.named(target) == null) {
        cluster.warn(
            Code.UNKNOWN_REFERENCE,
            level,
            "target '" + target + "' is not a configured node, so the level has no effect",
            "specify a configured node, or remove the level");
      }
      checkDevices(cluster, level);
    }
  }

  private static void checkDevices(Cluster cluster, Element level) {
    for (String device : level.get("devices", "").split(",")) {
      String id = device.strip();
      if (id.isEmpty()) {
        cluster.error(
            Code.INVALID_VALUE,
            level,
            "the device list '" + level.get("devices") + "' contains an empty entry",
            "list the ids of fence devices, separated by commas");
      } else if (!isDevice(cluster, id)) {
        cluster.error(
            Code.UNKNOWN_FENCE_DEVICE,
            level,
            "'" + id + "' is not a configured fence device",
            "specify a primitive of class stonith");
      }
    }
  }

  /**
   * Returns whether an ID names a fence device. Compares the ID without the instance number,
   * because a device may be cloned while the fencing levels name its primitive.
   */
  private static boolean isDevice(Cluster cluster, String id) {
    return cluster.primitives().stream()
        .anyMatch(p -> p.config.fenceDevice() && id.equals(p.config.definition().id()));
  }
}
