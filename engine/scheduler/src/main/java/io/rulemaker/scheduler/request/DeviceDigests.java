package io.rulemaker.scheduler.request;

import io.rulemaker.cib.value.DigestText;
import io.rulemaker.scheduler.config.DigestedParameters;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/**
 * The parameter digests of all unfencing devices. Each fencing operation includes the digests,
 * which are then recorded for the target node. If a device's parameters no longer match the
 * recorded digest, the node must be unfenced again (F-30).
 */
final class DeviceDigests {
  private static final Set<String> PRIVATE = Set.of("passwd", "password", "user");

  private final Cluster cluster;
  private final Node target;
  private final boolean comparesPrivate;
  private final StringBuilder all = new StringBuilder();
  private final StringBuilder secure = new StringBuilder();
  private boolean changed;

  private DeviceDigests(Cluster cluster, Action fencing) {
    this.cluster = cluster;
    this.target = fencing.node();
    // A digest mismatch makes the operation required, but a changed password must never cause a
    // reboot.
    this.comparesPrivate =
        !cluster.sanitizedInput && "on".equals(fencing.meta.get("stonith_action"));
  }

  /**
   * Adds the digests of all devices to a new fencing operation. Returns true if any digest differs
   * from the digest recorded for the node.
   */
  static boolean compare(Cluster cluster, Action fencing) {
    if (!cluster.unfencingInUse()) {
      return false;
    }
    DeviceDigests devices = new DeviceDigests(cluster, fencing);
    List<Primitive> primitives = cluster.primitives();
    for (int i = primitives.size() - 1; i >= 0; i--) {
      if (unfences(primitives.get(i))) {
        devices.add(primitives.get(i));
      }
    }
    fencing.meta.put("digests_all", devices.all.toString());
    fencing.meta.put("digests_secure", devices.secure.toString());
    return devices.changed;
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
    secure.append(withoutPrivate).append(',');
    if (target.attribute("#digests-all") != null
        && !contains("#digests-all", complete)
        && (comparesPrivate || !contains("#digests-secure", withoutPrivate))) {
      changed = true;
    }
  }

  private String digest(Primitive device, boolean withoutPrivate) {
    SortedMap<String, String> content = DigestedParameters.of(cluster, device, target);
    if (withoutPrivate) {
      content.keySet().removeAll(PRIVATE);
      if (DigestedParameters.usesOldSecureDigest(cluster.cib.get("crm_feature_set"))) {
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
