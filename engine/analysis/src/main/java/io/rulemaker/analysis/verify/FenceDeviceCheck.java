package io.rulemaker.analysis.verify;

import io.rulemaker.scheduler.config.ConfiguredParameter;
import io.rulemaker.scheduler.fence.DeviceResources;
import io.rulemaker.scheduler.fence.FenceDeviceCoverage;
import io.rulemaker.scheduler.fence.HostMap;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Problem.Code;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks for fence devices that would report success without isolating their target. */
final class FenceDeviceCheck {
  /** The agents for a management board, which controls a single machine. */
  private static final Pattern SINGLE_HOST_AGENTS =
      Pattern.compile("fence_(ipmilan|ipmilanplus|idrac|imm|ilo[2-5]?)");

  private final Cluster cluster;
  private final FenceDeviceCoverage coverage;

  FenceDeviceCheck(Cluster cluster) {
    this.cluster = cluster;
    this.coverage = new FenceDeviceCoverage(cluster);
  }

  void check() {
    if (!cluster.options().fencingEnabled) {
      return;
    }
    DeviceResources.enabled(cluster).forEach(this::checkUnfencing);
    cluster.nodes.stream().filter(node -> !node.isGuest()).forEach(this::checkStoragePaths);
    checkSharedOutlets();
  }

  private void checkUnfencing(Primitive device) {
    String agent = device.config.agent().type();
    if (FenceDeviceCoverage.usesReservations(device) && !cluster.unfencingInUse()) {
      cluster.warn(
          Code.MISSING_SETTING,
          device.config.definition(),
          "agent '%s' requires unfencing, which is not enabled: no node registers its key"
              .formatted(agent),
          "add the meta attribute provides=unfencing");
    }
  }

  /** Reports an outlet or management board that is configured for more than one node. */
  private void checkSharedOutlets() {
    Map<String, String> nodeByOutlet = new HashMap<>();
    Set<String> reported = new HashSet<>();
    for (Node node : cluster.nodes) {
      for (Primitive device : coverage.devicesTargeting(node)) {
        if (node.isGuest() || !DeviceResources.isEnabled(device) || !isUsedFor(device, node)) {
          continue;
        }
        for (String outlet : outlets(device, node)) {
          String other = nodeByOutlet.putIfAbsent(outlet, node.name);
          if (other != null && !other.equals(node.name) && reported.add(outlet)) {
            cluster.warn(
                Code.CONFLICTING_SETTINGS,
                device.config.definition(),
                "%s is used for both '%s' and '%s', so the wrong machine can be fenced"
                    .formatted(outlet, other, node.name),
                "correct the address, plug, key, pcmk_host_list or pcmk_host_map of the device");
          }
        }
      }
    }
  }

  /**
   * Describes the outlet or board that a device switches to fence a node; empty if it is not
   * configured.
   */
  private List<String> outlets(Primitive device, Node node) {
    String agent = device.config.agent().type();
    if (FenceDeviceCoverage.usesReservations(device)) {
      return reservationKeys(device, node);
    }
    if (!agent.startsWith("fence_")) {
      return List.of(); // For cluster-glue plugins, "port" is a network port.
    }
    String plug = fixedPlug(device);
    String address = firstValue(device, "ip", "ipaddr");
    if (address.isEmpty() || !parameterValue(device, "target").isEmpty()) {
      // If the device's controller is unknown, plugs can be compared only within the same device.
      boolean selectsNode =
          Set.of("", "plug", "port").contains(parameterValue(device, "pcmk_host_argument"));
      return selectsNode && !plug.isEmpty()
          ? List.of("plug '%s' of device '%s'".formatted(plug, DeviceResources.id(device)))
          : List.of();
    }
    String port = parameterValue(device, "ipport");
    String controller = port.isEmpty() ? address : address + ":" + port;
    if (SINGLE_HOST_AGENTS.matcher(agent).matches()) {
      return List.of("the management board at " + controller);
    }
    List<String> plugs = plug.isEmpty() ? mappedPlugs(device, node) : List.of(plug.split(","));
    return plugs.stream().map(each -> "plug '%s' of %s".formatted(each, controller)).toList();
  }

  private List<String> reservationKeys(Primitive device, Node node) {
    // fence_scsi derives the key from nodename.
    String key = firstValue(device, "key", "nodename");
    List<String> keys =
        key.isEmpty() ? mappedPlugs(device, node) : key.contains(" ") ? List.of() : List.of(key);
    String disks = parameterValue(device, "devices");
    return keys.stream()
        .map(each -> "reservation key '" + each + "'" + (disks.isEmpty() ? "" : " on " + disks))
        .toList();
  }

  private List<String> mappedPlugs(Primitive device, Node node) {
    try {
      return HostMap.parse(parameterValue(device, "pcmk_host_map"))
          .ports()
          .getOrDefault(node.name, List.of());
    } catch (IllegalArgumentException e) {
      return List.of(); // The check of the devices' coverage reports a malformed map.
    }
  }

  /** Returns the plug that a device uses for every target; empty if it has none. */
  private String fixedPlug(Primitive device) {
    return Stream.of("plug", "port")
        .map(name -> parameterValue(device, name))
        .filter(value -> !value.isEmpty() && !value.equals("dynamic"))
        .findFirst()
        .orElse("");
  }

  private String firstValue(Primitive device, String parameter, String alias) {
    String value = parameterValue(device, parameter);
    return value.isEmpty() ? parameterValue(device, alias) : value;
  }

  private boolean isUsedFor(Primitive device, Node node) {
    return coverage.levels(node).isEmpty()
        || coverage.levels(node).stream()
            .anyMatch(level -> level.devices().contains(DeviceResources.id(device)));
  }

  private void checkStoragePaths(Node node) {
    List<String> paths =
        coverage.devicesTargeting(node).stream()
            .filter(DeviceResources::isEnabled)
            .filter(DeviceResources::providesUnfencing)
            .map(DeviceResources::id)
            .toList();
    if (paths.size() > 1 && coverage.levels(node).isEmpty()) {
      cluster.warn(
          Code.UNSAFE,
          cluster.document.section("resources"),
          "devices %s all unfence node '%s', but only one of them fences it"
              .formatted(paths, node.name),
          "put them into one fencing level: fencing_topology %s: %s"
              .formatted(node.name, String.join(",", paths)));
    }
  }

  private String parameterValue(Primitive device, String parameter) {
    return ConfiguredParameter.of(cluster, device, parameter);
  }
}
