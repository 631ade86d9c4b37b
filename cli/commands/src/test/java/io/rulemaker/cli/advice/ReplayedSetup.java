package io.rulemaker.cli.advice;

import io.rulemaker.analysis.survive.ServiceLocations;
import io.rulemaker.cib.Element;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scenarios.Scenario;
import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.StepAction;
import io.rulemaker.scenarios.invariant.ConvergedState;
import io.rulemaker.scenarios.replay.Replay;
import io.rulemaker.scenarios.replay.ReplayListener;
import io.rulemaker.scenarios.replay.StepSource;
import io.rulemaker.simulator.Timing;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The final state of a simulated cluster after it has started and run the given replay steps. */
final class ReplayedSetup {
  private ConvergedState state;

  /** Derives the actions of a step from the state after the previous step. */
  interface Step {
    List<StepAction> actions(ReplayedSetup state);
  }

  ReplayedSetup(String cluster, List<Step> steps) throws ScenarioException {
    Scenario scenario =
        new Scenario(
            "advice",
            "advice",
            cluster,
            "cluster",
            List.of(),
            List.of(),
            List.of(),
            null,
            null,
            Timing.USUAL,
            List.of(),
            List.of());
    Deque<Step> remaining = new ArrayDeque<>(steps);
    // Let the members arm their watchdogs and register with the witness.
    remaining.addFirst(state -> List.of(new StepAction.Wait(3_000)));
    StepSource source =
        converged -> {
          state = converged;
          return Optional.ofNullable(remaining.poll())
              .map(step -> new Scenario.Step(1, null, step.actions(this), List.of()));
        };
    Replay.run(scenario, PolicySet.builtIn(), source, new ReplayListener() {});
  }

  List<StepAction> stopWitness() {
    state.virtual().witness().stop();
    return List.of(new StepAction.Wait(20_000));
  }

  Element cib() {
    return state.observed().cib.copy().set("execution-date", Long.toString(state.observed().now));
  }

  /** Returns where each service actually runs, regardless of what the cluster reports. */
  Map<String, Set<String>> services() {
    Map<String, Set<String>> services = new TreeMap<>();
    for (Element primitive : state.observed().cib.child("configuration").descendants("primitive")) {
      String id = primitive.id();
      if (!"stonith".equals(primitive.get("class"))) {
        services.put(id, state.actual().nodesOf(id));
        services.put(ServiceLocations.promoted(id), state.actual().promotedNodesOf(id));
      }
    }
    services.values().removeIf(Set::isEmpty);
    return services;
  }
}
