package io.rulemaker.analysis.simulate;

import io.rulemaker.cib.value.Durations;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.scheduler.config.Parameters;
import io.rulemaker.scheduler.model.Cluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A resource whose agent reports the connectivity of its node in a node attribute: {@code ping} or
 * {@code ethmonitor}.
 *
 * @param resource the ID of the primitive, without an instance number
 * @param monitorsLink true if the agent monitors a network interface, false if it pings hosts
 * @param attribute the name of the node attribute
 * @param targets the number of hosts that the agent pings; 1 for an interface
 * @param multiplier the value added for each reachable target
 * @param dampenMs how long the attribute keeps its value after the resource has stopped, in ms
 */
public record ConnectivityAgent(
    String resource,
    boolean monitorsLink,
    String attribute,
    int targets,
    int multiplier,
    long dampenMs) {

  /** The default attribute of the ping agent. */
  public static final String PING_ATTRIBUTE = "pingd";

  /** The text that precedes the interface name in the default attribute of ethmonitor. */
  public static final String LINK_ATTRIBUTE_PREFIX = "ethmonitor-";

  /** Returns the connectivity agents of a cluster whose configuration has been read. */
  public static List<ConnectivityAgent> of(Cluster cluster) {
    return cluster.primitives().stream()
        .filter(primitive -> isKnown(primitive.config.agent().type()))
        .flatMap(
            each ->
                of(each.id, each.config.agent().type(), Parameters.of(cluster, each, null))
                    .stream())
        .distinct()
        .toList();
  }

  /** Describes a resource or clone instance. Returns empty for another agent type. */
  public static Optional<ConnectivityAgent> of(
      String id, String type, Map<String, String> parameters) {
    if (!isKnown(type)) {
      return Optional.empty();
    }
    boolean link = type.equals("ethmonitor");
    String attribute =
        link ? LINK_ATTRIBUTE_PREFIX + parameters.getOrDefault("interface", "") : PING_ATTRIBUTE;
    return Optional.of(
        new ConnectivityAgent(
            InstanceIds.stripInstanceNumber(id),
            link,
            parameters.getOrDefault("name", attribute),
            link ? 1 : parameters.getOrDefault("host_list", "").trim().split("\\s+").length,
            Integers.parse(parameters.get("multiplier"), 1),
            link ? 0 : Durations.intervalMs(parameters.getOrDefault("dampen", "5s"))));
  }

  /** Returns whether an agent type, which may be null, is that of a connectivity agent. */
  public static boolean isKnown(String type) {
    return "ping".equals(type) || "pingd".equals(type) || "ethmonitor".equals(type);
  }

  /** Returns the value of the attribute on a node that reaches the given number of targets. */
  public String value(int reachable) {
    return Integer.toString(reachable * multiplier);
  }
}
