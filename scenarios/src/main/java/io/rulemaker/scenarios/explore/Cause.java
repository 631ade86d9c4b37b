package io.rulemaker.scenarios.explore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What distinguishes one failure of a search from another. Nodes, values and most earlier steps are
 * ignored, because there are many ways to reach the placement in which one defect shows.
 *
 * @param expected the invariant that is violated
 * @param trigger the kinds of events in the last step, after which the violation was found
 * @param attributes the node attributes that any step changed
 */
record Cause(String expected, Set<String> trigger, Set<String> attributes) {
  private static final Set<String> NODE_OUTAGES = Set.of("node-lost", "cut", "standby");
  private static final String SIMULTANEOUS = "simultaneous outages";

  /** Returns the cause of a violation that was found after the last of the given steps. */
  static Cause of(String expected, List<ObjectNode> steps) {
    Set<String> trigger = Set.of();
    Set<String> attributes = new HashSet<>();
    for (ObjectNode step : steps) {
      trigger = kinds(step);
      attributes.addAll(step.path("attribute").findValuesAsText("name"));
      attributes.addAll(step.path("node-attribute").findValuesAsText("name"));
    }
    return new Cause(expected, trigger, attributes);
  }

  /**
   * Returns whether another failure probably is a duplicate of this one, whose steps must have been
   * shrunk. If this one needs several nodes to fail together, it does not matter how they fail.
   */
  boolean explains(Cause other) {
    Set<String> needed = trigger.contains(SIMULTANEOUS) ? Set.of(SIMULTANEOUS) : trigger;
    return expected.equals(other.expected)
        && other.trigger.containsAll(needed)
        && other.attributes.containsAll(attributes);
  }

  private static Set<String> kinds(ObjectNode step) {
    Set<String> kinds = new HashSet<>();
    for (Map.Entry<String, JsonNode> event : step.properties()) {
      String key = event.getKey();
      JsonNode value = event.getValue();
      kinds.add(
          switch (key) {
            case "clock-step" -> "wait";
            case "node-attribute" -> "attribute";
            case "operation-fails", "operation-hangs" ->
                "failed " + value.path("operation").asText();
            case "service-fails", "connectivity-lost" ->
                key + " " + (value.isObject() ? value.path("resource") : value).asText();
            default -> key;
          });
      if (NODE_OUTAGES.contains(key)
          && (value.isObject() ? value.path("from") : value).size() > 1) {
        kinds.add(SIMULTANEOUS);
      }
    }
    return kinds;
  }
}
