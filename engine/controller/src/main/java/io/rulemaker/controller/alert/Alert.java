package io.rulemaker.controller.alert;

import io.rulemaker.controller.port.AlertEvent;
import io.rulemaker.controller.port.AlertEvent.Kind;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An alert agent for one recipient (L-36): a user-supplied program that is run for selected events.
 *
 * @param id the ID of the {@code alert} element, followed by a slash and the recipient ID if there
 *     is a recipient
 * @param recipient the value of {@code CRM_alert_recipient}; null for none
 * @param timeoutMs the time after which the program is killed, in ms
 * @param timestampFormat the format of {@code CRM_alert_timestamp}; see {@link Timestamps}
 * @param kinds the kinds of events for which it runs
 * @param attributes the attribute names that select {@link Kind#ATTRIBUTE} events; empty for all
 * @param environment additional environment variables, as configured
 */
public record Alert(
    String id,
    String path,
    @Nullable String recipient,
    long timeoutMs,
    String timestampFormat,
    Set<Kind> kinds,
    Set<String> attributes,
    Map<String, String> environment) {

  public Alert {
    kinds = Set.copyOf(kinds);
    attributes = Set.copyOf(attributes);
    environment = Map.copyOf(environment);
  }

  /** Returns whether the agent runs for an event. */
  public boolean wants(AlertEvent event) {
    return kinds.contains(event.kind())
        && (event.kind() != Kind.ATTRIBUTE
            || attributes.isEmpty()
            || attributes.contains(event.attribute()));
  }
}
