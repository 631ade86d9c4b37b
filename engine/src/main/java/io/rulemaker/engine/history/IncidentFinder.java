package io.rulemaker.engine.history;

import static io.rulemaker.engine.history.Incident.QUIET_MS;

import io.rulemaker.engine.history.Incident.Outage;
import io.rulemaker.engine.history.Timeline.Act;
import io.rulemaker.engine.history.Timeline.Happening;
import io.rulemaker.engine.history.Timeline.Kind;
import io.rulemaker.engine.history.Timeline.Stay;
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
final class IncidentFinder {
  private final Timeline timeline;
  private final List<Gap> gaps;
  private final List<Draft> drafts = new ArrayList<>();

  IncidentFinder(Timeline timeline) {
    this.timeline = timeline;
    this.gaps = gaps(timeline);
  }

  /** A period during which a service should have been running but was not. */
  private record Gap(Stay last, String to, long endMs) {
    Outage outage() {
      return new Outage(last.service(), last.node(), to, endMs - last.toMs());
    }
  }

  /** A period of continuous cluster activity. */
  private record Busy(long fromMs, long toMs, List<Happening> happenings) {
    List<Happening> of(Kind kind) {
      return happenings.stream().filter(each -> each.kind() == kind).toList();
    }
  }

  /** An incident under construction, which later busy periods may extend. */
  private static final class Draft {
    final Happening cause;
    final List<Gap> gaps;
    final List<Happening> happenings = new ArrayList<>();
    long toMs;

    Draft(Happening cause, List<Gap> gaps, Busy busy) {
      this.cause = cause;
      this.gaps = gaps;
      this.toMs = gaps.stream().mapToLong(Gap::endMs).max().orElse(0);
      add(busy);
    }

    void add(Busy busy) {
      toMs = Math.max(toMs, busy.toMs());
      busy.happenings().stream()
          .filter(each -> each.atMs() >= cause.atMs())
          .forEach(happenings::add);
    }
  }

  List<Incident> find() {
    for (Busy busy : busyPeriods()) {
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

  private List<Busy> busyPeriods() {
    List<long[]> all = new ArrayList<>();
    timeline.happenings().stream()
        .filter(each -> each.kind() != Kind.NEWS)
        .forEach(each -> all.add(new long[] {each.atMs(), each.atMs()}));
    timeline.acts().forEach(each -> all.add(new long[] {each.fromMs(), each.toMs()}));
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

  private Busy busy(long fromMs, long toMs) {
    return new Busy(
        fromMs,
        toMs,
        timeline.happenings().stream()
            .filter(each -> each.atMs() >= fromMs && each.atMs() <= toMs)
            .toList());
  }

  /** Returns the incident that begins in a busy period; null if none does. */
  private Draft draft(Busy busy) {
    List<Happening> failures = busy.of(Kind.FAILURE);
    if (!failures.isEmpty()) {
      return new Draft(failures.get(0), gapsSince(failures.get(0).atMs(), busy.toMs()), busy);
    }
    // A move also interrupts a service, but restores it before the cluster becomes idle.
    List<Gap> lost =
        gapsSince(busy.fromMs(), busy.toMs()).stream()
            .filter(gap -> gap.endMs() > busy.toMs() && gap.outage().ms() > QUIET_MS)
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
  private List<Gap> gapsSince(long fromMs, long toMs) {
    return gaps.stream()
        .filter(gap -> gap.last().toMs() >= fromMs - QUIET_MS && gap.last().toMs() <= toMs)
        .filter(gap -> gap.endMs() >= fromMs)
        .toList();
  }

  private static List<Gap> gaps(Timeline timeline) {
    Map<String, List<Stay>> services = new TreeMap<>();
    for (Stay stay : timeline.stays()) {
      services.computeIfAbsent(stay.service(), each -> new ArrayList<>()).add(stay);
    }
    List<Gap> gaps = new ArrayList<>();
    for (List<Stay> stays : services.values()) {
      stays.sort(Comparator.comparingLong(Stay::fromMs));
      Stay last = stays.get(0);
      for (Stay next : stays.subList(1, stays.size())) {
        add(gaps, last, next.node(), next.fromMs());
        last = next.toMs() > last.toMs() ? next : last;
      }
      if (last.toMs() != Timeline.LASTS) {
        add(gaps, last, "", timeline.toMs());
      }
    }
    gaps.sort(Comparator.comparingLong((Gap gap) -> gap.outage().ms()).reversed());
    return gaps;
  }

  private static void add(List<Gap> gaps, Stay last, String to, long backMs) {
    boolean needed = last.neededMs() >= backMs;
    long endMs = needed ? backMs : last.neededMs();
    if (endMs > last.toMs()) {
      gaps.add(new Gap(last, needed ? to : Incident.ON_REQUEST, endMs));
    }
  }

  private Incident incident(Draft draft) {
    long fromMs = draft.cause.atMs();
    List<Outage> outages = draft.gaps.stream().map(Gap::outage).toList();
    boolean lasts = outages.stream().anyMatch(outage -> outage.to().isEmpty());
    return new Incident(
        Instant.ofEpochSecond(Math.floorDiv(fromMs, 1000L)).toString(),
        fromMs,
        draft.toMs,
        draft.cause.subject(),
        draft.cause.text(),
        draft.happenings.stream()
            .filter(each -> each.kind() == Kind.FAILURE)
            .map(Happening::text)
            .distinct()
            .toList(),
        outages,
        draft.happenings.stream().filter(each -> each.kind() == Kind.DECISION).toList(),
        longest(fromMs, draft.toMs),
        lasts && !TimelineBuilder.hasQuorum(timeline.happenings()) ? TimelineBuilder.NO_QUORUM : "",
        null);
  }

  private String longest(long fromMs, long toMs) {
    return timeline.acts().stream()
        .filter(act -> act.fromMs() >= fromMs && act.toMs() <= toMs && act.toMs() > act.fromMs())
        .max(Comparator.comparingLong(act -> act.toMs() - act.fromMs()))
        .map(IncidentFinder::words)
        .orElse("");
  }

  private static String words(Act act) {
    String what = act.resource().isEmpty() ? act.task() : act.task() + " of " + act.resource();
    return what + " on " + act.node() + " took " + Incident.seconds(act.toMs() - act.fromMs());
  }
}
