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

/**
 * Forwards events and incidents to integrations. On the leader, incidents also go to alert agents.
 *
 * @param leads whether this member is the leader
 */
record EventDispatcher(Integrations integrations, AlertRunner alerts, BooleanSupplier leads)
    implements TimelineRecorder.Listener {

  @Override
  public void happened(long epoch, long step, Recording line, List<TimelineEvent> newEvents) {
    integrations.happened(epoch, step, line, newEvents);
  }

  @Override
  public void ended(Incident incident) {
    integrations.ended(incident);
    if (leads.getAsBoolean()) {
      alerts.dispatch(AlertEvent.of(incident));
    }
  }
}
