package io.rulemaker.cli;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.analysis.survive.DecisionDifference;
import io.rulemaker.cli.console.Output;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.Recording.SegmentBegun;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.recording.RecordingReader;
import io.rulemaker.scenarios.recording.RecordingReplay;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/**
 * Replays the decisions of a recording, printing each one as text and collecting all of them as
 * JSON.
 */
final class RecordingPrinter implements RecordingReplay.Listener {
  private final Output output;
  private final boolean onlyDifferences;
  private final ObjectNode json;
  private boolean recordedWithCustomPolicies;

  RecordingPrinter(Output output, boolean onlyDifferences, ObjectNode json) {
    this.output = output;
    this.onlyDifferences = onlyDifferences;
    this.json = json;
  }

  /**
   * Replays a recording with the given custom policies, and returns true if every decision matches
   * the recorded one.
   */
  boolean run(Path file, List<Path> policies) throws IOException, ScenarioException {
    PolicySet policySet = EffectivePolicies.of(List.of(), policies);
    RecordingReplay.Result result;
    try (RecordingReader reader = new RecordingReader(file, output.console::warn)) {
      String cluster = reader.header().cluster();
      String started = reader.header().begun();
      json.put("file", file.toString()).put("cluster", cluster).put("begun", started);
      detail("Recording " + file + " of cluster " + cluster + ", started " + started);
      result = new RecordingReplay(policySet, this).run(reader);
    }
    if (result.segments() == 0) {
      throw INVALID_INPUT.exception(
          "%s: the recording is empty: no transition completed while it was recorded", file);
    }
    json.put("passed", result.same());
    json.put("steps", result.steps()).put("differences", result.differences());
    String counts = result.decisions() + " decisions in " + result.steps() + " steps";
    if (result.same()) {
      output.progress("SAME  " + file + ": " + counts + " match the recording");
    } else {
      output.progress("DIFFERENT  " + file + ": " + result.differences() + " of " + counts);
      if (recordedWithCustomPolicies && policies.isEmpty()) {
        output.progress("      If the leader had local policy files, pass them with --policies.");
      }
    }
    return result.same();
  }

  @Override
  public void segment(SegmentBegun segment) {
    int custom = segment.ownPolicies();
    recordedWithCustomPolicies |= custom > 0;
    String leader = segment.controller().node();
    long term = segment.controller().term();
    entry("segments", segment.atMs())
        .put("leader", leader)
        .put("term", term)
        .put("ownPolicies", custom);
    String rules = custom == 0 ? "" : ", with " + custom + " custom rules";
    detail(time(segment.atMs()) + "  " + leader + " is the leader in term " + term + rules);
  }

  @Override
  public void decided(long atMs, Recording.Decided recorded, DecisionDifference difference) {
    ObjectNode decision = entry("decisions", atMs);
    decision.put("transition", recorded.transition()).put("same", difference.none());
    decision.putPOJO("causes", recorded.causes()).putPOJO("summary", recorded.summary());
    String heading = time(atMs) + "  decision " + recorded.transition();
    String causes = String.join("; ", recorded.causes());
    if (difference.none()) {
      detail(heading + "  same       " + causes);
      recorded.summary().forEach(action -> detail("      " + action.strip()));
      return;
    }
    decision.putPOJO("onlyThen", difference.onlyThen()).putPOJO("onlyNow", difference.onlyNow());
    decision.put("onlyInDetail", difference.onlyInDetail());
    output.progress(heading + "  DIFFERENT  " + causes);
    difference.onlyThen().forEach(action -> output.progress("    recorded: " + action));
    difference.onlyNow().forEach(action -> output.progress("    replayed: " + action));
    if (difference.onlyInDetail()) {
      output.progress("    the same actions with different parameters or ordering");
    }
  }

  private ObjectNode entry(String list, long atMs) {
    return json.withArray(list).addObject().put("at", time(atMs));
  }

  private void detail(String line) {
    if (!onlyDifferences) {
      output.progress(line);
    }
  }

  private static String time(long atMs) {
    return Instant.ofEpochMilli(atMs).toString();
  }
}
