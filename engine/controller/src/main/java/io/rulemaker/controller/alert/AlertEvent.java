package io.rulemaker.controller.alert;

import io.rulemaker.controller.report.Incident;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * An event for alert agents (L-36).
 *
 * @param atMs when this node learned of the event, in ms since the Unix epoch
 * @param variables the agent's environment variables, without the {@code CRM_alert_} prefix
 */
public record AlertEvent(Kind kind, long atMs, Map<String, String> variables) {

  /** The kinds of events that an alert can select. */
  public enum Kind {
    NODE,
    FENCING,
    RESOURCE,
    ATTRIBUTE,
    /** An incident is over; its report is complete. */
    INCIDENT;

    /** Returns the name that is passed to agents. */
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public AlertEvent {
    variables = Map.copyOf(variables);
  }

  /** Creates the event for an incident, with its summary, ID and suggested remedy. */
  public static AlertEvent of(Incident incident) {
    Map<String, String> variables = new HashMap<>();
    variables.put("incident", incident.id());
    variables.put("desc", incident.account());
    variables.put("node", incident.subject());
    if (incident.remedy() != null) {
      variables.put("remedy", incident.remedy());
    }
    return new AlertEvent(Kind.INCIDENT, incident.toMs(), variables);
  }

  /** Returns the attribute name of an attribute event, or null for other kinds. */
  String attribute() {
    return variables.get("attribute_name");
  }
}
