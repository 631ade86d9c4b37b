package io.rulemaker.scheduler.place;

import static io.rulemaker.scheduler.place.PlacementRun.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.PlacementRecorder;
import io.rulemaker.scheduler.model.PlacementRecorder.Criterion;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that placement records the reasons for its decisions. */
class PlacementRecorderTest {
  private final List<String> reported = new ArrayList<>();

  private final PlacementRecorder recorder =
      new PlacementRecorder() {
        @Override
        public void contributed(Resource resource, Node node, int score, String source) {
          reported.add(resource + " " + node + " +" + score + " " + source);
        }

        @Override
        public void colocated(
            Resource resource,
            Colocation by,
            Node node,
            int before,
            int after,
            boolean isPreference) {
          String why = isPreference ? " by " + by.dependent() : " with " + by.primary();
          reported.add(resource + " " + node + " " + before + ">" + after + why);
        }

        @Override
        public void colocationSkipped(Resource resource, Colocation by) {
          reported.add(resource + " without " + by.id());
        }

        @Override
        public void chosen(Resource resource, Node node, Node over, Criterion by) {
          reported.add(resource + " on " + node + " over " + over + " " + by);
        }
      };

  private List<String> run(PlacementRun run) {
    run.recordedBy(recorder).run();
    return reported;
  }

  private void assertRecorded(String... lines) {
    for (String line : lines) {
      assertTrue(reported.contains(line), line + " in " + reported);
    }
  }

  @Test
  void recordsSourceOfEachScoreContribution() {
    run(
        new PlacementRun(2)
            .resources(primitive("A", "resource-stickiness", "4"), primitive("B"))
            .location("A", 2, 7)
            .location("B", 2, 9)
            .colocation("B", "A", "INFINITY")
            .running(1, "A"));
    assertRecorded(
        "A node2 +7 loc-A-2",
        "A node1 +4 stickiness",
        "A node2 7>16 by B",
        "A on node2 over node1 SCORE",
        "B node1 0>-1000000 with A",
        "B on node2 over node1 SCORE");
  }

  @Test
  void recordsDecidingCriterion() {
    run(
        new PlacementRun(2)
            .resources(primitive("A"), primitive("B"), primitive("C"))
            .running(2, "C"));
    assertEquals(
        List.of(
            "A on node1 over node2 NAME",
            "B on node2 over node1 FEWER_RESOURCES",
            "C on node2 over node1 CURRENT_NODE"),
        reported);
  }

  @Test
  void recordsSkippedColocation() {
    run(new PlacementRun(1).resources(primitive("A"), primitive("B")).colocation("B", "A", -5));
    assertRecorded("B without B-A", "B on node1 over null ONLY_NODE");
  }
}
