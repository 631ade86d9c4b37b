package io.rulemaker.rules.check;

import static io.rulemaker.rules.safety.SplitBrainRisk.IGNORES_FAILED_STOP;
import static io.rulemaker.rules.safety.SplitBrainRisk.IGNORES_QUORUM;
import static io.rulemaker.rules.safety.SplitBrainRisk.ignores;

import io.rulemaker.rules.check.PolicySummary.Conclusion;
import io.rulemaker.rules.check.PolicySummary.Rule;
import io.rulemaker.rules.safety.SplitBrainRisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds rules whose conclusion contains a constant that risks split brain (see {@link
 * SplitBrainRisk}) but that lack the {@code EndangersData} annotation. Computed values are checked
 * at run time.
 */
public final class SplitBrainCheck {
  private SplitBrainCheck() {}

  /** Returns an error for each risky conclusion of a rule that lacks the annotation. */
  public static List<Diagnostic> problems(PolicySummary policy) {
    List<Diagnostic> problems = new ArrayList<>();
    for (Rule rule : policy.enabledRules()) {
      for (Conclusion conclusion : rule.conclusions()) {
        SplitBrainRisk risk = rule.endangersData() ? null : risk(rule, conclusion);
        if (risk != null) {
          problems.add(new Diagnostic(rule.line(), "rule '" + rule.name() + "' " + risk.problem()));
        }
      }
    }
    return problems;
  }

  private static SplitBrainRisk risk(Rule rule, Conclusion conclusion) {
    Map<String, String> constants = conclusion.constants();
    return switch (conclusion.type()) {
      case "QuorumDemand" -> ignores(constants.get("policy")) ? IGNORES_QUORUM : null;
      case "QuorumPosture" ->
          ignores(constants.get("policy"))
                  && mayMatch(rule, "QuorumSetting.policy", value -> !ignores(value))
              ? IGNORES_QUORUM
              : null;
      case "OnFailDemand" ->
          ignores(constants.get("onFail"))
                  && SplitBrainRisk.releases(constants.getOrDefault("operation", ""))
              ? IGNORES_FAILED_STOP
              : null;
      case "FailureReaction" ->
          ignores(constants.get("reaction"))
                  && mayMatch(rule, "OnFailSetting.task", SplitBrainRisk::releases)
                  && mayMatch(rule, "OnFailSetting.onFail", value -> !ignores(value))
              ? IGNORES_FAILED_STOP
              : null;
      default -> null;
    };
  }

  /** Returns whether a rule can match a fact whose field has a value that satisfies a condition. */
  private static boolean mayMatch(Rule rule, String field, Predicate<String> condition) {
    Set<String> values = rule.selects().get(field);
    return values == null || values.stream().anyMatch(condition);
  }
}
