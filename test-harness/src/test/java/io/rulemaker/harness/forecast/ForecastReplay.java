package io.rulemaker.harness.forecast;

import io.rulemaker.analysis.survive.FailureReport;
import io.rulemaker.analysis.survive.ServiceLocations;
import io.rulemaker.cib.CibException;
import io.rulemaker.controller.report.FailureForecast;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scenarios.Scenario;
import io.rulemaker.scenarios.Scenario.Step;
import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.StepAction;
import io.rulemaker.scenarios.invariant.ConvergedState;
import io.rulemaker.scenarios.replay.CompletedAction;
import io.rulemaker.scenarios.replay.Replay;
import io.rulemaker.scenarios.replay.ReplayListener;
import io.rulemaker.scenarios.replay.ReplaySnapshot;
import io.rulemaker.scenarios.replay.StepSource;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.simulator.ActualState;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.Timing;
import io.rulemaker.simulator.VirtualCluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Compares each forecast of {@code survive} with a replay of its failure. */
final class ForecastReplay {
  private static final PolicySet POLICIES = PolicySet.builtIn();

  /** A forecast, and the services that had stopped at the end of the replay. */
  record Comparison(FailureForecast forecast, Set<String> stopped) {
    /** A fence race is a risk: whether both members are powered off depends on the timing. */
    boolean agrees() {
      return stopped.equals(Set.copyOf(forecast.stopped()))
          || (forecast.failure().endsWith(" fence each other") && stopped.isEmpty());
    }

    @Override
    public String toString() {
      return "%s: forecast %s, replay %s"
          .formatted(forecast.failure(), forecast.stopped(), stopped);
    }
  }

  private ForecastReplay() {}

  /**
   * Starts a cluster, degrades it, and replays each single failure from there.
   *
   * @param cluster a CIB or a crmsh configuration
   */
  static List<Comparison> compare(String cluster, List<StepAction> degradation)
      throws ScenarioException, CibException {
    Scenario degraded = scenario(cluster, degradation);
    ClusterSnapshot state =
        ReplaySnapshot.afterStep(degraded, POLICIES, degradation.size()).orElseThrow().cluster();
    Map<String, Set<String>> places = ServiceLocations.of(new Scheduler(POLICIES).observe(state));
    List<Comparison> comparisons = new ArrayList<>();
    for (FailureForecast forecast :
        new FailureReport(state.cib(), state.now(), POLICIES, RuntimeFacts.UNKNOWN).singles()) {
      List<Step> steps = new ArrayList<>(degraded.steps());
      FailureActions actions = new FailureActions(state.cib(), places);
      steps.add(new Step(1, null, actions.of(forecast.failure()), List.of()));
      comparisons.add(new Comparison(forecast, stoppedAfter(degraded, steps, places.keySet())));
    }
    return comparisons;
  }

  private static Scenario scenario(String cluster, List<StepAction> actions) {
    List<Step> steps =
        actions.stream().map(action -> new Step(1, null, List.of(action), List.of())).toList();
    return new Scenario(
        "forecast",
        "forecast",
        cluster,
        "cluster",
        List.of(),
        List.of(),
        List.of(),
        null,
        null,
        Timing.USUAL,
        List.of(),
        steps);
  }

  private static Set<String> stoppedAfter(Scenario scenario, List<Step> steps, Set<String> services)
      throws ScenarioException {
    Observer observer = new Observer(StepSource.of(steps));
    Replay.run(scenario.with(List.of(), steps), POLICIES, observer, observer);
    Set<String> stopped = new TreeSet<>(services);
    stopped.removeIf(observer::runs);
    return stopped;
  }

  /** Finds the services that run at the end of a replay. */
  private static final class Observer implements StepSource, ReplayListener {
    /** If the cluster never converges, an instance that was stopped this recently is flapping. */
    private static final long FLAPPING_MS = 60_000;

    private final StepSource steps;
    private final Map<String, Long> lastStopMs = new HashMap<>();
    private VirtualCluster cluster;
    private boolean converged;
    private long lastActionMs;

    Observer(StepSource steps) {
      this.steps = steps;
    }

    @Override
    public Optional<Step> next(ConvergedState state) {
      cluster = state.virtual();
      Optional<Step> next = steps.next(state);
      converged = next.isEmpty();
      return next;
    }

    @Override
    public void acted(long timeMs, CompletedAction action) {
      lastActionMs = timeMs;
      if (action.task().equals("stop")) {
        lastStopMs.put(action.resource() + "@" + action.node(), timeMs);
      }
    }

    /** Asks the simulated hosts, because the status of the cluster can be outdated. */
    boolean runs(String service) {
      String resource = service.split(" ")[0];
      for (SimulatedMachine host : cluster.machines()) {
        ActualState.Service found = cluster.actualState().service(host.name(), resource);
        Long stopMs = lastStopMs.get(resource + "@" + host.name());
        boolean flaps = !converged && stopMs != null && lastActionMs - stopMs < FLAPPING_MS;
        if (found != null
            && found.healthy()
            && !flaps
            && (found.promoted() || service.equals(resource))) {
          return true;
        }
      }
      return false;
    }
  }
}
