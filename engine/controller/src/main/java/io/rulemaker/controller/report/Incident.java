package io.rulemaker.controller.report;

import io.rulemaker.cib.value.Require;
import io.rulemaker.controller.report.Timeline.TimelineEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A failure and its consequences, or an operator change that unintentionally took services down. An
 * incident lasts until the affected services run again, or until it is too large for one report.
 *
 * @param id the time of its cause, such as {@code 2026-12-24T02:15:07Z}
 * @param toMs its end time; the current time if a service is still down
 * @param subject the node or resource that failed first; empty if nothing failed
 * @param summary a one-line description of the first failure or of the change
 * @param failures all failures, in chronological order
 * @param outages the interruptions in which a service was observed to be down
 * @param unknown the interruptions in which a service may have kept running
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
    List<Interruption> outages,
    List<Interruption> unknown,
    List<TimelineEvent> decisions,
    String longestStep,
    String blocker,
    @Nullable String remedy) {

  /** Events at most this many milliseconds apart belong to the same incident. */
  public static final long QUIET_MS = 10_000;

  /** Marks an outage that ended because the service was stopped on request before it recovered. */
  public static final String ON_REQUEST = "stopped on request";

  /** Marks an outage that had not ended when its incident became too large for one report. */
  public static final String CONTINUED = "continued in the next incident";

  /** Marks an outage that had not ended when this member went down or lost its leader or quorum. */
  public static final String UNOBSERVED = "observation interrupted";

  /** Marks a period in an unknown state that is followed by an outage. */
  public static final String FOUND_DOWN = "found down";

  public Incident {
    Require.present(id, "id");
    failures = Require.all(failures, "failures");
    outages = Require.all(outages, "outages");
    unknown = Require.all(unknown, "unknown");
    decisions = Require.all(decisions, "decisions");
    Require.present(blocker, "blocker");
  }

  /**
   * A period during which a service was not confirmed running on any node. Times are in ms since
   * the Unix epoch.
   *
   * @param from the node where it last ran; empty if this period continues another one, whose end
   *     is then both {@code confirmedMs} and {@code noticedMs}
   * @param to the node where it ran again; empty if it has not yet; {@link #ON_REQUEST} if it is no
   *     longer supposed to run; {@link #CONTINUED} if a later incident covers the rest; {@link
   *     #UNOBSERVED} or {@link #FOUND_DOWN} if another period does
   * @param confirmedMs when it was last confirmed running
   * @param noticedMs when its failure was noticed, or its stop began
   * @param endMs when it was confirmed running again, or else the end of the period
   */
  public record Interruption(
      String service, String from, String to, long confirmedMs, long noticedMs, long endMs) {
    /** Returns the time from the last confirmation to the end, in ms. */
    public long durationMs() {
      return endMs - confirmedMs;
    }

    /** Returns whether the service is still required and has not been seen running again. */
    public boolean ongoing() {
      return to.isEmpty();
    }

    /** Describes what was observed and when (UTC). */
    public String describe() {
      String end =
          switch (to) {
            case "" -> "not seen running since";
            case ON_REQUEST, CONTINUED, UNOBSERVED, FOUND_DOWN -> to + " at " + time(endMs);
            default -> "running again on " + to + " at " + time(endMs);
          };
      if (from.isEmpty()) {
        return "%s from %s, %s".formatted(service, time(noticedMs), end);
      }
      return "%s last confirmed running on %s at %s, noticed at %s, %s"
          .formatted(service, from, time(confirmedMs), time(noticedMs), end);
    }

    /** Returns the part before a time, with the given value of {@code to}. */
    public Interruption before(long atMs, String ending) {
      return new Interruption(service, from, ending, confirmedMs, noticedMs, atMs);
    }

    /** Returns the part after a time. */
    public Interruption after(long atMs) {
      return new Interruption(service, "", to, atMs, atMs, endMs);
    }

    private Interruption asContinued() {
      return ongoing() ? before(endMs, CONTINUED) : this;
    }
  }

  public Incident withRemedy(@Nullable String command) {
    return new Incident(
        id,
        fromMs,
        toMs,
        subject,
        summary,
        failures,
        outages,
        unknown,
        decisions,
        longestStep,
        blocker,
        command);
  }

  /** Returns this incident as a final report, with its ongoing outages marked as continued. */
  public Incident asContinued() {
    return new Incident(
        id,
        fromMs,
        toMs,
        subject,
        summary,
        failures,
        outages.stream().map(Interruption::asContinued).toList(),
        unknown.stream().map(Interruption::asContinued).toList(),
        decisions,
        longestStep,
        "",
        remedy);
  }

  /** Returns the ID of an incident whose cause occurred at a time, in ms since the Unix epoch. */
  public static String idAt(long causeMs) {
    return Instant.ofEpochSecond(Math.floorDiv(causeMs, 1000L)).toString();
  }

  private Stream<Interruption> interruptions() {
    return Stream.concat(outages.stream(), unknown.stream());
  }

  /** Returns whether a service that should be running is still down or unknown. */
  public boolean ongoing() {
    return interruptions().anyMatch(Interruption::ongoing);
  }

  /** Returns whether a later incident covers the rest of an interruption. */
  public boolean continued() {
    return interruptions().anyMatch(each -> each.to().equals(CONTINUED));
  }

  /** Returns a one-line summary of the cause and the resulting outages. */
  public String account() {
    if (ongoing()) {
      return summary + ": " + describeOngoingOutages();
    }
    List<String> parts = new ArrayList<>();
    if (!outages.isEmpty()) {
      parts.add(
          "%s down (%s until noticed, then %s)"
              .formatted(
                  countServices(outages),
                  longestTotal(outages, each -> each.noticedMs() - each.confirmedMs()),
                  longestTotal(outages, each -> each.endMs() - each.noticedMs())));
    }
    if (!unknown.isEmpty()) {
      String duration = longestTotal(unknown, Interruption::durationMs);
      parts.add(countServices(unknown) + " in an unknown state for " + duration);
    }
    if (continued()) {
      parts.add(CONTINUED);
    }
    return summary + ": " + (parts.isEmpty() ? "no downtime" : String.join("; ", parts));
  }

  private static String countServices(List<Interruption> interruptions) {
    long count = interruptions.stream().map(Interruption::service).distinct().count();
    return count + (count == 1 ? " service was" : " services were");
  }

  /** Adds up a duration for each service, and formats the largest sum. */
  private static String longestTotal(List<Interruption> all, ToLongFunction<Interruption> ms) {
    Map<String, Long> totals =
        all.stream()
            .collect(Collectors.groupingBy(Interruption::service, Collectors.summingLong(ms)));
    return seconds(totals.values().stream().reduce(0L, Math::max));
  }

  /** Describes which services are still down or unknown, since when (UTC) and, if known, why. */
  public String describeOngoingOutages() {
    return "ONGOING: "
        + Stream.of(
                describeOngoing(outages, "down"), describeOngoing(unknown, "in an unknown state"))
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining("; "))
        + (blocker.isEmpty() ? "" : " (" + blocker + ")");
  }

  private static String describeOngoing(List<Interruption> all, String state) {
    List<Interruption> ongoing = all.stream().filter(Interruption::ongoing).toList();
    if (ongoing.isEmpty()) {
      return "";
    }
    long sinceMs = ongoing.stream().mapToLong(Interruption::noticedMs).min().orElseThrow();
    return ongoing.stream().map(Interruption::service).sorted().collect(Collectors.joining(", "))
        + " "
        + state
        + " since "
        + time(sinceMs);
  }

  /** Formats a time of day in UTC, such as {@code 02:15:07.3Z}. */
  private static String time(long atMs) {
    return idAt(atMs).substring(11, 19) + "." + Math.floorMod(atMs, 1000) / 100 + "Z";
  }

  /** Formats a duration for operators, such as {@code 2.3 s}. */
  public static String seconds(long ms) {
    return ms / 1000 + "." + ms % 1000 / 100 + " s";
  }
}
