package io.rulemaker.rules.check;

import io.rulemaker.rules.demand.OnFailDemand;
import io.rulemaker.rules.demand.OrderDemand;
import io.rulemaker.rules.demand.QuorumDemand;
import io.rulemaker.rules.event.OperationFailed;
import io.rulemaker.rules.observe.FailureReaction;
import io.rulemaker.rules.observe.QuorumPosture;
import io.rulemaker.rules.observe.Requirement;
import io.rulemaker.rules.order.ActionOrder;
import io.rulemaker.rules.order.OrderedActions;
import io.rulemaker.rules.relate.BlockDependent;
import io.rulemaker.rules.relate.BlockedPrimary;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The allowed values of string arguments in conclusions, by conclusion type and parameter. */
public final class AllowedValues {
  private static final List<String> ACTIONS = List.of("start", "stop", "promote", "demote");

  private static final List<String> ON_FAIL =
      List.of(
          "ignore",
          "block",
          "stop",
          "restart",
          "standby",
          "fence",
          "demote",
          "migrate",
          "restart-container");

  private static final List<String> QUORUM = List.of("stop", "freeze", "ignore", "demote", "fence");

  static final List<String> OPERATIONS =
      List.of(
          "monitor",
          "start",
          "stop",
          "promote",
          "demote",
          "migrate_to",
          "migrate_from",
          "notify",
          "reload",
          "reload-agent");

  /** The allowed values in conclusions of custom rules, matched case-insensitively. */
  public static final Map<String, List<String>> USER_RULE_VALUES =
      Map.of(
          key(OnFailDemand.class, "onFail"), ON_FAIL,
          key(OnFailDemand.class, "operation"), OPERATIONS,
          key(QuorumDemand.class, "policy"), QUORUM,
          key(OrderDemand.class, "firstAction"), ACTIONS,
          key(OrderDemand.class, "thenAction"), ACTIONS,
          key(ActionOrder.class, "firstAction"), ACTIONS,
          key(ActionOrder.class, "thenAction"), ACTIONS,
          key(BlockDependent.class, "action"), List.of("start", "promote"),
          key(OrderDemand.class, "kind"), List.of("Mandatory", "Optional", "Serialize"));

  /**
   * The allowed values in conclusions of built-in rules. Values copied from the configuration are
   * not checked.
   */
  private static final Map<String, List<String>> BUILT_IN_RULE_VALUES =
      Map.ofEntries(
          Map.entry(
              key(FailureReaction.class, "reaction"),
              List.of(
                  "ignore",
                  "block",
                  "stop",
                  "restart",
                  "standby",
                  "fence",
                  "demote",
                  "migrate",
                  "reset-remote",
                  "restart-container")),
          Map.entry(key(QuorumPosture.class, "policy"), QUORUM),
          Map.entry(
              key(Requirement.class, "requires"),
              List.of("nothing", "quorum", "fencing", "unfencing")));

  /** The parameters of conclusions that must be 0 or more. */
  public static final Set<String> NON_NEGATIVE =
      Set.of(
          "FailureLimit.threshold",
          "CapacityDemand.amount",
          "MoveLimit.moves",
          "MoveLimit.periodSeconds");

  private AllowedValues() {}

  /** Returns the values that a string field of a fact can have, or null if it can have any. */
  static List<String> ofField(Class<?> fact, String field) {
    if (fact == BlockedPrimary.class
        || (fact == OrderedActions.class && field.endsWith("Action"))) {
      return OPERATIONS;
    }
    return fact == OperationFailed.class && field.equals("operation") ? OPERATIONS : null;
  }

  /** Returns the lookup key for a parameter of a conclusion type. */
  public static String key(Class<?> conclusion, String parameter) {
    return conclusion.getSimpleName() + "." + parameter;
  }

  /**
   * Returns the allowed values of a parameter, or null if it accepts any string.
   *
   * @param literal whether the argument is a literal rather than a computed value
   */
  public static List<String> of(String key, boolean literal) {
    List<String> ofBuiltIn = literal ? BUILT_IN_RULE_VALUES.get(key) : null;
    return ofBuiltIn != null ? ofBuiltIn : USER_RULE_VALUES.get(key);
  }
}
