package io.rulemaker.node.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.analysis.history.IncidentFinder;
import io.rulemaker.analysis.history.TimelineBuilder;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.Timeline;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TimelineRetentionTest {
  private static final long BEGIN_MS = 1_795_000_000_000L;

  /** Without its outage, the second failure would be reported again as an incident of its own. */
  @Test
  void keepsIncidentIntactUntilAllOfItHasExpired() {
    TimelineBuilder builder = new TimelineBuilder(1_000);
    builder.runs(BEGIN_MS, Map.of("web", Set.of("n1")));
    builder.take(BEGIN_MS + 60_000, lossOf("n1"));
    builder.take(BEGIN_MS + 900_000, lossOf("n3"));
    builder.runs(BEGIN_MS + 901_000, Map.of("web", Set.of("n2")));
    long nowMs = BEGIN_MS + TimeUnit.DAYS.toMillis(1) + 120_000;
    Timeline all = builder.build().until(nowMs);
    List<Incident> incidents = IncidentFinder.in(all);
    assertEquals(1, incidents.size());

    builder.forget(new TimelineRetention(all, nowMs, incidents, List.of()).cutoffMs());

    assertEquals(incidents, IncidentFinder.in(builder.build().until(nowMs)));
  }

  private static Event lossOf(String node) {
    return new Event.MembershipChanged("n2", List.of(), List.of(node), List.of(), true);
  }
}
