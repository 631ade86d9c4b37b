package io.rulemaker.harness.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.analysis.survive.DecisionDifference;
import io.rulemaker.controller.Recording;
import io.rulemaker.harness.generate.SmallClusters;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scenarios.recording.RecordingHeader;
import io.rulemaker.scenarios.recording.RecordingReader;
import io.rulemaker.scenarios.recording.RecordingReplay;
import io.rulemaker.scenarios.recording.RecordingWriter;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.VirtualCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Records simulated clusters under faults, and verifies that replaying each recording produces the
 * same decisions in the same steps.
 */
@Tag("system")
class RecordedSimulationTest {
  private static final long START_MS = 1_767_225_600_000L;
  private static final long PAUSE_MS = 250;
  private static final int SEEDS = 25;

  @TempDir Path directory;

  private int decisions;
  private int segments;
  private int events;
  private final Set<Recording.Ending> endings = EnumSet.noneOf(Recording.Ending.class);

  @Test
  void replayReproducesRecordedDecisions() throws Exception {
    for (int seed = 1; seed <= SEEDS; seed++) {
      Path file = directory.resolve(seed + (seed % 2 == 0 ? ".jsonl" : ".jsonl.gz"));
      try (RecordingWriter writer =
          new RecordingWriter(
              file, new RecordingHeader(RecordingHeader.FORMAT, 1, "simulated", "", "a test"))) {
        new RecordedCluster(seed, writer).simulate();
      }
      assertReplayMatches(seed, file);
    }
    assertTrue(decisions > 10 * SEEDS, "only " + decisions + " decisions");
    assertTrue(events > decisions, "only " + events + " steps");
    assertTrue(segments > 2 * SEEDS, "only " + segments + " segments: no leader changed");
    assertEquals(EnumSet.allOf(Recording.Ending.class), endings);
  }

  private void assertReplayMatches(int seed, Path file) throws Exception {
    List<String> differences = new ArrayList<>();
    try (RecordingReader reader = new RecordingReader(file, differences::add)) {
      RecordingReplay.Result result =
          new RecordingReplay(
                  PolicySet.builtIn(),
                  new RecordingReplay.Listener() {
                    @Override
                    public void segment(Recording.SegmentBegun beginning) {}

                    @Override
                    public void decided(
                        long atMs, Recording.Decided then, DecisionDifference difference) {
                      if (!difference.none()) {
                        differences.add(atMs + ": " + then.transition() + " " + difference);
                      }
                    }
                  })
              .run(reader);
      decisions += result.decisions();
      segments += result.segments();
      events += result.steps();
      assertEquals(List.of(), differences, "seed " + seed);
      assertEquals(0, result.timingDifferences(), "seed " + seed);
      assertTrue(result.same());
    }
  }

  /**
   * A simulated cluster with injected faults, whose recording is fetched from any running member.
   */
  private final class RecordedCluster {
    private final RandomChoices random;
    private final VirtualCluster cluster;
    private final RandomFaults randomFaults;
    private final RecordingWriter writer;
    private long term;
    private long last;
    private int asked;

    RecordedCluster(int seed, RecordingWriter writer) {
      this.writer = writer;
      this.random = new RandomChoices(seed);
      List<String> nodes = List.of("n1", "n2", "n3");
      this.cluster =
          new VirtualCluster(
              RandomSettings.quorum(nodes, random.split()),
              PolicySet.builtIn(),
              SmallClusters.cib(seed, nodes, seed % 3 != 0),
              START_MS,
              random,
              null);
      this.randomFaults =
          new RandomFaults(
              cluster,
              new SimulatedOperator(cluster, random.split()),
              new ServiceTruth(cluster),
              random.split());
    }

    void simulate() {
      // With the default, most faults would be too brief to cause a decision.
      cluster.machines().forEach(machine -> machine.setLocalLossDetection(1_000));
      cluster.machines().forEach(cluster::boot);
      cluster.time().after(random.between(0, 30_000), this::ask);
      cluster.pass(25_000);
      cluster.setDecisionDuration(random.pick(List.of(0, 0, 700)));
      cluster.simulatedPolicies().injectRandomFailures(random.pick(List.of(0, 50)), random.split());
      randomFaults.plan(6, 60_000);
      cluster.pass(60_000);
      randomFaults.end();
      cluster.pass(30_000);
    }

    private void ask() {
      int question = ++asked;
      List<SimulatedMachine> serving =
          cluster.machines().stream().filter(SimulatedMachine::serves).toList();
      if (!serving.isEmpty()) {
        random
            .pick(serving)
            .service()
            .ask(new Command.GetRecording(term, last, false), reply -> answered(question, reply));
      }
      cluster.time().after(PAUSE_MS, this::ask);
    }

    private void answered(int question, Reply reply) {
      if (question == asked && reply instanceof Reply.Recorded page) {
        term = page.term();
        last = page.last();
        for (Recording line : page.lines()) {
          if (line instanceof Recording.StepTaken step) {
            endings.add(step.ending());
          }
        }
        try {
          writer.write(page.leader(), page.lines());
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    }
  }
}
