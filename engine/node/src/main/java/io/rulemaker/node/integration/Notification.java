package io.rulemaker.node.integration;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.controller.Recording.Decided;
import io.rulemaker.controller.report.Cause;
import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.controller.report.Timeline.TimelineEvent;
import io.rulemaker.transport.integration.OutgoingEvent;
import io.rulemaker.transport.integration.OutgoingEvent.Severity;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An event in the form sent to external systems.
 *
 * @param position its position in the event sequence; null for an incident
 * @param incident a key that orders the reports of incidents; empty for other events
 * @param kind one of {@link Integration#KINDS}
 * @param subject a one-line summary
 * @param json the payload, without the causes
 * @param decided the decision that it reports, without the graph; null if it is not a decision, or
 *     was read from a file
 */
record Notification(
    @Nullable EventPosition position,
    String incident,
    String kind,
    Severity severity,
    String subject,
    ObjectNode json,
    @JsonIgnore @Nullable Decided decided) {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  Notification {
    Stream.of(incident, kind, severity, subject, json).forEach(Objects::requireNonNull);
  }

  /** Creates a notification for a cluster event or decision. */
  static Notification of(
      String cluster, EventPosition position, TimelineEvent event, @Nullable Decided decided) {
    String id = position.term() + "-" + position.step() + "-" + position.index();
    String kind = event.kind().name().toLowerCase(Locale.ROOT);
    ObjectNode json = json(cluster, id, kind, event.atMs(), event.text());
    if (!event.subject().isEmpty()) {
      json.put("subject", event.subject());
    }
    // The details of a failure are agent output, which must not leave the cluster.
    if (!event.details().isEmpty() && event.kind() != Timeline.Kind.FAILURE) {
      json.set("details", MAPPER.valueToTree(event.details()));
    }
    return new Notification(
        position, "", kind, severity(event.kind()), subject(cluster, event.text()), json, decided);
  }

  private static Severity severity(Timeline.Kind kind) {
    return switch (kind) {
      case FAILURE -> Severity.ERROR;
      case DECISION -> Severity.INFORMATIONAL;
      default -> Severity.NOTICE;
    };
  }

  /**
   * Creates a notification for an incident, which may be reported twice: while it is ongoing and
   * after it ends.
   */
  static Notification of(String cluster, Incident incident) {
    String id = incident.id() + (incident.ongoing() ? "-ongoing" : "");
    ObjectNode json = json(cluster, id, "incident", incident.toMs(), incident.account());
    json.put("subject", incident.subject());
    json.set("incident", MAPPER.valueToTree(incident));
    return new Notification(
        null,
        incident.ongoing() ? incident.id() : incident.id() + ".",
        "incident",
        incident.ongoing() ? Severity.CRITICAL : Severity.WARNING,
        subject(cluster, "incident: " + incident.summary()),
        json,
        null);
  }

  /** Returns the ID that the receiver sees. */
  String id() {
    return json.path("id").asText();
  }

  /** Returns whether another notification reports the same. */
  boolean isSameAs(Notification other) {
    return Objects.equals(position, other.position) && incident.equals(other.incident);
  }

  OutgoingEvent outgoing(Function<Decided, List<Cause>> causes) {
    return new OutgoingEvent(subject, severity, json(causes));
  }

  /** Returns the full payload, including a decision's causes, which are slow to compute. */
  String json(Function<Decided, List<Cause>> causes) {
    List<Cause> explanation = decided == null ? List.of() : causes.apply(decided);
    return explanation.isEmpty()
        ? json.toString()
        : json.deepCopy().<ObjectNode>set("causes", MAPPER.valueToTree(explanation)).toString();
  }

  private static ObjectNode json(String cluster, String id, String kind, long atMs, String text) {
    return MAPPER
        .createObjectNode()
        .put("format", Integration.EVENT_FORMAT)
        .put("id", cluster + "/" + id)
        .put("cluster", cluster)
        .put("kind", kind)
        .put("at", Instant.ofEpochMilli(atMs).toString())
        .put("text", text);
  }

  private static String subject(String cluster, String text) {
    return "[" + cluster + "] " + text;
  }
}
