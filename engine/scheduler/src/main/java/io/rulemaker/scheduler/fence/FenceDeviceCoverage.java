package io.rulemaker.scheduler.fence;

import io.rulemaker.cib.value.Durations;
import io.rulemaker.scheduler.config.ConfiguredParameter;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.place.PermanentBans;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Determines from the configuration which nodes the fence devices can fence. */
public final class FenceDeviceCoverage {
  /** The remedy when fencing is enabled but no fence device is configured. */
  public static final String NO_DEVICE_REMEDY =
      "create a fence device with 'rulemaker configure primitive ID stonith:AGENT …', or use"
          + " watchdog fencing (docs/how-to/fencing.md)";

  /** Agents that cannot fence a node by themselves, such as those that only detect a crash dump. */
  private static final Set<String> AUXILIARY_AGENTS =
      Set.of("fence_kdump", "fence_heuristics_ping", "external/kdumpcheck");

  /** Agent actions that succeed without powering off a node. */
  private static final Set<String> NON_FENCING_ACTIONS =
      Set.of("on", "status", "monitor", "list", "metadata", "validate-all");

  /** The minimum time that a fence agent needs to start and to reach its device, in ms. */
  private static final long MIN_AGENT_TIMEOUT_MS = 1_000;

  private final Cluster cluster;
  private List<Primitive> devices;
  private FencingTopology topology;
  private PermanentBans bans;
  private final Map<Primitive, List<String>> users = new HashMap<>();

