package io.rulemaker.node.integration;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.admin.status.Progress;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.controller.Recording.Decided;
import io.rulemaker.controller.report.Cause;
import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.controller.report.Timeline.TimelineEvent;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * An event in the form sent to external systems.
 *
 * @param position its position in the event sequence
 * @param kind one of {@link Integration#KINDS}
 * @param subject a one-line summary
 * @param json the payload, without the causes
 * @param decided the decision that it reports, without the graph; null if it is not a decision
 */
record Notification(
    Progress position, String kind, String subject, ObjectNode json, Decided decided) {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  /** Creates a notification for a cluster event or decision. */
  static Notification of(String cluster, Progress position, TimelineEvent event, Decided decided) {
    String id = position.term() + "-" + position.line() + "-" + position.index();
    String kind = event.kind().name().toLowerCase(Locale.ROOT);
    ObjectNode json = json(cluster, id, kind, event.atMs(), event.text());
    if (!event.subject().isEmpty()) {
      json.put("subject", event.subject());
    }
    // The details of a failure are agent output, which must not leave the cluster.
    if (!event.details().isEmpty() && event.kind() != Timeline.Kind.FAILURE) {
      json.set("details", MAPPER.valueToTree(event.details()));
    }
    return new Notification(position, kind, subject(cluster, event.text()), json, decided);
  }

  /**
   * Creates a notification for an incident, which may be reported twice: while it is ongoing and
   * after it ends.
   */
  static Notification of(String cluster, Incident incident) {
    ObjectNode json = json(cluster, incident.id(), "incident", incident.toMs(), incident.account());
    json.put("subject", incident.subject());
    json.set("incident", MAPPER.valueToTree(incident));
    return new Notification(
        new Progress(0, 0, 0, incident.ongoing() ? incident.id() : incident.id() + "."),
        "incident",
        subject(cluster, "incident: " + incident.summary()),
        json,
        null);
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
