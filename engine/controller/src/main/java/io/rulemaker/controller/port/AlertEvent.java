package io.rulemaker.controller.port;

import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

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
    /** An incident has ended and its report is complete. */
    INCIDENT;

    /** Returns the name that is passed to agents. */
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public AlertEvent {
    variables = Map.copyOf(variables);
  }

  /** Returns the attribute name of an attribute event, or null for other kinds. */
  public @Nullable String attribute() {
    return variables.get("attribute_name");
  }
}
