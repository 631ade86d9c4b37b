package io.rulemaker.analysis.survive;

import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.scheduler.config.Parameters;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Finds file system resources that share a disk which only one node may mount at a time. */
final class SharedDisks {
  private SharedDisks() {}

  /** Returns the resource ids for each disk that more than one resource mounts. */
  static List<List<String>> of(Cluster cluster) {
    Map<String, List<String>> disks = new TreeMap<>();
    for (Primitive primitive : cluster.primitives()) {
      if ("Filesystem".equals(primitive.config.agent().type())
          && primitive.id.equals(InstanceIds.stripInstanceNumber(primitive.id))) {
        Map<String, String> parameters = Parameters.of(cluster, primitive, null);
        String device = parameters.getOrDefault("device", "");
        if (!device.isEmpty()
            && !supportsMultipleMounts(device, parameters.getOrDefault("fstype", ""))) {
          disks.computeIfAbsent(device, each -> new ArrayList<>()).add(primitive.id);
        }
      }
    }
    return disks.values().stream().filter(names -> names.size() > 1).toList();
  }

  /**
   * Returns whether several nodes may mount the device at once, as with network and cluster file
   * systems.
   */
  private static boolean supportsMultipleMounts(String device, String type) {
    return switch (type.toLowerCase(Locale.ROOT)) {
      case "nfs", "nfs4", "cifs", "gfs2", "ocfs2", "glusterfs", "ceph", "lustre", "tmpfs", "none" ->
          true;
      default -> device.startsWith("//") || device.contains(":/");
    };
  }
}
