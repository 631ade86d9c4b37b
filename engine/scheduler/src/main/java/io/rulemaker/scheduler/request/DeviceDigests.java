package io.rulemaker.scheduler.request;

import io.rulemaker.cib.value.DigestText;
import io.rulemaker.scheduler.config.DigestedParameters;
import io.rulemaker.scheduler.config.FeatureSet;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/**
 * The parameter digests of all unfencing devices. A fencing operation carries them to its target,
 * which records them. If a device's parameters have changed since, the node must be unfenced again
 * (F-30).
 */
final class DeviceDigests {
  private static final String PRIVATE_WITH_OPERATION = "3.16.0";
  private static final Set<String> PRIVATE = Set.of("passwd", "password", "user");

  private final Cluster cluster;
  private final Node target;
  private final StringBuilder all = new StringBuilder();
  private final StringBuilder open = new StringBuilder();
  private boolean changed;

  private DeviceDigests(Cluster cluster, Node target) {
    this.cluster = cluster;
    this.target = target;
  }

  /**
   * Adds the digests of all devices to a new fencing operation, and returns whether any differs
   * from the digest recorded for the node.
   */
  static boolean compare(Cluster cluster, Action fencing) {
    if (!cluster.unfencingInUse()) {
      return false;
    }
    DeviceDigests devices = new DeviceDigests(cluster, fencing.node());
    devices.addAll(cluster.resources);
    fencing.meta.put("digests_all", devices.all.toString());
    fencing.meta.put("digests_secure", devices.open.toString());
    return devices.changed;
  }

  private void addAll(List<? extends Resource> resources) {
    for (int i = resources.size() - 1; i >= 0; i--) {
      Resource resource = resources.get(i);
      if (!(resource instanceof Primitive device)) {
        addAll(resource.children());
      } else if (unfences(device)) {
        add(device);
      }
    }
  }

  private static boolean unfences(Primitive resource) {
    return resource.config.fenceDevice()
        && (resource.config.needsUnfencing()
            || "unfencing".equalsIgnoreCase(resource.config.meta("provides")));
  }

  private void add(Primitive device) {
    String prefix = device.id + ":" + device.config.agent().type() + ":";
    String complete = prefix + digest(device, false);
    String withoutPrivate = prefix + digest(device, true);
    all.append(complete).append(',');
    open.append(withoutPrivate).append(',');
    if (target.attribute("#digests-all") != null
        && !contains("#digests-all", complete)
        && !contains("#digests-secure", withoutPrivate)) {
      changed = true;
    }
  }

  /**
   * Returns the digest of a device's parameters for the target. If {@code open} is true, private
   * parameters are excluded.
   */
  private String digest(Primitive device, boolean open) {
    SortedMap<String, String> content = DigestedParameters.of(cluster, device, target);
    if (open) {
      content.keySet().removeAll(PRIVATE);
      if (FeatureSet.below(cluster.cib.get("crm_feature_set"), PRIVATE_WITH_OPERATION)) {
        DigestedParameters.removeFencerParameters(content);
      }
    }
    return DigestText.digest(content);
  }

  private boolean contains(String attribute, String digest) {
    String recorded = target.attribute(attribute);
    return recorded != null && recorded.contains(digest);
  }
}
