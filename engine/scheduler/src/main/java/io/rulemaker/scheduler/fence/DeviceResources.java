package io.rulemaker.scheduler.fence;

import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.place.LocationBans;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Finds the resources that are fence devices and the nodes that may use them (L-28). */
public final class DeviceResources {
  private DeviceResources() {}

  /**
   * Returns one primitive for each fence device, highest priority first. A cloned device is listed
   * once.
   */
  public static List<Primitive> all(Cluster cluster) {
    Map<String, Primitive> devices = new LinkedHashMap<>();
    for (Primitive primitive : cluster.primitives()) {
      if (primitive.config.fenceDevice()) {
        devices.putIfAbsent(id(primitive), primitive);
      }
    }
    List<Primitive> sorted = new ArrayList<>(devices.values());
    sorted.sort(Comparator.comparingInt((Primitive device) -> device.config.priority()).reversed());
    return sorted;
  }

  /** Returns the devices whose target-role is not Stopped, highest priority first. */
  public static List<Primitive> enabled(Cluster cluster) {
    return all(cluster).stream().filter(DeviceResources::isEnabled).toList();
  }

  /** Returns true unless the device's target-role is Stopped. */
  public static boolean isEnabled(Primitive device) {
    return device.config.requestedRole() != Role.STOPPED;
  }

  /**
   * Returns the id that fencing levels use for a device: its resource id without the clone instance
   * number.
   */
  public static String id(Resource device) {
    return id(device.id);
  }

  /** Returns a resource id without a clone's instance number. */
  public static String id(String resource) {
    return InstanceIds.stripInstanceNumber(resource);
  }

  /** Returns whether the meta attributes require a device to unfence nodes that join. */
  public static boolean providesUnfencing(Primitive device) {
    return "unfencing".equalsIgnoreCase(device.config.meta("provides"))
        || "unfencing".equalsIgnoreCase(device.config.meta("requires"));
  }

  /** Returns the names of the members that may use a device. */
  public static List<String> users(Cluster cluster, LocationBans bans, Primitive device) {
    return cluster.nodes.stream()
        .filter(node -> !node.remote && !bans.isBanned(device, node.name))
        .map(node -> node.name)
        .toList();
  }
}
