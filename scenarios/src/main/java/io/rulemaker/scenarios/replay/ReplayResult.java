package io.rulemaker.scenarios.replay;

import io.rulemaker.scheduler.policy.DisabledPolicy;
import java.util.List;

/**
 * The result of a replay.
 *
 * @param file the scenario's path
 * @param actions the number of actions, excluding monitors
 * @param checks the number of expectations checked
 * @param failures unmet expectations and invariant violations
 * @param disabledPolicies the policy files that failed; they do not fail the scenario
 * @param conflicts the conflicting conclusions of policies, one line each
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
    List<String> conflicts,
    long virtualMs) {

  /** An unmet expectation, with its line in the scenario file and the number of its step. */
  public record Failure(int line, int step, String expected, String actual) {}

  public ReplayResult {
    failures = List.copyOf(failures);
  }

  public boolean passed() {
    return failures.isEmpty();
  }
}
