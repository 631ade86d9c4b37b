package io.rulemaker.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.report.Cause;
import io.rulemaker.scenarios.Check;
import io.rulemaker.scenarios.Scenario;
import io.rulemaker.scenarios.replay.CompletedAction;
import io.rulemaker.scenarios.replay.ReplayListener;
import io.rulemaker.scenarios.replay.ReplayResult;
import io.rulemaker.scenarios.replay.ResourceLocation;
import java.util.List;
import java.util.Locale;

/** Collects the replay of a scenario as JSON: its steps, their events, and the outcome. */
class ReplayJson implements ReplayListener {
  private final ObjectNode replay;
  private ObjectNode step;

  ReplayJson(ObjectNode replay) {
    this.replay = replay;
  }

  @Override
  public void begins(Scenario scenario) {
    replay.put("file", scenario.file()).put("title", scenario.title());
    if (scenario.start() != null) {
      replay.put("startMs", scenario.start().toEpochMilli());
    }
  }

  @Override
  public void step(long timeMs, int number, String title) {
    step = replay.withArray("steps").addObject();
    step.put("number", number).put("title", title).put("timeMs", timeMs);
  }

  private ObjectNode entry(long timeMs, String kind) {
    return step.withArray("timeline").addObject().put("timeMs", timeMs).put("kind", kind);
  }

  @Override
  public void happened(long timeMs, String what) {
    entry(timeMs, "event").put("text", what);
  }

  @Override
  public void isolated(long timeMs, List<String> nodes) {
    entry(timeMs, "isolation").putPOJO("nodes", nodes);
  }

  @Override
  public void decided(long timeMs, String partition, Effect.Decided decided, List<Cause> why) {
    ObjectNode entry = entry(timeMs, "decision").put("transition", decided.transition());
    if (!partition.isEmpty()) {
      entry.put("partition", partition);
    }
    decided.causes().forEach(cause -> entry.withArray("causes").add(cause));
    entry.put("actions", decided.actions());
    entry.putPOJO("does", why);
  }

  @Override
  public void acted(long timeMs, CompletedAction action) {
    ObjectNode entry = entry(timeMs, "action");
    entry.put("task", action.task());
    if (!action.resource().isEmpty()) {
      entry.put("resource", action.resource());
    }
    entry.put("node", action.node()).put("intervalMs", action.intervalMs());
    entry.put("ok", action.ok()).put("result", action.result());
  }

  @Override
  public void ended(long timeMs, Effect.TransitionEnded ending) {
    entry(timeMs, "transition")
        .put("transition", ending.transition())
        .put("outcome", ending.outcome().name().toLowerCase(Locale.ROOT));
  }

  @Override
  public void note(long timeMs, String text) {
    entry(timeMs, "note").put("text", text);
  }

  @Override
  public void converged(long timeMs, List<ResourceLocation> placements) {
    step.putPOJO("placement", placements);
  }

  @Override
  public void checked(Check check) {
    step.withArray("checks").addPOJO(check);
  }

  @Override
  public void over(ReplayResult result) {
    replay.put("passed", result.passed());
    replay.put("decisions", result.decisions()).put("actions", result.actions());
    replay.put("checks", result.checks()).put("virtualMs", result.virtualMs());
    replay.putPOJO("failures", result.failures());
  }
}
