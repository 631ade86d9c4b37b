package io.rulemaker.analysis.history;

import static io.rulemaker.controller.report.Incident.QUIET_MS;

import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.Incident.Outage;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.controller.report.Timeline.ExecutedAction;
import io.rulemaker.controller.report.Timeline.Kind;
import io.rulemaker.controller.report.Timeline.RunPeriod;
import io.rulemaker.controller.report.Timeline.TimelineEvent;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the incidents in a timeline. An incident starts with a failure or an outage, and lasts
 * until the services that went down are running again. Further failures and decisions during that
 * time belong to the same incident, unless they cause a new outage.
 */
public final class IncidentFinder {
  private final Timeline timeline;
  private final List<OutagePeriod> outages;
  private final List<Draft> drafts = new ArrayList<>();

  /**
   * Returns the incidents in a timeline, in chronological order. The end of the timeline is treated
   * as the present, so a service that is down at that point counts as still down.
   */
  public static List<Incident> in(Timeline timeline) {
    return new IncidentFinder(timeline).find();
  }

  private IncidentFinder(Timeline timeline) {
    this.timeline = timeline;
    this.outages = findOutages(timeline);
  }

  /** A period during which a service should have been running but was not. */
  private record OutagePeriod(RunPeriod last, String to, long endMs) {
    Outage outage() {
      return new Outage(last.service(), last.node(), to, endMs - last.toMs());
    }
  }

  /** A period of continuous cluster activity. */
  private record BusyPeriod(long fromMs, long toMs) {}

  /** An incident under construction, which later busy periods may extend. */
  private final class Draft {
    final TimelineEvent cause;
    final List<OutagePeriod> outages;
    final List<TimelineEvent> events = new ArrayList<>();
    long toMs;

    Draft(TimelineEvent cause, List<OutagePeriod> outages, BusyPeriod busy) {
      this.cause = cause;
      this.outages = outages;
      this.toMs = outages.stream().mapToLong(OutagePeriod::endMs).max().orElse(0);
      add(busy);
    }

    void add(BusyPeriod busy) {
      toMs = Math.max(toMs, busy.toMs());
      eventsIn(busy).filter(each -> each.atMs() >= cause.atMs()).forEach(events::add);
    }
  }

  private List<Incident> find() {
    for (BusyPeriod busy : busyPeriods()) {
      Draft draft = draft(busy);
      Draft before =
          drafts.stream()
              .filter(each -> each.toMs >= busy.fromMs())
              .reduce((first, second) -> second)
              .orElse(null);
      if (draft != null && (before == null || !draft.outages.isEmpty())) {
        drafts.add(draft);
      } else if (before != null) {
        before.add(busy);
      }
    }
    return drafts.stream().map(this::incident).toList();
  }

  /** Groups events and actions into busy periods, split at gaps longer than {@code QUIET_MS}. */
  private List<BusyPeriod> busyPeriods() {
    List<BusyPeriod> all = new ArrayList<>();
    timeline.events().stream()
        .filter(each -> each.kind() != Kind.NEWS)
        .forEach(each -> all.add(new BusyPeriod(each.atMs(), each.atMs())));
    timeline.actions().forEach(each -> all.add(new BusyPeriod(each.fromMs(), each.toMs())));
    all.sort(Comparator.comparingLong(BusyPeriod::fromMs));
    Deque<BusyPeriod> merged = new ArrayDeque<>();
    for (BusyPeriod next : all) {
      BusyPeriod last = merged.peekLast();
      if (last != null && next.fromMs <= last.toMs + QUIET_MS) {
        merged.removeLast();
        merged.add(new BusyPeriod(last.fromMs, Math.max(last.toMs, next.toMs)));
      } else {
        merged.add(next);
      }
    }
    return List.copyOf(merged);
  }

  private Stream<TimelineEvent> eventsIn(BusyPeriod busy) {
    return timeline.events().stream()
        .filter(each -> each.atMs() >= busy.fromMs && each.atMs() <= busy.toMs);
  }