  public FenceDeviceCoverage(Cluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Returns whether devices exist but the configuration prevents them from fencing a node. A device
   * that discovers its targets dynamically is assumed to reach any node.
   */
  public boolean isUnfenceable(Node node) {
    if (node.isGuest() || cluster.options().haveWatchdog || devices().isEmpty()) {
      return false;
    }
    List<FencingLevel> levels = levels(node);
    return levels.isEmpty()
        ? devices().stream().allMatch(device -> obstacle(List.of(device), node).isPresent())
        : levels.stream().allMatch(level -> obstacle(level, node).isPresent());
  }

  /**
   * Returns whether a node is unfenceable only because no single member may use all devices of a
   * fencing level.
   */
  public boolean needsSeveralFencers(Node node) {
    return isUnfenceable(node)
        && levels(node).stream()
            .anyMatch(level -> level.devices().stream().allMatch(id -> canFenceAlone(id, node)));
  }

  private boolean canFenceAlone(String id, Node node) {
    return device(id).filter(device -> obstacle(List.of(device), node).isEmpty()).isPresent();
  }

  private Optional<Primitive> device(String id) {
    return devices().stream().filter(each -> DeviceResources.id(each).equals(id)).findFirst();
  }

  /** Returns the remedy for a node that no device can fence. */
  public String remedy(Node node) {
    Stream<Optional<String>> obstacles =
        levels(node).isEmpty()
            ? devicesTargeting(node).stream().map(device -> obstacle(List.of(device), node))
            : levels(node).stream().map(level -> obstacle(level, node));
    return obstacles
        .flatMap(Optional::stream)
        .findFirst()
        .orElse(
            "add the node to pcmk_host_list of a device, or remove the node if it is"
                + " decommissioned");
  }

  /** Returns the devices, enabled or not, whose host list does not exclude a node. */
  public List<Primitive> devicesTargeting(Node node) {
    return devices().stream().filter(device -> mayReach(device, node)).toList();
  }

  /** Returns the fencing levels of a node in ascending order. */
  public List<FencingLevel> levels(Node node) {
    if (topology == null) {
      topology = FencingTopology.of(cluster, problem -> {});
    }
    return topology.levels(node.name);
  }

  private List<Primitive> devices() {
    if (devices == null) {
      devices = DeviceResources.all(cluster);
    }
    return devices;
  }

  private Optional<String> obstacle(FencingLevel level, Node node) {
    List<Primitive> named = new ArrayList<>();
    for (String id : level.devices()) {
      Optional<Primitive> device = device(id);
      if (device.isEmpty()) {
        return Optional.of(
            "remove '" + id + "' from level '" + level.index() + "': it is not a fence device");
      }
      named.add(device.get());
    }
    return obstacle(named, node);
  }

  /**
   * Returns the configuration change needed for these devices to fence a node together, or empty if
   * no change is needed.
   */
  private Optional<String> obstacle(List<Primitive> together, Node node) {
    for (Primitive device : together) {
      Optional<String> own = obstacle(device, node);
      if (own.isPresent()) {
        return own;
      }
    }
    List<String> ids = together.stream().map(DeviceResources::id).toList();
    if (together.stream()
        .allMatch(device -> AUXILIARY_AGENTS.contains(device.config.agent().type()))) {
      return Optional.of(
          "add a power or storage fence device: " + ids + " cannot fence a node by itself");
    }
    List<Node> others = cluster.nodes.stream().filter(n -> !n.remote && n != node).toList();
    if (others.isEmpty() || others.stream().anyMatch(other -> mayUseAll(other, together))) {
      return Optional.empty();
    }
    return Optional.of(
        "change the location constraints of "
            + ids
            + ": a member other than the target must be allowed to use "
            + (ids.size() == 1 ? "it" : "all of them"));
  }

  private Optional<String> obstacle(Primitive device, Node node) {
    String id = DeviceResources.id(device);
    if (!mayReach(device, node)) {
      return Optional.of("add the node to pcmk_host_list or pcmk_host_map of device '" + id + "'");
    }
    if (!DeviceResources.isEnabled(device)) {
      return Optional.of("set target-role of device '" + id + "' to Started");
    }
    Optional<String> unusable =
        findNonFencingAction(device).or(() -> findInsufficientTimeout(device));
    if (unusable.isPresent()) {
      return unusable;
    }
    try {
      HostMap.parse(ConfiguredParameter.of(cluster, device, "pcmk_host_map"));
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.of("fix device '" + id + "': " + e.getMessage());
    }
  }

  /**
   * Returns a remedy if a {@code pcmk_*_action} parameter replaces fencing with a harmless action.
   * {@code pcmk_off_action} is always checked, because a reboot can be carried out as {@code off}:
   * within a fencing level, or when the agent cannot reboot.
   */
  private Optional<String> findNonFencingAction(Primitive device) {
    for (String requested : List.of(cluster.options().fencingAction, "off")) {
      String setting = "pcmk_" + requested + "_action";
      String action = ConfiguredParameter.of(cluster, device, setting);
      if (NON_FENCING_ACTIONS.contains(action)) {
        return Optional.of(
            "remove %s=%s from device '%s': it prevents the device from powering the node off"
                .formatted(setting, action, DeviceResources.id(device)));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns a remedy if the device's timeout is too short for its agent. The agent's own {@code
   * delay}, unlike {@code pcmk_delay_base}, counts against the timeout.
   */
  private Optional<String> findInsufficientTimeout(Primitive device) {
    String setting = "pcmk_" + cluster.options().fencingAction + "_timeout";
    long timeoutMs =
        Durations.interval(ConfiguredParameter.of(cluster, device, setting))
            .orElse(Durations.intervalMs(cluster.options().fencingTimeout));
    long neededMs =
        Durations.intervalMs(ConfiguredParameter.of(cluster, device, "delay"))
            + MIN_AGENT_TIMEOUT_MS;
    return timeoutMs >= neededMs
        ? Optional.empty()
        : Optional.of(
            "increase %s of device '%s': its agent needs at least %d ms, but is killed after %d ms"
                .formatted(setting, DeviceResources.id(device), neededMs, timeoutMs));
  }

  private List<String> usersOf(Primitive device) {
    if (bans == null) {
      bans = new PermanentBans(cluster);
    }
    return users.computeIfAbsent(device, each -> DeviceResources.users(cluster, bans, each));
  }

  private boolean mayUseAll(Node member, List<Primitive> together) {
    return together.stream().allMatch(device -> usersOf(device).contains(member.name));
  }

  private boolean mayReach(Primitive device, Node node) {
    String hosts = ConfiguredParameter.of(cluster, device, "pcmk_host_list");
    String map = ConfiguredParameter.of(cluster, device, "pcmk_host_map");
    String check =
        ConfiguredParameter.of(cluster, device, "pcmk_host_check").toLowerCase(Locale.ROOT);
    boolean listed = check.isEmpty() ? !(hosts + map).isBlank() : check.equals("static-list");
    return !listed
        || HostMap.hosts(hosts).stream().anyMatch(node.name::equalsIgnoreCase)
        || HostMap.hosts(map).stream()
            .map(entry -> entry.split("[:=]", 2)[0])
            .anyMatch(node.name::equalsIgnoreCase);
  }
}
