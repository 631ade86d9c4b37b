package io.rulemaker.node;

import io.rulemaker.controller.Recording;
import io.rulemaker.controller.alert.AlertEvent;
import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.Timeline.TimelineEvent;
import io.rulemaker.node.diagnostics.TimelineRecorder;
import io.rulemaker.node.execution.AlertRunner;
import io.rulemaker.node.integration.Integrations;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Forwards events and incidents to integrations and, on the leader, incidents to alert agents. */
record EventDispatcher(Integrations integrations, AlertRunner alerts, BooleanSupplier isLeader)
    implements TimelineRecorder.Listener {

  @Override
  public void onStep(long term, long step, Recording line, List<TimelineEvent> newEvents) {
    integrations.onStep(term, step, line, newEvents);
  }

  @Override
  public void onIncident(Incident incident) {
    integrations.onIncident(incident);
    if (isLeader.getAsBoolean()) {
      alerts.dispatch(AlertEvent.of(incident));
    }
  }
}
