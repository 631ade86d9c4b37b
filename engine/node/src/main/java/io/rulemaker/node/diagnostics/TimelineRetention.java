package io.rulemaker.node.diagnostics;

import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.controller.report.Timeline.TimelineEvent;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Determines how much of a timeline stays in memory. All times are in ms since the Unix epoch.
 *
 * @param timeline the timeline, up to the present
 * @param completeMs the time up to which the timeline is known to be complete
 * @param incidents all of its incidents, oldest first
 * @param unreported the incidents that have no final report yet
 */
record TimelineRetention(
    Timeline timeline, long completeMs, List<Incident> incidents, List<Incident> unreported) {
  /** The number of events in memory, unless an incident report needs older ones. */
  static final int MAX_EVENTS = 1_000;

  /**
   * The number of events and actions that incidents can keep in memory. A resource that fails after
   * every restart causes an incident that never ends.
   */
  static final int MAX_INCIDENT_ENTRIES = 5_000;

  private static final long MAX_AGE_MS = TimeUnit.DAYS.toMillis(1);

  /** Returns the time from which later incident reports may need the timeline. */
  long neededMs() {
    return unreported.stream().mapToLong(Incident::fromMs).reduce(completeMs, Math::min)
        - Incident.QUIET_MS;
  }

  /** Returns the time before which entries can be discarded. */
  long cutoffMs() {
    List<TimelineEvent> events = timeline.events();
    long cutoffMs = timeline.toMs() - MAX_AGE_MS;
    if (events.size() > MAX_EVENTS) {
      cutoffMs = Math.max(cutoffMs, events.get(events.size() - MAX_EVENTS).atMs());
    }
    return outsideIncidents(Math.min(cutoffMs, neededMs()));
  }

  /**
   * Returns whether the incidents in progress are too large to keep, and can be split at the end of
   * the timeline. They cannot if their continuation would have the same ID as one of them.
   */
  boolean requiresSplit() {
    Timeline needed = timeline.within(outsideIncidents(neededMs()), timeline.toMs());
    String continuationId = Incident.idAt(timeline.toMs());
    return needed.events().size() + needed.actions().size() > MAX_INCIDENT_ENTRIES
        && incidents.stream().noneMatch(incident -> incident.id().equals(continuationId));
  }

  /**
   * Moves a cutoff before the incidents that span it, whose remainder would look like new ones. The
   * run period that ends when an incident begins is kept, because it defines the outage.
   */
  private long outsideIncidents(long atMs) {
    long cutoffMs = atMs;
    for (int i = incidents.size() - 1; i >= 0; i--) {
      if (incidents.get(i).toMs() >= cutoffMs) {
        cutoffMs = Math.min(cutoffMs, incidents.get(i).fromMs() - 1);
      }
    }
    return cutoffMs;
  }
}
