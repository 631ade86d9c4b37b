package io.rulemaker.fencing;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.config.Parameters;
import io.rulemaker.scheduler.fence.DeviceResources;
import io.rulemaker.scheduler.fence.FencingLevel;
import io.rulemaker.scheduler.fence.FencingTopology;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.place.LocationBans;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The devices and topology levels that one node may use (L-28, L-31, L-32).
 *
 * @param devices the devices that this node may use, in order of preference
 * @param foreignDevices the devices that only other nodes may use
 * @param hasTemporaryBans whether the usable devices may change with the time or the status
 * @param nowSeconds the time at which rules were evaluated, in epoch seconds
 */
public record FencingConfiguration(
    String node,
    List<FenceDevice> devices,
    List<FenceDevice> foreignDevices,
    FencingTopology topology,
    boolean hasTemporaryBans,
    long nowSeconds) {
  /** A configuration without devices: no target can be fenced. */
  public static final FencingConfiguration NONE = ofDevices(List.of());

  public FencingConfiguration {
    devices = List.copyOf(devices);
    foreignDevices = List.copyOf(foreignDevices);
  }

  /** Creates a configuration without a topology from devices in order of preference. */
  public static FencingConfiguration ofDevices(List<FenceDevice> devices) {
    return new FencingConfiguration("", devices, List.of(), FencingTopology.NONE, false, 0);
  }

  /**
   * Reads the fencing configuration from an observed cluster. A device is not used if its
   * target-role is Stopped, or if location constraints {@linkplain LocationBans ban} it from this
   * node (L-28). The instances of a cloned device count as one device with the id of the primitive.
   *
   * @param node the node that will use the devices
   * @param problems receives one line for each device whose configuration is invalid
   */
  public static FencingConfiguration of(Cluster cluster, String node, Consumer<String> problems) {
    List<FenceDevice> usable = new ArrayList<>();
    List<FenceDevice> foreign = new ArrayList<>();
    LocationBans bans = LocationBans.current(cluster);
    LocationBans permanent = LocationBans.permanent(cluster);
    Map<String, String> nodeIds = new HashMap<>();
    cluster.nodes.stream()
        .filter(each -> !each.remote)
        .forEach(each -> nodeIds.put(each.name, each.id));
    for (Primitive resource : DeviceResources.enabled(cluster)) {
      String id = DeviceResources.id(resource);
      try {
        Map<String, String> parameters =
            new HashMap<>(Parameters.of(cluster, resource, cluster.nodes.named(node)));
        if (DeviceResources.providesUnfencing(resource)) {
          parameters.put("provides", "unfencing");
        }
        FenceDevice device =
            new FenceDevice(id, resource.config.agent().type(), parameters, nodeIds);
        if (!bans.isBanned(resource, node)) {
          usable.add(device);
        } else if (!DeviceResources.users(cluster, permanent, resource).isEmpty()) {
          foreign.add(device);
        }
      } catch (IllegalArgumentException e) {
        problems.accept("fence device '" + id + "' is ignored: " + e.getMessage());
      }
    }
    boolean temporary = DeviceResources.enabled(cluster).stream().anyMatch(bans::mayChange);
    return new FencingConfiguration(
        node, usable, foreign, FencingTopology.of(cluster, problems), temporary, cluster.now);
  }

  /**
   * Reads the fencing configuration from a CIB, with or without its status.
   *
   * @param cib the CIB, which is not modified; null if the node has no configuration yet
   * @param nowSeconds the time at which rules are evaluated, in epoch seconds
   * @see #of(Cluster, String, Consumer)
   */
  public static FencingConfiguration of(
      Element cib, long nowSeconds, String node, Consumer<String> problems) {
    if (cib == null) {
      return NONE;
    }
    Element copy = cib.copy();
    try {
      SchemaUpgrade.upgrade(copy, notice -> {});
    } catch (CibException e) {
      problems.accept("No fence device can be used: " + e.getMessage());
      return NONE;
    }
    ClusterSnapshot snapshot = new ClusterSnapshot(copy, nowSeconds);
    return of(new Scheduler(PolicySet.builtIn()).observe(snapshot), node, problems);
  }

  /** Returns the fencing configuration of another CIB, evaluated for the same node and time. */
  FencingConfiguration reread(Element cib, Consumer<String> problems) {
    return of(cib, nowSeconds, node, problems);
  }

  /** Returns whether the target is the node that uses this configuration. */
  boolean isLocal(String target) {
    return node.equalsIgnoreCase(target);
  }

  /** Returns the device with the given id, or null if this node may not use it. */
  FenceDevice device(String id) {
    return devices.stream().filter(device -> device.id().equals(id)).findFirst().orElse(null);
  }

  /**
   * Returns the fencing levels of a node in ascending order. An empty list means that any device
   * may be tried.
   */
  List<FencingLevel> levels(String target) {
    return topology.levels(target);
  }
}
