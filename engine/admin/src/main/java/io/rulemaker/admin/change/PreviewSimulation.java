package io.rulemaker.admin.change;

import io.rulemaker.admin.analysis.Analysis;
import io.rulemaker.admin.analysis.ResilienceAnalysis;
import io.rulemaker.admin.analysis.Survival;
import io.rulemaker.admin.analysis.SurvivalWarnings;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.common.ConfigurationText;
import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.analysis.survive.ChangeSimulation;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.report.SurvivalVerdict;
import io.rulemaker.membership.Reply;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import java.util.List;

/**
 * Simulates the cluster's reaction to the events of a dry run.
 *
 * @param state the cluster state before the first event
 * @param now the time of all decisions, in epoch seconds
 */
record PreviewSimulation(
    Reply.State state, long now, List<Event> events, List<MissingAgent> missingAgents, Depth depth)
    implements Analysis<PreviewSimulation.Result> {

  /** How much to compute. Each level includes the previous ones. */
  enum Depth {
    ACTIONS,
    /** Computes the diff, and the failures that the cluster would no longer survive. */
    WARNINGS,
    /** Also computes whether the cluster survives every single failure. */
    SURVIVABILITY
  }

  /**
   * The outcome of the events.
   *
   * @param warnings the failures that the cluster would no longer survive
   */
  record Result(Element cib, ChangeResult.Prediction prediction, List<String> warnings) {}

  @Override
  public Result run() {
    ChangeSimulation simulation =
        new ChangeSimulation(
            Cibs.upgraded(state.cib()),
            now,
            EffectivePolicies.of(state.policies()),
            Survival.runtimeFacts(state));
    for (Event event : events) {
      Element after =
          event instanceof Event.ConfigurationChanged change
              ? Cibs.with(simulation.cib(), change.configuration())
              : simulation.cib();
      simulation.submit(withBans(event), EffectivePolicies.after(state, after));
    }
    Element result = MissingAgent.withoutBans(simulation.cib(), missingAgents);
    return new Result(
        result,
        new ChangeResult.Prediction(
            depth == Depth.ACTIONS ? List.of() : diff(result),
            simulation.actions(),
            simulation.reasons(),
            simulation.effects(),
            simulation.fenced(),
            depth == Depth.SURVIVABILITY
                ? new ChangeResult.Survivability(verdict(state.cib()), verdict(simulation.cib()))
                : null),
        depth == Depth.ACTIONS ? List.of() : SurvivalWarnings.between(state, simulation.cib()));
  }

  private Event withBans(Event event) {
    return event instanceof Event.ConfigurationChanged change && !missingAgents.isEmpty()
        ? new Event.ConfigurationChanged(
            MissingAgent.withBans(change.configuration(), missingAgents),
            change.what(),
            change.origin(),
            change.adminEpoch())
        : event;
  }

  private List<String> diff(Element changed) {
    return ConfigurationText.diff(
        Cibs.configuration(Cibs.upgraded(state.cib())), Cibs.configuration(changed));
  }

  private SurvivalVerdict verdict(Element cib) {
    if (!state.quorate()) {
      return SurvivalVerdict.NO_QUORUM;
    }
    List<PolicySource> policies =
        EffectivePolicies.after(state, cib).user().map(UserPolicies::sources).orElse(List.of());
    Element dated = cib.copy().set("execution-date", Long.toString(now));
    try {
      return new ResilienceAnalysis(dated, policies, Survival.runtimeFacts(state)).run().verdict();
    } catch (PolicyFailure e) {
      return SurvivalVerdict.unknown("policy " + e.file() + " fails in a simulation");
    }
  }
}
