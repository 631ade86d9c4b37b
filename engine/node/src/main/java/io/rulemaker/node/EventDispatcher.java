package io.rulemaker.node;

import io.rulemaker.controller.Recording;
import io.rulemaker.controller.port.AlertEvent;
import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.Timeline.TimelineEvent;
import io.rulemaker.node.diagnostics.TimelineRecorder;
import io.rulemaker.node.execution.AlertRunner;
import io.rulemaker.node.integration.Integrations;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
      alerts.dispatch(alertEvent(incident));
    }
  }

  private static AlertEvent alertEvent(Incident incident) {
    Map<String, String> variables = new HashMap<>();
    variables.put("incident", incident.id());
    variables.put("desc", incident.account());
    variables.put("node", incident.subject());
    if (incident.remedy() != null) {
      variables.put("remedy", incident.remedy());
    }
    return new AlertEvent(AlertEvent.Kind.INCIDENT, incident.toMs(), variables);
  }
}
