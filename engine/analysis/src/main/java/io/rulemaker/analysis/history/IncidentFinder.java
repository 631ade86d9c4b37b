package io.rulemaker.analysis.history;

import static io.rulemaker.controller.report.Incident.QUIET_MS;

import io.rulemaker.controller.report.Cause;
import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.Incident.Interruption;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.controller.report.Timeline.ExecutedAction;
import io.rulemaker.controller.report.Timeline.Kind;
import io.rulemaker.controller.report.Timeline.RunPeriod;
import io.rulemaker.controller.report.Timeline.TimelineEvent;
import io.rulemaker.controller.report.Timeline.Unobserved;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the incidents in a timeline. An incident starts with a failure or an outage, and lasts
 * until the services that went down are running again. Further failures and decisions during that
 * time belong to the same incident, unless they cause a new outage.
 */
public final class IncidentFinder {
  private static final String UNOBSERVED = "this member was down or had no leader";

  /** Of two instances that were last seen together, the one whose loss was noticed ends later. */
  private static final Comparator<RunPeriod> BY_END =
      Comparator.comparingLong(RunPeriod::toMs)
          .thenComparing(run -> run.noticedMs() < Timeline.ONGOING);

  private final Timeline timeline;

  /** The interruptions that belong to no incident yet, longest first. */
  private final List<Interruption> interruptions = new ArrayList<>();

