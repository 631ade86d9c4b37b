package io.rulemaker.fencing;

import io.rulemaker.cib.value.Durations;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.scheduler.config.PowerOffDetection;
import io.rulemaker.scheduler.fence.HostMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * A configured fence device: its agent, its parameters, and the settings that control how it is
 * used (L-29, L-30). Immutable.
 */
public final class FenceDevice {
  /** The two names of the parameter that identifies a target by default. */
  static final List<String> PLUG_PARAMETERS = List.of("plug", "port");

  private static final int DEFAULT_ATTEMPTS = 2;

  /** The values of the parameter {@code action} that must not replace {@code off}. */
  private static final Pattern IGNORED_ACTIONS =
      Pattern.compile(
          "(?i)|reboot|on|enable|diag|status|monitor|list.*|meta-?data|manpage|validate-all");

  private final String id;
  private final String agent;
  private final Map<String, String> settings;
  private final Map<String, String> parameters;
  private final HostMap map;
  private final List<String> hosts;
  private final Map<String, String> nodeIds;

  /** The delays of {@code pcmk_delay_base} by node; null if all nodes have the same delay. */
  private final HostMap delays;

  /** How the cluster determines whether a device can fence a node ({@code pcmk_host_check}). */
  public enum HostCheck {
    /** The targets are listed in the configuration. */
    STATIC_LIST,
    /** The agent's {@code list} action reports the targets. */
    DYNAMIC_LIST,
    /** The agent's {@code status} action is run for the node. */
    STATUS,
    /** The device can fence every node. */
    NONE
  }

  /**
   * Creates a device from its parameters.
   *
   * @param agent the agent name, such as {@code fence_ipmilan}
   * @param configured all parameters, both the agent's own and those that begin with {@code pcmk_}
   * @throws IllegalArgumentException with a user-facing message if the host map or the list of
   *     delays is malformed
   */
  public FenceDevice(String id, String agent, Map<String, String> configured) {
    this(id, agent, configured, Map.of());
  }

  /** Creates a device that can pass the ID of a target to its agent, given the IDs by node name. */
  FenceDevice(
      String id, String agent, Map<String, String> configured, Map<String, String> nodeIds) {
    this.nodeIds = nodeIds;
    this.id = id;
    this.agent = agent;
    this.settings = new TreeMap<>();
    this.parameters = new TreeMap<>();
    configured.forEach(
        (name, value) -> {
          boolean isSetting = name.matches("pcmk_.*|provides|crm_feature_set|stonith-timeout");
          (isSetting ? settings : parameters).put(name, value);
        });
    // The parameter "action" is the deprecated form of these two settings.
    String action = parameters.getOrDefault("action", "");
    if (!IGNORED_ACTIONS.matcher(action).matches()) {
      settings.putIfAbsent("pcmk_reboot_action", action);
      settings.putIfAbsent("pcmk_off_action", action);
    }
    // This value is a placeholder for the target, which is added to each call.
    aliases(settings.getOrDefault("pcmk_host_argument", "port"))
        .forEach(name -> parameters.remove(name, "dynamic"));
    this.map = HostMap.parse(settings.getOrDefault("pcmk_host_map", ""));
    String list = settings.getOrDefault("pcmk_host_list", "");
    this.hosts = list.isBlank() ? List.of() : HostMap.hosts(list);
    this.delays = parseDelays(settings.getOrDefault("pcmk_delay_base", ""));
  }

