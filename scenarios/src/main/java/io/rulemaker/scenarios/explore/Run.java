package io.rulemaker.scenarios.explore;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.analysis.survive.ServiceLocations;
import io.rulemaker.common.yaml.YamlException;
import io.rulemaker.common.yaml.YamlFile;
import io.rulemaker.common.yaml.YamlWriter;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scenarios.Check;
import io.rulemaker.scenarios.Scenario;
import io.rulemaker.scenarios.Scenario.Step;
import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.ScenarioReader;
import io.rulemaker.scenarios.invariant.ConvergedState;
import io.rulemaker.scenarios.replay.Replay;
import io.rulemaker.scenarios.replay.ReplayListener;
import io.rulemaker.scenarios.replay.ReplayResult;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.simulator.InvariantViolation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** One replay of a search. It ends at the first failure, because later ones are consequences. */
final class Run implements ReplayListener {
  private final Function<ConvergedState, Optional<ObjectNode>> source;
  private final List<ObjectNode> steps = new ArrayList<>();
  private final Set<String> intendedOutages = new TreeSet<>();
  private final Set<String> neverRan = new TreeSet<>();
  private List<String> configurationErrors = List.of();
  private Check failure;
  private Cluster lastState;

  /** Creates a run that takes steps from a source until the source is exhausted. */
  Run(Function<ConvergedState, Optional<ObjectNode>> source) {
    this.source = source;
  }

  /**
   * Runs the steps on the cluster of a scenario.
   *
   * @throws ScenarioException if the scenario is invalid or a step is impossible
   */
  Run on(Scenario scenario, PolicySet policies) throws ScenarioException {
    try {
      Replay.run(scenario, policies, state -> next(scenario, state), this);
    } catch (InvariantViolation e) {
      checked(Check.failed(1, "no internal error", e.getMessage()));
    } catch (PolicyFailure e) {
      checked(Check.failed(1, "no policy fails", e.getMessage()));
    }
    return this;
  }

  private Optional<Step> next(Scenario scenario, ConvergedState state) {
    lastState = state.observed();
    if (steps.isEmpty()) {
      neverRan.addAll(ServiceLocations.wanted(state.observed()));
    }
    neverRan.removeAll(ServiceLocations.of(state.observed()).keySet());
    if (failure != null) {
      return Optional.empty();
    }
    Optional<ObjectNode> next = source.apply(state);
    // Keep the line numbers of the starting point's steps, so that errors can cite them.
    int line =
        steps.size() < scenario.steps().size() ? scenario.steps().get(steps.size()).line() : 1;
    next.ifPresent(steps::add);
    return next.map(step -> parse(step, line));
  }

  private static Step parse(ObjectNode step, int line) {
    try {
      return ScenarioReader.bindStep(new YamlFile("step", YamlWriter.block(step)), line);
    } catch (YamlException e) {
      throw new IllegalStateException("Generated an invalid step: " + step, e);
    }
  }

  @Override
  public boolean showsDetails() {
    return false;
  }

  @Override
  public void checked(Check check) {
    if (!check.met() && failure == null) {
      failure = check;
    }
  }

  @Override
  public void intendedOutage(String service) {
    intendedOutages.add(service);
  }

  @Override
  public void over(ReplayResult result) {
    configurationErrors = result.configurationErrors();
  }

  List<String> configurationErrors() {
    return configurationErrors;
  }

  Optional<Check> failure() {
    return Optional.ofNullable(failure);
  }

  /** Returns the cluster when it last converged; null if it never did. */
  Cluster lastState() {
    return lastState;
  }

  /** Returns the steps that were run, up to the failure if there was one. */
  List<ObjectNode> steps() {
    return steps;
  }

  /** Returns the services that policies kept down, apparently on purpose. */
  Set<String> intendedOutages() {
    return intendedOutages;
  }

  /** Returns the enabled services that did not run after any step. */
  Set<String> neverRan() {
    return neverRan;
  }
}
