package io.rulemaker.cli.node;

import io.rulemaker.cli.integration.Integrations;
import io.rulemaker.engine.alert.AlertEvent;
import io.rulemaker.engine.control.Recording;
import io.rulemaker.engine.history.Incident;
import io.rulemaker.engine.history.Timeline.TimelineEvent;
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
  public void happened(long epoch, long step, Recording line, List<TimelineEvent> news) {
    integrations.happened(epoch, step, line, news);
  }

  @Override
  public void ended(Incident incident) {
    integrations.ended(incident);
    if (leads.getAsBoolean()) {
      alerts.tell(AlertEvent.of(incident));
    }
  }
}
