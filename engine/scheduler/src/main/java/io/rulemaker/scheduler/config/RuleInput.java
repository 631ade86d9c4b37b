package io.rulemaker.scheduler.config;

import io.rulemaker.scheduler.model.AgentName;
import io.rulemaker.scheduler.model.Node;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The data available to a rule (CF-19, CF-21). Unavailable parts are null.
 *
 * @param nodeAttribute looks up a node attribute, returning null if it is unset; null if the rule
 *     is not evaluated for a node
 * @param parameter looks up a resource parameter, for {@code value-source="param"}
 * @param meta looks up a meta-attribute, for {@code value-source="meta"}
 * @param agent the agent of the resource
 * @param operation the name of the operation
 * @param intervalMs the interval of the operation
 * @param matches the submatches of the constraint's {@code rsc-pattern}; index 0 is the whole match
 */
public record RuleInput(
    UnaryOperator<String> nodeAttribute,
    UnaryOperator<String> parameter,
    UnaryOperator<String> meta,
    AgentName agent,
    String operation,
    Long intervalMs,
    List<String> matches) {

  /** Creates an empty input, for rules that can depend only on the time. */
  public static RuleInput none() {
    return new RuleInput(null, null, null, AgentName.NONE, null, null, null);
  }

  /**
   * Creates an input that holds only a node's attributes, or an empty input if the node is null.
   */
  static RuleInput of(Node node) {
    return node == null
        ? none()
        : new RuleInput(node.attributes::get, null, null, AgentName.NONE, null, null, null);
  }
}
