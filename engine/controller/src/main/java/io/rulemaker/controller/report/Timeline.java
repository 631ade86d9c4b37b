package io.rulemaker.controller.report;

import io.rulemaker.cib.value.Require;
import java.util.List;

/**
 * The history of a cluster. All times are milliseconds since the Unix epoch.
 *
 * @param events the events, in chronological order
 * @param actions the actions executed on nodes, in order of completion
 * @param runPeriods the periods during which services are known to have run on each node
 * @param unknownPeriods the periods during which services may or may not have run
 */
public record Timeline(
    long fromMs,
    long toMs,
    List<TimelineEvent> events,
    List<ExecutedAction> actions,
    List<RunPeriod> runPeriods,
    List<UnknownPeriod> unknownPeriods) {

  /** The end time of a {@code RunPeriod} that is still ongoing. */
  public static final long ONGOING = Long.MAX_VALUE;

  public Timeline {
    events = Require.all(events, "events");
    actions = Require.all(actions, "actions");
    runPeriods = Require.all(runPeriods, "runPeriods");
    unknownPeriods = Require.copyOrEmpty(unknownPeriods, "unknownPeriods");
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
            .toList(),
        unknownPeriods.stream()
            .filter(each -> each.toMs() >= beginMs && each.fromMs() <= endMs)
            .toList());
  }

  /** Returns a copy extended to a later end time, with no additional events. */
  public Timeline until(long nowMs) {
    return new Timeline(fromMs, Math.max(toMs, nowMs), events, actions, runPeriods, unknownPeriods);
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

  /**
   * An event in the timeline.
   *
   * @param subject the node or resource concerned; empty if there is none
   * @param text a one-line description
   * @param details for a decision, its effects as shown in the transition summary
   */
  public record TimelineEvent(
      long atMs, Kind kind, String subject, String text, List<String> details) {
    public TimelineEvent {
      details = Require.copyOrEmpty(details, "details");
    }
  }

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
   * @param toMs the end time; {@link #ONGOING} if it is still running
   * @param neededMs the time at which the service stopped being required; {@link #ONGOING} unless
   *     the service was stopped on request, deleted or made unmanaged
   */
  public record RunPeriod(String service, String node, long fromMs, long toMs, long neededMs) {}

  /**
   * A period during which a service may or may not have run: it was starting, stopping or failing,
   * its node was unreachable, or the recording member had no leader with quorum.
   *
   * @param service the service; empty for all services
   * @param node the node; empty for all nodes
   * @param toMs the end time; {@link #ONGOING} if the state is still unknown
   */
  public record UnknownPeriod(String service, String node, long fromMs, long toMs) {}
}
