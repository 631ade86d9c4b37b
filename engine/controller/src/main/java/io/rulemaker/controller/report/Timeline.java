package io.rulemaker.controller.report;

import io.rulemaker.cib.value.Require;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The history of a cluster. All times are milliseconds since the Unix epoch.
 *
 * @param events the events, in chronological order
 * @param actions the actions executed on nodes, in order of completion
 * @param runPeriods the periods during which services are known to have run on each node
 */
public record Timeline(
    long fromMs,
    long toMs,
    List<TimelineEvent> events,
    List<ExecutedAction> actions,
    List<RunPeriod> runPeriods) {

  /** The time of something in a {@code RunPeriod} that has not happened yet. */
  public static final long ONGOING = Long.MAX_VALUE;

  public Timeline {
    events = Require.all(events, "events");
    actions = Require.all(actions, "actions");
    runPeriods = Require.all(runPeriods, "runPeriods");
  }

  /** Returns the part of the timeline within a period. */
  public Timeline within(long beginMs, long endMs) {
    return new Timeline(
        beginMs,
        endMs,
        events.stream().filter(each -> each.atMs() >= beginMs && each.atMs() <= endMs).toList(),
        actions.stream().filter(each -> each.toMs() >= beginMs && each.fromMs() <= endMs).toList(),
        runPeriods.stream()
            .filter(each -> each.toMs() >= beginMs && each.fromMs() <= endMs)
            .toList());
  }

  /** Returns a copy extended to a later end time, with no additional events. */
  public Timeline until(long nowMs) {
    return new Timeline(fromMs, Math.max(toMs, nowMs), events, actions, runPeriods);
  }

  /** The category of a {@link TimelineEvent}. */
  public enum Kind {
    /** A node was lost, a resource failed, or a fencing failed. */
    FAILURE,
    /** A node joined or left gracefully, a member became leader, or a notice was issued. */
    NEWS,
    /** The cluster made a decision. */
    DECISION
  }

  /** Identifies the events that change the leader, quorum or membership. */
  public enum Code {
    LEADER_ELECTED,
    QUORUM_LOST,
    QUORUM_REGAINED,
    NODE_JOINED,
    NODE_LEFT,
    NODE_LOST,
    NODE_FENCED,
    OTHER
  }

  /**
   * An event in the timeline.
   *
   * @param subject the node or resource concerned; empty if there is none
   * @param text a one-line description
   * @param details for a decision, its effects as shown in the transition summary
   * @param causes the causes of a decision's actions, and of the outages that followed the event
   * @param operation the operation that failed; null for any other event
   */
  public record TimelineEvent(
      long atMs,
      Kind kind,
      Code code,
      String subject,
      String text,
      List<String> details,
      List<Cause> causes,
      @Nullable Operation operation) {
    public TimelineEvent(long atMs, Kind kind, String subject, String text, List<String> details) {
      this(atMs, kind, Code.OTHER, subject, text, details, List.of(), null);
    }

    public TimelineEvent {
      details = Require.copyOrEmpty(details, "details");
      causes = Require.copyOrEmpty(causes, "causes");
    }

    /** Returns a copy with more causes, which replace those of the same action or outage. */
    public TimelineEvent with(List<Cause> more) {
      Map<String, Cause> all = new LinkedHashMap<>();
      Stream.concat(causes.stream(), more.stream())
          .forEach(each -> all.put(each.subject() + each.what(), each));
      return new TimelineEvent(
          atMs, kind, code, subject, text, details, List.copyOf(all.values()), operation);
    }
  }

  /** An operation on the subject of an event. */
  public record Operation(String task, String node) {}

  /**
   * A completed resource operation or fencing.
   *
   * @param node the node it ran on, or the target of a fencing
   * @param resource the resource; empty for a fencing
   * @param task the operation, such as {@code start} or {@code fence}
   * @param failure why it failed; empty if it succeeded
   */
  public record ExecutedAction(
      long fromMs, long toMs, String node, String resource, String task, String failure) {}

  /**
   * A period during which a service ran on a node.
   *
   * @param service the service name, or {@code NAME (promoted)} for its promoted role
   * @param toMs when it was last confirmed running; {@link #ONGOING} if it is still running
   * @param noticedMs when its failure was noticed or its stop began; {@link #ONGOING} if neither
   *     was observed
   * @param downMs when the service was next observed to run on no node; {@link #ONGOING} if it was
   *     not. The time until the next period is an outage only if it includes this observation.
   * @param neededMs the time at which the service stopped being required; {@link #ONGOING} unless
   *     the service was stopped on request, deleted or made unmanaged
   * @param unobserved the later periods that are excluded from that outage, in chronological order
   */
  public record RunPeriod(
      String service,
      String node,
      long fromMs,
      long toMs,
      long noticedMs,
      long downMs,
      long neededMs,
      List<Unobserved> unobserved) {
    public RunPeriod {
      unobserved = Require.copyOrEmpty(unobserved, "unobserved");
    }
  }

  /**
   * A period in which an interrupted service may have recovered without this member's knowledge.
   *
   * @param fromMs when the member stopped following a leader with quorum
   * @param toMs when the service was next observed to run on no node; {@link #ONGOING} if it was
   *     not
   */
  public record Unobserved(long fromMs, long toMs) {}
}
