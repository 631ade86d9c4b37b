package io.rulemaker.harness.sim;

import io.rulemaker.analysis.survive.DecisionDifference;
import io.rulemaker.common.TemporaryDirectory;
import io.rulemaker.controller.Recording;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.recording.RecordingHeader;
import io.rulemaker.scenarios.recording.RecordingReader;
import io.rulemaker.scenarios.recording.RecordingReplay;
import io.rulemaker.scenarios.recording.RecordingWriter;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.VirtualCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Records a cluster's events, corrupts the recording and replays it. The replay must either
 * complete or fail with a one-line error.
 */
record RecordingFuzzer(
    VirtualCluster cluster,
    SimulatedOperator operator,
    MessageFuzzer messages,
    RandomChoices random)
    implements RecordingReplay.Listener {
  /**
   * Records the cluster while it re-probes all resources, then replays {@code copies} corrupted
   * copies of the recording.
   */
  void replay(int copies) {
    Reply.Recorded firstPage = page(0, 0);
    List<Recording> lines = new ArrayList<>(firstPage.lines());
    operator.cleanUp(false);
    cluster.pass(10_000);
    lines.addAll(page(firstPage.term(), firstPage.last()).lines());
    if (lines.size() < 2) {
      throw new InvariantViolation("nothing was recorded");
    }
    for (int i = 0; i < copies; i++) {
      replay(lines);
    }
  }

  private Reply.Recorded page(long epoch, long after) {
    Reply[] answer = new Reply[1];
    cluster
        .leader()
        .service()
        .ask(new Command.GetRecording(epoch, after, false), reply -> answer[0] = reply);
    cluster.pass(1_000);
    if (answer[0] instanceof Reply.Recorded page) {
      return page;
    }
    throw new InvariantViolation("expected a recording, but got " + answer[0]);
  }

  private void replay(List<Recording> lines) {
    List<Recording> corrupted = new ArrayList<>();
    for (Recording line : lines) {
      if (random.percent(70)) {
        corrupted.add(line);
      } else {
        messages.corruptMessage(line).ifPresent(other -> corrupted.add((Recording) other));
      }
    }
    try (TemporaryDirectory directory = new TemporaryDirectory()) {
      Path file = directory.file("fuzzed.jsonl");
      try (RecordingWriter writer =
          new RecordingWriter(
              file, new RecordingHeader(RecordingHeader.FORMAT, 1, "odd", "", ""))) {
        writer.write("n1", corrupted);
      }
      try (RecordingReader reader = new RecordingReader(file, notice -> {})) {
        new RecordingReplay(PolicySet.builtIn(), this).run(reader);
      } catch (ScenarioException e) {
        if (e.getMessage().lines().count() != 1) {
          throw new InvariantViolation(
              "the error message spans several lines: '" + e.getMessage() + "'");
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void segment(Recording.SegmentBegun beginning) {}

  @Override
  public void decided(long atMs, Recording.Decided then, DecisionDifference difference) {}
}
