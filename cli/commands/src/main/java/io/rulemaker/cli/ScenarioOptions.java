package io.rulemaker.cli;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import io.rulemaker.rules.PolicySet;
import io.rulemaker.scenarios.Scenario;
import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.replay.ReplaySnapshot;
import io.rulemaker.scenarios.replay.ScenarioInput;
import io.rulemaker.scheduler.policy.PolicyRecord;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Options that select a moment of a scenario as the input of a command. */
final class ScenarioOptions {
  @Option(
      names = "--scenario",
      paramLabel = "FILE",
      description = "Replay this scenario (.yaml), and use its cluster, policies and time.")
  private Path file;

  @Option(
      names = "--step",
      paramLabel = "N",
      description =
          "With --scenario, use the state after this step; 0 is the start of the cluster (default:"
              + " the last step).")
  private Integer step;

  @Option(
      names = "--decision",
      paramLabel = "N",
      description =
          "With --scenario, use the input of this decision, as numbered by 'rulemaker replay'.")
  private Integer decision;

  /** Replays the scenario up to the selected moment. Returns empty if no scenario is specified. */
  Optional<ReplaySnapshot> replay(ClusterInput input) throws ScenarioException {
    if (file == null) {
      if (step != null || decision != null) {
        throw INVALID_ARGUMENT.exception("--step and --decision require --scenario.");
      }
      return Optional.empty();
    }
    if (input.isSpecified()) {
      throw INVALID_ARGUMENT.exception("Specify only one of --scenario, --xml-file and --live.");
    }
    if (step != null && decision != null) {
      throw INVALID_ARGUMENT.exception("Specify either --step or --decision, not both.");
    }
    Scenario scenario = ScenarioInput.read(file, unused -> {});
    PolicySet policies = input.policies(ScenarioInput.sources(scenario));
    int number =
        decision != null ? decision : Objects.requireNonNullElse(step, scenario.steps().size());
    Optional<ReplaySnapshot> found =
        decision != null
            ? ReplaySnapshot.beforeDecision(scenario, policies, number)
            : ReplaySnapshot.afterStep(scenario, policies, number);
    if (found.isEmpty()) {
      throw INVALID_ARGUMENT.exception(
          "The scenario does not complete %s %s; see 'rulemaker replay %s'.",
          decision != null ? "decision" : "step", number, file);
    }
    found.get().configurationErrors().forEach(input.output.console::warning);
    PolicyRecord.of(found.get().cluster().cib())
        .disabled()
        .forEach(policy -> input.output.console.error(policy.summary()));
    return found;
  }
}
