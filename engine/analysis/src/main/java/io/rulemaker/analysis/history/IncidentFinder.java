package io.rulemaker.analysis.history;

import static io.rulemaker.controller.report.Incident.QUIET_MS;

import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.Incident.Outage;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.controller.report.Timeline.ExecutedAction;
import io.rulemaker.controller.report.Timeline.Kind;
import io.rulemaker.controller.report.Timeline.RunPeriod;
import io.rulemaker.controller.report.Timeline.TimelineEvent;
import io.rulemaker.controller.report.Timeline.UnknownPeriod;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the incidents in a timeline. An incident starts with a failure or an outage, and lasts
 * until the services that went down are running again. Further failures and decisions during that
 * time belong to the same incident, unless they cause a new outage.
 */
public final class IncidentFinder {
  private static final String UNOBSERVED = "this member was down or had no leader";

  private final Timeline timeline;
  private final Map<String, List<UnknownPeriod>> unknown;

  /** For each service, the end of each period of unknown state by its start. None overlap. */
  private final Map<String, NavigableMap<Long, Long>> mergedUnknown = new HashMap<>();

  /** The outages that belong to no incident yet. */
  private final List<Outage> outages;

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
    this.unknown =
        timeline.unknownPeriods().stream().collect(Collectors.groupingBy(UnknownPeriod::service));
    this.outages = findOutages();
  }

  /** A period of continuous cluster activity. */
  private record BusyPeriod(long fromMs, long toMs) {}

  /** An incident under construction, which later busy periods may extend. */
  private final class Draft {
    final TimelineEvent cause;
    final List<Outage> outages;
    final List<TimelineEvent> events = new ArrayList<>();
    long toMs;

    Draft(TimelineEvent cause, List<Outage> outages, BusyPeriod busy) {
      this.cause = cause;
      this.outages = outages;
      this.toMs = outages.stream().mapToLong(IncidentFinder::endMs).max().orElse(0);
      IncidentFinder.this.outages.removeAll(new HashSet<>(outages));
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
    addUnexplainedOutages();
    drafts.sort(Comparator.comparingLong(draft -> draft.cause.atMs()));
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
    TimelineEvent failure =
        eventsIn(busy).filter(each -> each.kind() == Kind.FAILURE).findFirst().orElse(null);
    if (failure != null) {
      return new Draft(
          failure, outages.stream().filter(each -> explains(failure, busy, each)).toList(), busy);
    }
    // Nothing failed, so a brief outage is just a move.
    List<Outage> found = longOutages(busy.fromMs(), busy.toMs());
    long beganMs = found.stream().mapToLong(Outage::fromMs).min().orElse(-1);
    return eventsIn(busy)
        .filter(each -> each.kind() == Kind.DECISION && each.atMs() <= beganMs)
        .reduce((first, second) -> second)
        .map(decision -> new Draft(decision, found, busy))
        .orElse(null);
  }

  /** Returns whether an outage belongs to a failure. It may have begun long before detection. */
  private boolean explains(TimelineEvent failure, BusyPeriod busy, Outage outage) {
    long earlierMs = busy.fromMs() - outage.fromMs();
    return outage.fromMs() <= busy.toMs()
        && endMs(outage) >= (outage.durationMs() > QUIET_MS ? busy.fromMs() : failure.atMs())
        && earlierMs - unknownMs(outage.service(), outage.fromMs(), busy.fromMs()) <= QUIET_MS;
  }

  private List<Outage> longOutages(long fromMs, long toMs) {
    return outages.stream()
        .filter(each -> each.durationMs() > QUIET_MS)
        .filter(each -> each.fromMs() >= fromMs && each.fromMs() <= toMs)
        .toList();
  }

  /** Adds incidents for the long outages whose cause was not recorded. */
  private void addUnexplainedOutages() {
    List<Outage> remaining = longOutages(Long.MIN_VALUE, Long.MAX_VALUE);
    for (long fromMs : remaining.stream().map(Outage::fromMs).sorted().toList()) {
      List<Outage> found = longOutages(fromMs, fromMs + QUIET_MS);
      if (!found.isEmpty()) {
        long toMs = found.stream().mapToLong(IncidentFinder::endMs).max().orElseThrow();
        long beganMs = found.stream().mapToLong(Outage::fromMs).min().orElseThrow();
        TimelineEvent cause = new TimelineEvent(beganMs, Kind.NEWS, "", UNOBSERVED, List.of());
        drafts.add(new Draft(cause, found, new BusyPeriod(beganMs, toMs)));
      }
    }
  }

  private static long endMs(Outage outage) {
    return outage.fromMs() + outage.durationMs();
  }

  private List<Outage> findOutages() {
    Map<String, List<RunPeriod>> services =
        timeline.runPeriods().stream()
            .collect(Collectors.groupingBy(RunPeriod::service, TreeMap::new, Collectors.toList()));
    List<Outage> outages = new ArrayList<>();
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
    outages.sort(Comparator.comparingLong(Outage::durationMs).reversed());
    return outages;
  }

  private void addOutage(List<Outage> outages, RunPeriod last, String to, long restoredMs) {
    boolean needed = last.neededMs() >= restoredMs;
    long endMs = needed ? restoredMs : last.neededMs();
    if (endMs > last.toMs()) {
      long maxMs = endMs - last.toMs();
      long minMs = maxMs - unknownMs(last.service(), last.toMs(), endMs);
      String target = needed ? to : Incident.ON_REQUEST;
      outages.add(new Outage(last.service(), last.node(), target, last.toMs(), maxMs, minMs));
    }
  }

  /** Returns for how long, within a period, it is unknown whether a service ran, in ms. */
  private long unknownMs(String service, long fromMs, long toMs) {
    if (toMs <= fromMs) {
      return 0;
    }
    NavigableMap<Long, Long> periods = mergedUnknown.computeIfAbsent(service, this::mergeUnknown);
    long firstMs = Objects.requireNonNullElse(periods.floorKey(fromMs), fromMs);
    return periods.subMap(firstMs, toMs).entrySet().stream()
        .mapToLong(each -> Math.min(each.getValue(), toMs) - Math.max(each.getKey(), fromMs))
        .filter(overlapMs -> overlapMs > 0)
        .sum();
  }

  private NavigableMap<Long, Long> mergeUnknown(String service) {
    List<UnknownPeriod> periods = new ArrayList<>(unknown.getOrDefault("", List.of()));
    periods.addAll(unknown.getOrDefault(service, List.of()));
    periods.sort(Comparator.comparingLong(UnknownPeriod::fromMs));
    NavigableMap<Long, Long> merged = new TreeMap<>();
    for (UnknownPeriod period : periods) {
      Map.Entry<Long, Long> last = merged.lastEntry();
      boolean overlaps = last != null && period.fromMs() <= last.getValue();
      merged.merge(overlaps ? last.getKey() : period.fromMs(), period.toMs(), Math::max);
    }
    return merged;
  }

  private Incident incident(Draft draft) {
    long causeMs = draft.cause.atMs();
    long fromMs = draft.outages.stream().mapToLong(Outage::fromMs).reduce(causeMs, Math::min);
    boolean ongoing = draft.outages.stream().anyMatch(Outage::ongoing);
    return new Incident(
        Incident.idAt(causeMs),
        fromMs,
        draft.toMs,
        draft.cause.subject(),
        draft.cause.text(),
        draft.events.stream()
            .filter(each -> each.kind() == Kind.FAILURE)
            .map(TimelineEvent::text)
            .distinct()
            .toList(),
        draft.outages,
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