  /**
   * The interruptions in which the service was observed to be down, each with the preceding run.
   */
  private final Map<Interruption, RunPeriod> outages = new HashMap<>();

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
    findInterruptions();
  }

  /** A period of continuous cluster activity. */
  private record BusyPeriod(long fromMs, long toMs) {}

  /** An incident under construction, which later busy periods may extend. */
  private final class Draft {
    final TimelineEvent cause;
    final List<Interruption> interruptions;
    final List<TimelineEvent> events = new ArrayList<>();
    long toMs;

    Draft(TimelineEvent cause, List<Interruption> interruptions, BusyPeriod busy) {
      this.cause = cause;
      this.interruptions = interruptions;
      this.toMs = interruptions.stream().mapToLong(Interruption::endMs).max().orElse(0);
      IncidentFinder.this.interruptions.removeAll(new HashSet<>(interruptions));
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
      if (draft != null && (before == null || !draft.interruptions.isEmpty())) {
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
          failure,
          interruptions.stream().filter(each -> explains(failure, busy, each)).toList(),
          busy);
    }
    // Nothing failed, so a brief outage is just a move, unless a decision leaves the service down.
    List<String> blocked =
        eventsIn(busy)
            .flatMap(each -> each.causes().stream())
            .filter(Cause::down)
            .map(Cause::subject)
            .toList();
    List<Interruption> found = lastingOutages(busy.fromMs(), busy.toMs(), blocked);
    long beganMs = found.stream().mapToLong(Interruption::confirmedMs).min().orElse(-1);
    return eventsIn(busy)
        .filter(each -> each.kind() == Kind.DECISION && each.atMs() <= beganMs)
        .reduce((first, second) -> second)
        .map(decision -> new Draft(decision, found, busy))
        .orElse(null);
  }

  /** Returns whether an interruption belongs to a failure. */
  private boolean explains(TimelineEvent failure, BusyPeriod busy, Interruption found) {
    // The clock of the new host can date the recovery before the failure that the leader noticed.
    RunPeriod run = outages.get(found);
    boolean endedRun = run != null && run.noticedMs() == failure.atMs();
    return found.noticedMs() >= busy.fromMs() - QUIET_MS
        && found.noticedMs() <= busy.toMs()
        && (endedRun
            || found.endMs() >= (found.durationMs() > QUIET_MS ? busy.fromMs() : failure.atMs()));
  }

  /** Returns the outages noticed within a period that are long, or whose service is blocked. */
  private List<Interruption> lastingOutages(long fromMs, long toMs, List<String> blocked) {
    return interruptions.stream()
        .filter(outages::containsKey)
        .filter(
            each ->
                each.durationMs() > QUIET_MS
                    || (each.ongoing() && blocked.contains(each.service())))
        .filter(each -> each.noticedMs() >= fromMs && each.noticedMs() <= toMs)
        .toList();
  }

  /** Returns whether a member saw no cause of an incident, but found a service down after a gap. */
  public static boolean isInferred(Incident incident) {
    return incident.summary().equals(UNOBSERVED);
  }

  /** Returns whether this member missed the end of a run, and found the service down later. */
  private static boolean endedUnobserved(RunPeriod run) {
    return !run.unobserved().isEmpty()
        && run.unobserved().get(0).fromMs() <= run.toMs()
        && run.unobserved().get(0).toMs() <= run.downMs();
  }

  /** Adds incidents for the long outages whose cause was not recorded. */
  private void addUnexplainedOutages() {
    List<Interruption> remaining = lastingOutages(Long.MIN_VALUE, Long.MAX_VALUE, List.of());
    for (long noticedMs : remaining.stream().map(Interruption::noticedMs).sorted().toList()) {
      List<Interruption> found = lastingOutages(noticedMs, noticedMs + QUIET_MS, List.of());
      if (!found.isEmpty()) {
        long toMs = found.stream().mapToLong(Interruption::endMs).max().orElseThrow();
        TimelineEvent cause = new TimelineEvent(noticedMs, Kind.NEWS, "", UNOBSERVED, List.of());
        drafts.add(new Draft(cause, found, new BusyPeriod(noticedMs, toMs)));
      }
    }
  }

  private void findInterruptions() {
    Map<String, List<RunPeriod>> services =
        timeline.runPeriods().stream()
            .collect(Collectors.groupingBy(RunPeriod::service, TreeMap::new, Collectors.toList()));
    for (List<RunPeriod> periods : services.values()) {
      periods.sort(Comparator.comparingLong(RunPeriod::fromMs));
      RunPeriod last = periods.get(0);
      for (RunPeriod next : periods.subList(1, periods.size())) {
        addInterruption(last, next.node(), next.fromMs());
        last = BY_END.compare(next, last) >= 0 ? next : last;
      }
      addInterruption(last, "", timeline.toMs());
    }
    interruptions.sort(Comparator.comparingLong(Interruption::durationMs).reversed());
  }

  private void addInterruption(RunPeriod last, String node, long restoredMs) {
    long endMs = Math.min(restoredMs, last.neededMs());
    if (endMs <= last.toMs()) {
      return;
    }
    long noticedMs =
        Math.max(last.toMs(), Math.min(endMs, Math.min(last.noticedMs(), last.downMs())));
    String to = endMs == restoredMs ? node : Incident.ON_REQUEST;
    Interruption found =
        new Interruption(last.service(), last.node(), to, last.toMs(), noticedMs, endMs);
    interruptions.add(found);
    if (last.downMs() <= endMs && last.downMs() < last.neededMs()) {
      outages.put(found, last);
    }
  }

  /** A part of an interruption, in which the service was either down or in an unknown state. */
  private record Part(Interruption period, boolean down) {}

  /** Divides an interruption, so that unobserved time does not count as downtime. */
  private List<Part> partsOf(Interruption whole) {
    RunPeriod run = outages.get(whole);
    if (run == null) {
      return List.of(new Part(whole, false));
    }
    List<Part> parts = new ArrayList<>();
    Interruption rest = whole;
    for (Unobserved gap : run.unobserved()) {
      long fromMs =
          parts.isEmpty() && endedUnobserved(run)
              ? run.toMs()
              : Math.max(gap.fromMs(), rest.noticedMs());
      if (fromMs >= Math.min(gap.toMs(), whole.endMs())) {
        continue;
      }
      if (run.downMs() <= fromMs) {
        parts.add(new Part(rest.before(fromMs, Incident.UNOBSERVED), true));
        rest = rest.after(fromMs);
      }
      if (gap.toMs() > whole.endMs()) {
        parts.add(new Part(rest, false));
        return parts;
      }
      parts.add(new Part(rest.before(gap.toMs(), Incident.FOUND_DOWN), false));
      rest = rest.after(gap.toMs());
    }
    if (parts.isEmpty() || rest.durationMs() > 0 || rest.ongoing()) {
      parts.add(new Part(rest, true));
    }
    return parts;
  }

  private Incident incident(Draft draft) {
    long causeMs = draft.cause.atMs();
    List<Interruption> all = draft.interruptions;
    long fromMs = all.stream().mapToLong(Interruption::confirmedMs).reduce(causeMs, Math::min);
    boolean ongoing = all.stream().anyMatch(Interruption::ongoing);
    boolean quorate = TimelineBuilder.hasQuorum(timeline.events());
    // Without quorum, this member cannot see whether another partition has recovered a service.
    Predicate<Part> down = part -> part.down() && (quorate || !part.period().ongoing());
    List<Part> parts = all.stream().flatMap(each -> partsOf(each).stream()).toList();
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
        parts.stream().filter(down).map(Part::period).toList(),
        parts.stream().filter(down.negate()).map(Part::period).toList(),
        draft.events.stream().filter(each -> each.kind() == Kind.DECISION).toList(),
        longest(fromMs, draft.toMs),
        ongoing && !quorate ? "no quorum" : ongoing ? blocker(draft) : "",
        null);
  }

  /** Returns the latest cause of the first ongoing outage that has one; empty if none has. */
  private String blocker(Draft draft) {
    Map<String, String> latest = new HashMap<>();
    timeline.events().stream()
        .filter(event -> event.atMs() >= draft.cause.atMs())
        .flatMap(event -> event.causes().stream())
        .filter(Cause::down)
        .forEach(cause -> latest.put(cause.subject(), cause.sentence()));
    return draft.interruptions.stream()
        .filter(Interruption::ongoing)
        .map(each -> latest.get(each.service()))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse("");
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
