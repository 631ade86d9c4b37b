package io.rulemaker.scheduler.fence;

import io.rulemaker.cib.value.Durations;
import io.rulemaker.scheduler.config.ConfiguredParameter;
import io.rulemaker.scheduler.config.WatchdogOptions;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.place.LocationBans;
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

  /**
   * Agents that fence a node by removing its SCSI reservation key. The node registers that key only
   * during unfencing.
   */
  private static final Set<String> RESERVATION_AGENTS = Set.of("fence_scsi", "fence_mpath");

  /** Agent actions that succeed without powering off a node. */
  private static final Set<String> NON_FENCING_ACTIONS =
      Set.of("on", "status", "monitor", "list", "metadata", "validate-all");

  /** The minimum time that a fence agent needs to start and to reach its device, in ms. */
  private static final long MIN_AGENT_TIMEOUT_MS = 1_000;

  private final Cluster cluster;
  private final Outage outage;
  private List<Primitive> devices;
  private FencingTopology topology;
  private LocationBans bans;
  private final Map<Primitive, List<String>> users = new HashMap<>();

  /** The members and devices that a failure has made unavailable. */
  public interface Outage {
    Outage NONE = new Outage() {};

    /** Returns whether a member is down, and so cannot run a fence agent. */
    default boolean isDown(Node member) {
      return false;
    }

    /** Returns a remedy if the failure keeps a device from fencing a target; otherwise empty. */
    default Optional<String> obstacle(Primitive device, Node target) {
      return Optional.empty();
    }
  }

  /** Creates the coverage of a cluster whose members and devices are all up. */
  public FenceDeviceCoverage(Cluster cluster) {
    this(cluster, Outage.NONE);
  }

  /** Creates the coverage that remains during an outage. */
  public FenceDeviceCoverage(Cluster cluster, Outage outage) {
    this.cluster = cluster;
    this.outage = outage;
  }

  /** Returns whether a device fences with SCSI persistent reservations. */
  public static boolean usesReservations(Primitive device) {
    return usesReservations(device.config.agent().type());
  }

  /** Returns whether an agent fences with SCSI persistent reservations. */
  public static boolean usesReservations(String agent) {
    return RESERVATION_AGENTS.contains(agent);
  }

  /**
   * Returns whether devices or watchdogs exist but the configuration prevents them from fencing a
   * node. A device that discovers its targets dynamically is assumed to reach any node.
   */
  public boolean isUnfenceable(Node node) {
    if (node.isGuest() || resetsItself(node)) {
      return false;
    }
    if (devices().isEmpty()) {
      return cluster.options().haveWatchdog;
    }
    List<FencingLevel> levels = levels(node);
    return levels.isEmpty()
        ? devices().stream().allMatch(device -> obstacle(List.of(device), node).isPresent())
        : levels.stream().allMatch(level -> obstacle(level, node).isPresent());
  }

  /**
   * Returns whether the other members can rely on a node's watchdog. In a running cluster, this
   * depends on the node's promise to self-fence. Without a status, every member is assumed to have
   * a watchdog.
   */
  private boolean resetsItself(Node node) {
    if (node.remote || !reliesOnWatchdogs()) {
      return false;
    }
    if (cluster.nodes.stream().anyMatch(FenceDeviceCoverage::hasPromisedReset)) {
      return hasPromisedReset(node) || (!node.online() && !node.unclean());
    }
    return !lacksThirdVote();
  }

  private boolean reliesOnWatchdogs() {
    return cluster.options().haveWatchdog
        && new WatchdogOptions(cluster.options().texts::get).isEnabled();
  }

  private static boolean hasPromisedReset(Node node) {
    return node.attribute(WatchdogOptions.PROMISE_ATTRIBUTE) != null;
  }

  /** Returns whether the cluster has two members and no witness. */
  public boolean lacksThirdVote() {
    return cluster.nodes.stream().filter(node -> !node.remote).count() == 2
        && !cluster.options().texts.containsKey("witness");
  }

  /**
   * Returns the devices of the first fencing level that can fence a node or, if the node has no
   * levels, the first device that can. Returns an empty list if no device can fence the node.
   */
  public List<Primitive> firstUsableDevices(Node node) {
    Stream<List<Primitive>> usable =
        levels(node).isEmpty()
            ? devices().stream().map(List::of).filter(one -> obstacle(one, node).isEmpty())
            : levels(node).stream()
                .filter(level -> obstacle(level, node).isEmpty())
                .map(level -> level.devices().stream().flatMap(id -> device(id).stream()).toList());
    return usable.findFirst().orElse(List.of());
  }

  private Optional<Primitive> device(String id) {
    return devices().stream().filter(each -> DeviceResources.id(each).equals(id)).findFirst();
  }

  /** Returns the remedy for a node that no device can fence. */
  public String remedy(Node node) {
    if (devices().isEmpty()) {
      return node.remote || !reliesOnWatchdogs()
          ? NO_DEVICE_REMEDY
          : lacksThirdVote()
              ? "add a witness or a fence device: watchdogs cannot fence in a two-node cluster,"
                  + " because both nodes keep quorum"
              : "run 'rulemaker cluster watchdog enable', or add a fence device";
    }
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
      return outageObstacle(together, node, others);
    }
    return Optional.of(
        "change the location constraints of "
            + ids
            + ": a member other than the target must be allowed to use "
            + (ids.size() == 1 ? "it" : "all of them"));
  }

  /** Returns a remedy if correctly configured devices cannot fence a node during the outage. */
  private Optional<String> outageObstacle(List<Primitive> together, Node node, List<Node> others) {
    List<Node> up = others.stream().filter(other -> !outage.isDown(other)).toList();
    // A node fences itself only if it is the last member. If it is down too, no cluster is left.
    boolean hasUser =
        up.isEmpty()
            ? others.isEmpty() || outage.isDown(node) || mayUseAll(node, together)
            : up.stream().anyMatch(other -> mayUseAll(other, together));
    if (!hasUser) {
      return Optional.of(
          "no member that is up may use %s: start one that may, or change the location constraints"
              .formatted(together.stream().map(DeviceResources::id).toList()));
    }
    return together.stream().flatMap(device -> outage.obstacle(device, node).stream()).findFirst();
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
        findNonFencingAction(device)
            .or(() -> findInsufficientTimeout(device))
            .or(() -> findReservationProblem(device));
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

  /** Returns a remedy if the nodes never register their keys, or all register the same key. */
  private Optional<String> findReservationProblem(Primitive device) {
    if (!usesReservations(device)) {
      return Optional.empty();
    }
    String id = DeviceResources.id(device);
    if (!cluster.unfencingInUse()) {
      return Optional.of(
          "add the meta attribute provides=unfencing to device '%s': no node registers its key"
              .formatted(id));
    }
    // If there are several values, rules select the key, usually by node.
    String key = ConfiguredParameter.of(cluster, device, "key");
    boolean shared =
        key.matches("\\S+")
            && cluster.nodes.stream().filter(n -> !n.isGuest() && mayReach(device, n)).count() > 1;
    return shared
        ? Optional.of(
            "remove the parameter 'key' from device '%s': each node needs its own key"
                .formatted(id))
        : Optional.empty();
  }

  private List<String> usersOf(Primitive device) {
    if (bans == null) {
      bans = LocationBans.permanent(cluster);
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
