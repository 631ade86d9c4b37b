package io.rulemaker.admin.status;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.config.ExecutorNodes;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Reads the states of integrations, which the leader stores in private node attributes. Each state
 * is a {@link Progress}, followed by a space and the problem if there is one.
 */
public final class IntegrationStates {
  /** The prefix of the attribute names; the rest is the ID of the integration. */
  public static final String ATTRIBUTE_PREFIX = "integration-";

  private IntegrationStates() {}

  /**
   * Returns the state of each integration by ID. If several leaders have recorded a state, the
   * newest one is used. The attributes of executors are ignored.
   */
  public static Map<String, String> of(Element cib) {
    Map<String, String> states = new LinkedHashMap<>();
    cib.getOrCreateChild("status").children("node_state").stream()
        .filter(node -> !ExecutorNodes.isExecutor(node))
        .flatMap(member -> member.descendants("private_attributes").stream())
        .flatMap(attributes -> attributes.children("nvpair").stream())
        .filter(pair -> pair.get("name", "").startsWith(ATTRIBUTE_PREFIX))
        .forEach(
            pair ->
                states.merge(
                    pair.get("name").substring(ATTRIBUTE_PREFIX.length()),
                    pair.get("value", ""),
                    IntegrationStates::newer));
    return states;
  }

  private static String newer(String left, String right) {
    Progress first = Progress.parse(left.split(" ", 2)[0]);
    Progress second = Progress.parse(right.split(" ", 2)[0]);
    return first.and(second).equals(first) ? left : right;
  }

  /** Returns the current problem of each failing integration, by ID. */
  public static Map<String, String> problems(Element cib) {
    Map<String, String> problems = of(cib);
    problems.values().removeIf(state -> !state.contains(" "));
    problems.replaceAll((id, state) -> state.split(" ", 2)[1]);
    return problems;
  }
}