  private static HostMap parseDelays(String text) {
    try {
      return text.contains(":") ? HostMap.parse(text) : null;
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "Invalid pcmk_delay_base '" + text + "': expected DELAY or NODE:DELAY;NODE2:DELAY2", e);
    }
  }

  /** Returns all names under which agents accept a parameter. */
  static List<String> aliases(String parameter) {
    return PLUG_PARAMETERS.contains(parameter) ? PLUG_PARAMETERS : List.of(parameter);
  }

  public String id() {
    return id;
  }

  public String agent() {
    return agent;
  }

  /** Returns whether the configuration requires this device to unfence a node that joins. */
  boolean providesUnfencing() {
    return "unfencing".equalsIgnoreCase(settings.get("provides"));
  }

  /** Returns whether another device has the same agent and parameters. */
  boolean hasSameConfiguration(FenceDevice other) {
    return agent.equals(other.agent)
        && parameters.equals(other.parameters)
        && settings.equals(other.settings);
  }

  /** Returns the parameters for the agent. */
  Map<String, String> parameters() {
    return parameters;
  }

  /** Returns whether the agent only tests a condition for the other devices of a fencing level. */
  boolean isHeuristic() {
    return agent.startsWith("fence_heuristics_");
  }

  Optional<String> nodeId(String node) {
    return Optional.ofNullable(nodeIds.get(node));
  }

  /** Returns whether this device is asked whether a silent node is off. */
  boolean detectsPowerOff() {
    return PowerOffDetection.isEnabled(
        agent, Optional.ofNullable(settings.get(PowerOffDetection.PARAMETER)));
  }

  /** Returns whether the configuration alone rules out a node as a target. */
  public boolean excludes(String node) {
    return hostCheck(false, false) == HostCheck.STATIC_LIST && !lists(node);
  }

  /** Returns the host check to use, given whether the agent supports "list" and "status". */
  public HostCheck hostCheck(boolean hasList, boolean hasStatus) {
    return switch (settings.getOrDefault("pcmk_host_check", "").toLowerCase(Locale.ROOT)) {
      case "static-list" -> HostCheck.STATIC_LIST;
      case "dynamic-list" -> HostCheck.DYNAMIC_LIST;
      case "status" -> HostCheck.STATUS;
      case "none" -> HostCheck.NONE;
      default -> {
        if (!hosts.isEmpty() || !map.ports().isEmpty()) {
          yield HostCheck.STATIC_LIST;
        }
        yield hasList ? HostCheck.DYNAMIC_LIST : hasStatus ? HostCheck.STATUS : HostCheck.NONE;
      }
    };
  }

  /** Returns whether the configuration names a node as a target. */
  public boolean lists(String node) {
    return hosts.stream().anyMatch(node::equalsIgnoreCase) || lookUp(map, node).isPresent();
  }

  private static Optional<List<String>> lookUp(HostMap map, String node) {
    return map.ports().keySet().stream()
        .filter(node::equalsIgnoreCase)
        .findFirst()
        .map(map.ports()::get);
  }

  /**
   * Returns the ports that the host map assigns to a node, joined by commas, or the node name if it
   * is not mapped.
   */
  public String portOf(String node) {
    return lookUp(map, node).map(ports -> String.join(",", ports)).orElse(node);
  }

  /**
   * Returns the name of the agent parameter that identifies the target ({@code
   * pcmk_host_argument}), or null if it is not configured. The value {@code none} means that no
   * such parameter is passed.
   */
  String hostArgument() {
    return settings.get("pcmk_host_argument");
  }

  /**
   * Returns the agent action to run for a fencing action, which {@code pcmk_ACTION_action} may
   * override.
   */
  public String actionName(String action) {
    return settings.getOrDefault("pcmk_" + action + "_action", action);
  }

  /** Returns the timeout for all attempts of an action, in ms; {@code absentMs} if none is set. */
  public long timeoutMs(String action, long absentMs) {
    String text = settings.get("pcmk_" + action + "_timeout");
    return Durations.interval(text).orElse(absentMs);
  }

  /** Returns the maximum number of attempts for an action, all within a single timeout. */
  public int tries(String action) {
    return Math.max(
        1, Integers.exact(settings.get("pcmk_" + action + "_retries"), DEFAULT_ATTEMPTS));
  }

  /** Returns the maximum number of concurrent actions; -1 for no limit. */
  public int actionLimit() {
    return Integers.exact(settings.get("pcmk_action_limit"), 1);
  }

  /**
   * Returns the delay before the device acts, in ms.
   *
   * @param requestedMs the delay of the request in ms; a negative value disables the device's own
   *     delays
   * @param fraction a random number in [0, 1)
   */
  public long delayMs(String target, long requestedMs, double fraction) {
    if (requestedMs < 0) {
      return 0;
    }
    long base = baseDelayMs(target);
    long max = Durations.interval(settings.getOrDefault("pcmk_delay_max", "0")).orElse(0);
    long random = max > base ? (long) (fraction * (max - base)) : 0;
    return requestedMs + base + random;
  }

  /** Returns the shortest and the longest delay before this device fences a node, in ms. */
  LongStream delayBoundsMs(String target) {
    long agentMs = Durations.interval(parameters.get("delay")).orElse(0);
    return LongStream.of(agentMs + delayMs(target, 0, 0), agentMs + delayMs(target, 0, 1));
  }

  /** Parses {@code pcmk_delay_base}: one value ({@code 5s}), or one per node ({@code n1:5s}). */
  private long baseDelayMs(String target) {
    String text = settings.getOrDefault("pcmk_delay_base", "0");
    if (delays != null) {
      text = lookUp(delays, target).map(values -> values.get(0)).orElse("0");
    }
    return Durations.interval(text).orElse(0);
  }

  @Override
  public String toString() {
    return id + " (" + agent + ")";
  }
}
