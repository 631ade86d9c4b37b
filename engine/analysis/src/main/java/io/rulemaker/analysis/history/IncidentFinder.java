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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the incidents in a timeline. An incident starts in a busy period and lasts until the
 * services that stopped in that period run again. Busy periods in between belong to the same
 * incident, unless they cause outages of their own.
 */
public final class IncidentFinder {
  private final Timeline timeline;
  private final List<OutagePeriod> gaps;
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
    this.gaps = gaps(timeline);
  }

  /** A period during which a service should have been running but was not. */
  private record OutagePeriod(RunPeriod last, String to, long endMs) {
    Outage outage() {
      return new Outage(last.service(), last.node(), to, endMs - last.toMs());
    }
  }

  /** A period of continuous cluster activity. */
  private record BusyPeriod(long fromMs, long toMs, List<TimelineEvent> happenings) {
    public List<TimelineEvent> of(Kind kind) {
      return happenings.stream().filter(each -> each.kind() == kind).toList();
    }
  }

  /** An incident under construction, which later busy periods may extend. */
  private static final class Draft {
    final TimelineEvent cause;
    final List<OutagePeriod> gaps;
    final List<TimelineEvent> happenings = new ArrayList<>();
    public long toMs;

    Draft(TimelineEvent cause, List<OutagePeriod> gaps, BusyPeriod busy) {
      this.cause = cause;
      this.gaps = gaps;
      this.toMs = gaps.stream().mapToLong(OutagePeriod::endMs).max().orElse(0);
      add(busy);
    }

    void add(BusyPeriod busy) {
      toMs = Math.max(toMs, busy.toMs());
      busy.happenings().stream()
          .filter(each -> each.atMs() >= cause.atMs())
          .forEach(happenings::add);
    }
  }

  List<Incident> find() {
    for (BusyPeriod busy : busyPeriods()) {
      Draft draft = draft(busy);
      Draft before =
          drafts.stream()
              .filter(each -> each.toMs >= busy.fromMs())
              .reduce((first, second) -> second)
              .orElse(null);
      if (draft != null && (before == null || !draft.gaps.isEmpty())) {
        drafts.add(draft);
      } else if (before != null) {
        before.add(busy);
      }
    }
    return drafts.stream().map(this::incident).toList();
  }

  private List<BusyPeriod> busyPeriods() {
    List<long[]> all = new ArrayList<>();
    timeline.events().stream()
        .filter(each -> each.kind() != Kind.NEWS)
        .forEach(each -> all.add(new long[] {each.atMs(), each.atMs()}));
    timeline.actions().forEach(each -> all.add(new long[] {each.fromMs(), each.toMs()}));
    all.sort(Comparator.comparingLong(span -> span[0]));
    List<long[]> spans = new ArrayList<>();
    for (long[] next : all) {
      long[] last = spans.isEmpty() ? null : spans.get(spans.size() - 1);
      if (last != null && next[0] <= last[1] + QUIET_MS) {
        last[1] = Math.max(last[1], next[1]);
      } else {
        spans.add(next);
      }
    }
    return spans.stream().map(span -> busy(span[0], span[1])).toList();
  }

  private BusyPeriod busy(long fromMs, long toMs) {
    return new BusyPeriod(
        fromMs,
        toMs,
        timeline.events().stream()
            .filter(each -> each.atMs() >= fromMs && each.atMs() <= toMs)
            .toList());
  }

  /** Returns the incident that begins in a busy period; null if none does. */
  private Draft draft(BusyPeriod busy) {
    List<TimelineEvent> failures = busy.of(Kind.FAILURE);
    if (!failures.isEmpty()) {
      return new Draft(failures.get(0), gapsSince(failures.get(0).atMs(), busy.toMs()), busy);
    }
    // A move also interrupts a service, but restores it before the cluster becomes idle.
    List<OutagePeriod> lost =
        gapsSince(busy.fromMs(), busy.toMs()).stream()
            .filter(gap -> gap.endMs() > busy.toMs() && gap.outage().durationMs() > QUIET_MS)
            .toList();
    long beganMs = lost.stream().mapToLong(gap -> gap.last().toMs()).min().orElse(0);
    return busy.of(Kind.DECISION).stream()
        .filter(decision -> decision.atMs() <= beganMs)
        .reduce((first, second) -> second)
        .map(decision -> new Draft(decision, lost, busy))
        .orElse(null);
  }

  /**
   * Returns the gaps caused by a failure. A gap may start shortly before the failure is detected.
   */
  private List<OutagePeriod> gapsSince(long fromMs, long toMs) {
    return gaps.stream()
        .filter(gap -> gap.last().toMs() >= fromMs - QUIET_MS && gap.last().toMs() <= toMs)
        .filter(gap -> gap.endMs() >= fromMs)
        .toList();
  }

  private static List<OutagePeriod> gaps(Timeline timeline) {
    Map<String, List<RunPeriod>> services = new TreeMap<>();
    for (RunPeriod stay : timeline.runPeriods()) {
      services.computeIfAbsent(stay.service(), each -> new ArrayList<>()).add(stay);
    }
    List<OutagePeriod> gaps = new ArrayList<>();
    for (List<RunPeriod> stays : services.values()) {
      stays.sort(Comparator.comparingLong(RunPeriod::fromMs));
      RunPeriod last = stays.get(0);
      for (RunPeriod next : stays.subList(1, stays.size())) {
        add(gaps, last, next.node(), next.fromMs());
        last = next.toMs() > last.toMs() ? next : last;
      }
      if (last.toMs() != Timeline.ONGOING) {
        add(gaps, last, "", timeline.toMs());
      }
    }
    gaps.sort(Comparator.comparingLong((OutagePeriod gap) -> gap.outage().durationMs()).reversed());
    return gaps;
  }

  private static void add(List<OutagePeriod> gaps, RunPeriod last, String to, long backMs) {
    boolean needed = last.neededMs() >= backMs;
    long endMs = needed ? backMs : last.neededMs();
    if (endMs > last.toMs()) {
      gaps.add(new OutagePeriod(last, needed ? to : Incident.ON_REQUEST, endMs));
    }
  }

  private Incident incident(Draft draft) {
    long fromMs = draft.cause.atMs();
    List<Outage> outages = draft.gaps.stream().map(OutagePeriod::outage).toList();
    boolean ongoing = outages.stream().anyMatch(outage -> outage.to().isEmpty());
    return new Incident(
        Instant.ofEpochSecond(Math.floorDiv(fromMs, 1000L)).toString(),
        fromMs,
        draft.toMs,
        draft.cause.subject(),
        draft.cause.text(),
        draft.happenings.stream()
            .filter(each -> each.kind() == Kind.FAILURE)
            .map(TimelineEvent::text)
            .distinct()
            .toList(),
        outages,
        draft.happenings.stream().filter(each -> each.kind() == Kind.DECISION).toList(),
        longest(fromMs, draft.toMs),
        ongoing && !TimelineBuilder.hasQuorum(timeline.events()) ? TimelineBuilder.NO_QUORUM : "",
        null);
  }

  private String longest(long fromMs, long toMs) {
    return timeline.actions().stream()
        .filter(act -> act.fromMs() >= fromMs && act.toMs() <= toMs && act.toMs() > act.fromMs())
        .max(Comparator.comparingLong(act -> act.toMs() - act.fromMs()))
        .map(IncidentFinder::words)
        .orElse("");
  }

  private static String words(ExecutedAction act) {
    String what = act.resource().isEmpty() ? act.task() : act.task() + " of " + act.resource();
    return what + " on " + act.node() + " took " + Incident.seconds(act.toMs() - act.fromMs());
  }
}
