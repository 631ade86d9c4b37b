package io.rulemaker.cli.demo;

import io.rulemaker.controller.report.Cause;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.controller.report.Timeline.Code;
import io.rulemaker.controller.report.Timeline.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Turns successive timelines, which may come from different members, into one stream. */
final class DemoEvents {
  /** How long a decision and its actions are held back, because its causes are found later. */
  private static final long CAUSE_TIMEOUT_MS = 5_000;

  private final Set<Entry> reported = new HashSet<>();
  private Entry leader = new Entry(0, "", "");

  /** A line of the stream. */
  record Entry(long atMs, String kind, String text) {
    String line() {
      return "%tT  %-9s %s".formatted(atMs, kind, text);
    }
  }

  /** Returns the entries that no earlier call has returned, oldest first. */
  List<Entry> next(Timeline timeline, long nowMs) {
    List<Entry> entries = new ArrayList<>();
    for (Timeline.ExecutedAction action : timeline.actions()) {
      // Failures and fencing are also events.
      if (action.failure().isEmpty() && !action.resource().isEmpty()) {
        entries.add(
            new Entry(
                action.toMs(),
                "done",
                action.task() + " " + action.resource() + " on " + action.node()));
      }
    }
    long electedMs = 0;
    for (Timeline.TimelineEvent event : timeline.events()) {
      long atMs = event.atMs();
      if (event.code() == Code.LEADER_ELECTED) {
        electedMs = atMs;
        // A member that joins records the current leader as if it were new.
        if (atMs <= leader.atMs() || event.text().equals(leader.text())) {
          continue;
        }
        leader = new Entry(atMs, "event", event.text());
      } else if (event.code() == Code.NODE_JOINED && atMs == electedMs) {
        continue; // All members join a new leader.
      }
      if (event.kind() != Kind.DECISION) {
        entries.add(new Entry(atMs, "event", event.text()));
      } else if (event.causes().isEmpty() && nowMs - atMs < CAUSE_TIMEOUT_MS) {
        entries.removeIf(entry -> entry.atMs() > atMs);
        break;
      } else {
        // A member can lose the causes, so the bare actions count as reported with them.
        Collection<Entry> target = event.causes().isEmpty() ? entries : reported;
        event.details().forEach(action -> target.add(new Entry(atMs, "decision", action)));
      }
      for (Cause cause : event.causes()) {
        entries.add(
            cause.down()
                ? new Entry(atMs, "OUTAGE", cause.sentence())
                : new Entry(
                    atMs,
                    "decision",
                    cause.subject() + ": " + cause.what() + "  " + cause.because()));
      }
    }
    entries.sort(Comparator.comparingLong(Entry::atMs));
    entries.removeIf(entry -> !reported.add(entry));
    return entries;
  }
}
