package io.rulemaker.analysis.simulate;

import io.rulemaker.scheduler.config.Parameters;
import io.rulemaker.scheduler.model.Cluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A resource of type {@code ocf:pacemaker:attribute}, which records in a node attribute whether it
 * is active.
 *
 * @param attribute the name of the node attribute
 * @param activeValue its value after a start
 * @param inactiveValue its value after a stop
 */
public record AttributeAgent(String attribute, String activeValue, String inactiveValue) {

  /** Returns the attribute agents of a cluster whose configuration has been read. */
  public static List<AttributeAgent> of(Cluster cluster) {
    return cluster.primitives().stream()
        .filter(each -> isKnown(each.config.agent().type()))
        .map(each -> of(each.historyId(), Parameters.of(cluster, each, null)))
        .toList();
  }

  /**
   * Describes a resource. Returns empty for another agent type.
   *
   * @param instance the name under which the agent runs
   */
  public static Optional<AttributeAgent> of(
      String instance, String type, Map<String, String> parameters) {
    return isKnown(type) ? Optional.of(of(instance, parameters)) : Optional.empty();
  }

  private static AttributeAgent of(String instance, Map<String, String> parameters) {
    String name = parameters.getOrDefault("name", "");
    return new AttributeAgent(
        name.isEmpty() ? "opa-" + instance : name,
        parameters.getOrDefault("active_value", "1"),
        parameters.getOrDefault("inactive_value", "0"));
  }

  /** Returns whether an agent type, which may be null, is that of the attribute agent. */
  public static boolean isKnown(String type) {
    return "attribute".equals(type);
  }
}