  /** Returns the incident that begins in a busy period; null if none does. */
  private Draft draft(BusyPeriod busy) {
    List<TimelineEvent> failures =
        eventsIn(busy).filter(each -> each.kind() == Kind.FAILURE).toList();
    if (!failures.isEmpty()) {
      return new Draft(failures.get(0), outagesSince(failures.get(0).atMs(), busy.toMs()), busy);
    }
    // Nothing failed, so a brief outage is just a move. Keep only long outages that continue after
    // the busy period.
    List<OutagePeriod> lost =
        outagesSince(busy.fromMs(), busy.toMs()).stream()
            .filter(
                period -> period.endMs() > busy.toMs() && period.outage().durationMs() > QUIET_MS)
            .toList();
    long beganMs = lost.stream().mapToLong(period -> period.last().toMs()).min().orElse(0);
    return eventsIn(busy)
        .filter(each -> each.kind() == Kind.DECISION && each.atMs() <= beganMs)
        .reduce((first, second) -> second)
        .map(decision -> new Draft(decision, lost, busy))
        .orElse(null);
  }

  /**
   * Returns the outages that began in the given interval or shortly before it, because an outage
   * can begin before the failure is detected.
   */
  private List<OutagePeriod> outagesSince(long fromMs, long toMs) {
    return outages.stream()
        .filter(period -> period.last().toMs() >= fromMs - QUIET_MS && period.last().toMs() <= toMs)
        .filter(period -> period.endMs() >= fromMs)
        .toList();
  }

  private static List<OutagePeriod> findOutages(Timeline timeline) {
    Map<String, List<RunPeriod>> services =
        timeline.runPeriods().stream()
            .collect(Collectors.groupingBy(RunPeriod::service, TreeMap::new, Collectors.toList()));
    List<OutagePeriod> outages = new ArrayList<>();
    for (List<RunPeriod> periods : services.values()) {
      periods.sort(Comparator.comparingLong(RunPeriod::fromMs));
      RunPeriod last = periods.get(0);
      for (RunPeriod next : periods.subList(1, periods.size())) {
        addOutage(outages, last, next.node(), next.fromMs());
        last = next.toMs() > last.toMs() ? next : last;
      }
      if (last.toMs() != Timeline.ONGOING) {
        addOutage(outages, last, "", timeline.toMs());
      }
    }
    outages.sort(
        Comparator.comparingLong((OutagePeriod period) -> period.outage().durationMs()).reversed());
    return outages;
  }

  private static void addOutage(
      List<OutagePeriod> outages, RunPeriod last, String to, long restoredMs) {
    boolean needed = last.neededMs() >= restoredMs;
    long endMs = needed ? restoredMs : last.neededMs();
    if (endMs > last.toMs()) {
      outages.add(new OutagePeriod(last, needed ? to : Incident.ON_REQUEST, endMs));
    }
  }

  private Incident incident(Draft draft) {
    long fromMs = draft.cause.atMs();
    List<Outage> summaries = draft.outages.stream().map(OutagePeriod::outage).toList();
    boolean ongoing = summaries.stream().anyMatch(outage -> outage.to().isEmpty());
    return new Incident(
        Instant.ofEpochSecond(Math.floorDiv(fromMs, 1000L)).toString(),
        fromMs,
        draft.toMs,
        draft.cause.subject(),
        draft.cause.text(),
        draft.events.stream()
            .filter(each -> each.kind() == Kind.FAILURE)
            .map(TimelineEvent::text)
            .distinct()
            .toList(),
        summaries,
        draft.events.stream().filter(each -> each.kind() == Kind.DECISION).toList(),
        longest(fromMs, draft.toMs),
        ongoing && !TimelineBuilder.hasQuorum(timeline.events()) ? TimelineBuilder.NO_QUORUM : "",
        null);
  }

  private String longest(long fromMs, long toMs) {
    return timeline.actions().stream()
        .filter(act -> act.fromMs() >= fromMs && act.toMs() <= toMs && act.toMs() > act.fromMs())
        .max(Comparator.comparingLong(act -> act.toMs() - act.fromMs()))
        .map(IncidentFinder::describe)
        .orElse("");
  }

  private static String describe(ExecutedAction act) {
    String what = act.resource().isEmpty() ? act.task() : act.task() + " of " + act.resource();
    return what + " on " + act.node() + " took " + Incident.seconds(act.toMs() - act.fromMs());
  }
}
