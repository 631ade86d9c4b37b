package io.rulemaker.node.integration;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.admin.status.Progress;
import io.rulemaker.controller.Recording.Decided;
import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.Timeline.TimelineEvent;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/**
 * An event in the form sent to external systems.
 *
 * @param place its position in the event sequence
 * @param kind one of {@link io.rulemaker.cib.integration.Integration#KINDS}
 * @param subject a one-line summary
 * @param json the payload, without the reasons
 * @param decided the decision that it reports, without the graph; null if it is not a decision
 */
record Notification(Progress place, String kind, String subject, ObjectNode json, Decided decided) {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  /** Creates a notification for a cluster event or decision. */
  static Notification of(String cluster, Progress place, TimelineEvent happening, Decided decided) {
    String id = place.epoch() + "-" + place.line() + "-" + place.index();
    String kind = happening.kind().name().toLowerCase(Locale.ROOT);
    ObjectNode json = json(cluster, id, kind, happening.atMs(), happening.text());
    if (!happening.subject().isEmpty()) {
      json.put("subject", happening.subject());
    }
    if (!happening.details().isEmpty()) {
      json.set("details", MAPPER.valueToTree(happening.details()));
    }
    return new Notification(place, kind, subject(cluster, happening.text()), json, decided);
  }

  /**
   * Creates a notification for an incident. It may be sent while the incident is ongoing and again
   * when it ends.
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

  /**
   * Returns the full payload. For a decision this includes the reasons, which are slow to compute.
   */
  String json(Reasons reasons) {
    List<String> why = decided == null ? List.of() : reasons.of(decided);
    return why.isEmpty()
        ? json.toString()
        : json.deepCopy().<ObjectNode>set("reasons", MAPPER.valueToTree(why)).toString();
  }

  private static ObjectNode json(String cluster, String id, String kind, long atMs, String text) {
    return MAPPER
        .createObjectNode()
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
