package io.rulemaker.scenarios.replay;

import io.rulemaker.controller.TransitionPlan;
import io.rulemaker.scheduler.model.Problem;
import io.rulemaker.scheduler.policy.DisabledPolicy;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of a replay.
 *
 * @param file the scenario's path
 * @param actions the number of actions, excluding monitors
 * @param checks the number of checks of expectations and invariants
 * @param failures unmet expectations and invariant violations
 * @param disabledPolicies the policy files that failed, whether or not that was expected
 * @param policyProblems the conclusions of policies that conflict or are invalid, one line each
 * @param fileWarnings the likely mistakes in the policies and the configuration
 * @param configurationErrors what the scheduler rejected or replaced with a default, one line each
 * @param virtualMs the elapsed virtual time, in ms
 */
public record ReplayResult(
    String file,
    String title,
    int steps,
    int decisions,
    int actions,
    int checks,
    List<Failure> failures,
    List<DisabledPolicy> disabledPolicies,
    List<String> policyProblems,
    List<String> fileWarnings,
    List<String> configurationErrors,
    long virtualMs) {

  /** An unmet expectation, with its line in the scenario file and the number of its step. */
  public record Failure(int line, int step, String expected, String actual) {}

  public ReplayResult {
    failures = List.copyOf(failures);
  }

  public boolean passed() {
    return failures.isEmpty();
  }

  /** Returns the disabled policies and the problems of conclusions, one line each. */
  public List<String> warnings() {
    return Stream.concat(
            disabledPolicies.stream().map(DisabledPolicy::summary), policyProblems.stream())
        .toList();
  }

  static List<String> policyProblemsOf(TransitionPlan decision) {
    return Stream.concat(
            decision.policies().conflicts().stream().map(each -> "Policy conflict: " + each),
            decision.problems().stream()
                .filter(
                    each -> each.isCausedByPolicy() && each.severity() == Problem.Severity.ERROR)
                .map(each -> "Policy error: " + each.message()))
        .toList();
  }
}
