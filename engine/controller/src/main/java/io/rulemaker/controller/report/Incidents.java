package io.rulemaker.controller.report;

import io.rulemaker.cib.value.Require;
import io.rulemaker.controller.port.AnalysisResult;
import java.util.List;

/**
 * The human-readable history of the cluster.
 *
 * @param incidents the incidents, ongoing ones first, then newest first
 * @param sinceMs when this member began recording the history, in ms since the Unix epoch; events
 *     shortly before that time may be missing. 0 if the history is complete.
 * @param warnings why the history may be incomplete, one line each
 */
public record Incidents(
    Timeline timeline, List<Incident> incidents, long sinceMs, List<String> warnings)
    implements AnalysisResult {
  public Incidents {
    Require.present(timeline, "timeline");
    incidents = Require.all(incidents, "incidents");
    warnings = Require.copyOrEmpty(warnings, "warnings");
  }

  /** Creates a history that is known to be complete. */
  public Incidents(Timeline timeline, List<Incident> incidents) {
    this(timeline, incidents, 0, List.of());
  }
}
