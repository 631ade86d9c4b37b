package io.rulemaker.admin.change;

import io.rulemaker.admin.analysis.Analysis;
import io.rulemaker.admin.analysis.Survival;
import io.rulemaker.admin.analysis.SurvivalWarnings;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.analysis.survive.ChangeSimulation;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.membership.Reply;
import java.util.List;

/**
 * Simulates the cluster's reaction to the events of a dry run.
 *
 * @param state the cluster state before the first event
 * @param now the time of all decisions, in epoch seconds
 * @param complete true if no more events will follow; fault tolerance is analyzed only in that case
 */
record PreviewSimulation(Reply.State state, long now, List<Event> events, boolean complete)
    implements Analysis<PreviewSimulation.Result> {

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
      simulation.submit(event, EffectivePolicies.after(state, after));
    }
    return new Result(
        simulation.cib(),
        new ChangeResult.Prediction(
            simulation.actions(), simulation.reasons(), simulation.effects(), simulation.fenced()),
        complete ? SurvivalWarnings.between(state, simulation.cib()) : List.of());
  }
}
