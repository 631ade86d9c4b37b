package io.rulemaker.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.analysis.history.TimelineBuilder;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.report.Cause;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.scenarios.Scenario;
import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.recording.RecordingReader;
import io.rulemaker.simulator.Timing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Builds a timeline, in addition to the JSON report, while a scenario is replayed. */
final class ReplayTimeline extends ReplayJson {
  private TimelineBuilder builder;

  ReplayTimeline(ObjectNode replay) {
    super(replay);
  }

  static Timeline ofRecording(Path file) throws IOException, ScenarioException {
    TimelineBuilder builder = new TimelineBuilder(Timing.USUAL.lossMs());
    try (RecordingReader reader = new RecordingReader(file, notice -> {})) {
      for (var line = reader.next(); line != null; line = reader.next()) {
        builder.take(line);
      }
    }
    return builder.build();
  }

  Timeline timeline() {
    return builder.build();
  }

  @Override
  public void begins(Scenario scenario) {
    super.begins(scenario);
    builder = new TimelineBuilder(scenario.timing().lossMs());
  }

  @Override
  public void resumes(Map<String, Set<String>> places) {
    builder.runs(0, places);
  }

  @Override
  public void onMessage(long timeMs, Message message) {
    if (!(message instanceof Effect.Decided)) {
      builder.take(timeMs, message);
    }
  }

  @Override
  public void decided(long timeMs, String partition, Effect.Decided decided, List<Cause> why) {
    super.decided(timeMs, partition, decided, why);
    String causes =
        (partition.isEmpty() ? "" : partition + ": ") + String.join("; ", decided.causes());
    builder.take(
        timeMs,
        new Effect.Decided(
            decided.transition(), List.of(causes), decided.summary(), decided.actions()));
  }

  @Override
  public void happened(long timeMs, String what) {
    super.happened(timeMs, what);
    builder.addClusterEvent(timeMs, what);
  }
}
