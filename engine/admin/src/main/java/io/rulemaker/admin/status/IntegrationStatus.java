package io.rulemaker.admin.status;

import io.rulemaker.admin.status.IntegrationReport.Result;
import io.rulemaker.admin.status.IntegrationReport.Totals;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The state of an integration in the whole cluster.
 *
 * @param known false if there is no leader with quorum, or if it has not reported on the
 *     integration yet
 * @param connection null if the integration sends events
 * @param last the result of the last attempt; null if there was none, or if it is unknown
 * @param totals the sum over the members that are online
 * @param problem why the integration needs attention; empty if it does not
 */
@NullMarked
public record IntegrationStatus(
    String id,
    boolean known,
    @Nullable ConnectionState connection,
    @Nullable Result last,
    int queued,
    Totals totals,
    String problem) {

  /** Returns the state as one line, without the problem. */
  public String summary() {
    List<String> parts = new ArrayList<>();
    if (connection != null && known) {
      parts.add(connection.toString());
    }
    parts.add(
        !known ? "state unknown" : "last result: " + (last == null ? "none" : last.outcome()));
    parts.add(
        "%s delivered, %s retried, %s rejected, %s dropped%s"
            .formatted(
                totals.delivered(),
                totals.retried(),
                totals.rejected(),
                totals.dropped(),
                connection == null && known ? ", " + queued + " queued" : ""));
    Result rejection = totals.lastRejection();
    if (rejection != null) {
      Instant at = Instant.ofEpochSecond(rejection.atMs() / 1000);
      parts.add("last rejection at " + at + ": " + rejection.reason());
    }
    return String.join("; ", parts);
  }
}
