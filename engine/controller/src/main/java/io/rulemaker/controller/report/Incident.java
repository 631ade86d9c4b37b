package io.rulemaker.controller.report;

import io.rulemaker.cib.value.Require;
import io.rulemaker.controller.report.Timeline.TimelineEvent;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * A failure and its consequences, or an operator change that unintentionally took services down. An
 * incident lasts until the affected services run again, or until it is too large for one report.
 *
 * @param id the time of its cause, such as {@code 2026-12-24T02:15:07Z}
 * @param toMs its end time; the current time if a service is still down
 * @param subject the node or resource that failed first; empty if nothing failed
 * @param summary a one-line description of the first failure or of the change
 * @param failures all failures, in chronological order
 * @param outages the service outages during the incident
 * @param decisions the cluster's decisions, each with its causes
 * @param longestStep the longest step of the recovery; empty if there is none
 * @param blocker why services are still down, such as {@code no quorum}; empty if the incident is
 *     over or the reason is unknown
 * @param remedy a command that would reduce the impact next time; null if none is known
 */
public record Incident(
    String id,
    long fromMs,
    long toMs,
    String subject,
    String summary,
    List<String> failures,
    List<Outage> outages,
    List<TimelineEvent> decisions,
    String longestStep,
    String blocker,
    String remedy) {

  /** Events at most this many milliseconds apart belong to the same incident. */
  public static final long QUIET_MS = 10_000;

  /** Marks an outage that ended because the service was stopped on request before it recovered. */
  public static final String ON_REQUEST = "stopped on request";

  /** Marks an outage that had not ended when its incident became too large for one report. */
  public static final String CONTINUED = "continued in the next incident";

  public Incident {
    Require.present(id, "id");
    failures = Require.all(failures, "failures");
    outages = Require.all(outages, "outages");
    decisions = Require.all(decisions, "decisions");
    blocker = blocker == null ? "" : blocker; // Incidents saved by older versions have no blocker.
  }

  /**
   * A period during which a service was not known to be running on any node. The real downtime is
   * between {@code minDurationMs} and {@code durationMs}.
   *
   * @param from the node where it last ran
   * @param to the node where it recovered; empty if it is still down; {@link #ON_REQUEST} if it is
   *     no longer supposed to run; {@link #CONTINUED} if a later incident covers the rest
   */
  public record Outage(
      String service, String from, String to, long fromMs, long durationMs, long minDurationMs) {
    /** Describes the downtime, such as {@code 1.0 s to 4.2 s}. */
    public String downtime() {
      return range(minDurationMs, durationMs);
    }

    /** Returns whether the service is still down. */
    public boolean ongoing() {
      return to.isEmpty();
    }

    private Outage asContinued() {
      return ongoing()
          ? new Outage(service, from, CONTINUED, fromMs, durationMs, minDurationMs)
          : this;
    }
  }

  private static String range(long minMs, long maxMs) {
    if (minMs == 0) {
      return "an unknown time of at most " + seconds(maxMs);
    }
    return minMs / 100 == maxMs / 100 ? seconds(maxMs) : seconds(minMs) + " to " + seconds(maxMs);
  }

  public Incident withRemedy(String command) {
    return new Incident(
        id,
        fromMs,
        toMs,
        subject,
        summary,
        failures,
        outages,
        decisions,
        longestStep,
        blocker,
        command);
  }

  /** Returns this incident as a final report, with its ongoing outages marked as continued. */
  public Incident asContinued() {
    List<Outage> marked = outages.stream().map(Outage::asContinued).toList();
    return new Incident(
        id, fromMs, toMs, subject, summary, failures, marked, decisions, longestStep, "", remedy);
  }

  /** Returns the ID of an incident whose cause occurred at a time, in ms since the Unix epoch. */
  public static String idAt(long causeMs) {
    return Instant.ofEpochSecond(Math.floorDiv(causeMs, 1000L)).toString();
  }

  /** Returns whether a service that should be running is still down. */
  public boolean ongoing() {
    return outages.stream().anyMatch(Outage::ongoing);
  }

  /** Returns whether a later incident covers the rest of an outage. */
  public boolean continued() {
    return outages.stream().anyMatch(outage -> outage.to().equals(CONTINUED));
  }

  /** Returns a one-line summary of the cause and the resulting outages. */
  public String account() {
    if (ongoing()) {
      return summary + ": " + describeOngoingOutages();
    }
    long maxMs = longestTotalMs(Outage::durationMs);
    if (maxMs == 0) {
      return summary + ": no downtime";
    }
    long count = outages.stream().map(Outage::service).distinct().count();
    String services = count + (count == 1 ? " service was" : " services were");
    return summary
        + ": "
        + services
        + " down for "
        + range(longestTotalMs(Outage::minDurationMs), maxMs)
        + (continued() ? "; " + CONTINUED : "");
  }

  /** Adds up the outages of each service, and returns the largest sum. */
  private long longestTotalMs(ToLongFunction<Outage> durationMs) {
    Map<String, Long> totals =
        outages.stream()
            .collect(Collectors.groupingBy(Outage::service, Collectors.summingLong(durationMs)));
    return totals.values().stream().reduce(0L, Math::max);
  }

  /** Describes which services are still down, since when (UTC) and, if known, why. */
  public String describeOngoingOutages() {
    List<Outage> ongoing = outages.stream().filter(Outage::ongoing).toList();
    long longestMs = ongoing.stream().mapToLong(Outage::durationMs).max().orElse(0);
    return "ONGOING: "
        + ongoing.stream().map(Outage::service).sorted().collect(Collectors.joining(", "))
        + (ongoing.stream().allMatch(each -> each.minDurationMs() > 0) ? "" : " possibly")
        + " down since "
        + Instant.ofEpochSecond((toMs - longestMs) / 1000).toString().substring(11)
        + (blocker.isEmpty() ? "" : " (" + blocker + ")");
  }

  /** Formats a duration for operators, such as {@code 2.3 s}. */
  public static String seconds(long ms) {
    return ms / 1000 + "." + ms % 1000 / 100 + " s";
  }
}
