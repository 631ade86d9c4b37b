package io.rulemaker.cli.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.controller.report.Cause;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.controller.report.Timeline.Code;
import io.rulemaker.controller.report.Timeline.Kind;
import io.rulemaker.controller.report.Timeline.TimelineEvent;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the order and uniqueness of the demo's event stream. */
class DemoEventsTest {
  private static final TimelineEvent DECISION =
      new TimelineEvent(10, Kind.DECISION, "", "n2 was lost", List.of("Start web ( n3 )"));

  private final DemoEvents stream = new DemoEvents();

  @Test
  void holdsBackLaterEventsUntilDecisionHasCauses() {
    TimelineEvent later = event(20, Code.NODE_JOINED, "n2 joined");
    TimelineEvent explained =
        DECISION.with(List.of(new Cause("web", "Start ( n3 )", null, null, "by rule")));

    assertEquals(List.of(), next(30, DECISION, later));
    assertEquals(List.of("web: Start ( n3 )  by rule", "n2 joined"), next(40, explained, later));
    assertEquals(List.of(), next(50, explained, later));
    // A restarted member can have the decision without its causes.
    assertEquals(List.of(), next(60_000, DECISION, later));
  }

  @Test
  void reportsDecisionWhoseCausesNeverArrive() {
    assertEquals(DECISION.details(), next(60_000, DECISION));
  }

  @Test
  void reportsElectionOnceAcrossMembers() {
    assertEquals(
        List.of("n1 leads"),
        next(
            30,
            event(10, Code.LEADER_ELECTED, "n1 leads"),
            event(10, Code.NODE_JOINED, "n3 joined")));
    assertEquals(List.of(), next(30, event(20, Code.LEADER_ELECTED, "n1 leads")));
  }

  private static TimelineEvent event(long atMs, Code code, String text) {
    return new TimelineEvent(atMs, Kind.NEWS, code, "", text, List.of(), List.of(), null);
  }

  private List<String> next(long nowMs, TimelineEvent... events) {
    return stream
        .next(new Timeline(0, nowMs, List.of(events), List.of(), List.of()), nowMs)
        .stream()
        .map(DemoEvents.Entry::text)
        .toList();
  }
}
