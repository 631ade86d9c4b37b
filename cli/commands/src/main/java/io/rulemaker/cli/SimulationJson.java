package io.rulemaker.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.admin.status.StatusJson;
import io.rulemaker.analysis.simulate.EffectiveTime;
import io.rulemaker.analysis.simulate.SimulationListener;
import io.rulemaker.cib.value.Score;
import io.rulemaker.controller.status.ActionNames;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.place.ScoreListener;
import io.rulemaker.scheduler.summary.TransitionSummary;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.Locale;
import java.util.function.Consumer;

/** Collects the output of a simulation into one JSON document. */
final class SimulationJson implements SimulationListener {

  private final ObjectNode root = JsonNodeFactory.instance.objectNode();
  private final boolean withScores;
  private final Consumer<String> errors;

  /**
   * Creates a collector that passes errors to {@code errors} and also adds them to the document.
   */
  SimulationJson(boolean withScores, Consumer<String> errors) {
    this.withScores = withScores;
    this.errors = errors;
  }

  ObjectNode document() {
    return root;
  }

  @Override
  public void current(Cluster cluster, EffectiveTime time) {
    putTime(time);
    root.set("current", StatusJson.of(cluster));
  }

  @Override
  public void modified(String line) {
    root.withArray("modifications").add(line);
  }

  @Override
  public void modificationsDone(Cluster cluster, EffectiveTime time) {
    putTime(time);
    root.set("modified", StatusJson.of(cluster));
  }

  private void putTime(EffectiveTime time) {
    root.putObject("time")
        .put("epochSeconds", time.epochSeconds())
        .put("source", time.source().name().toLowerCase(Locale.ROOT));
  }

  @Override
  public ScoreListener scheduling() {
    if (!withScores) {
      return ScoreListener.NONE;
    }
    ArrayNode scores = root.putArray("scores");
    return new ScoreListener() {
      @Override
      public void allocation(String phase, Resource resource, Node node, int score) {
        put(
            scores.addObject().put("kind", "allocation").put("phase", phase),
            resource,
            node,
            score);
      }

      @Override
      public void promotion(Resource instance, Node node, int score) {
        put(scores.addObject().put("kind", "promotion"), instance, node, score);
      }

      private void put(ObjectNode entry, Resource resource, Node node, int score) {
        entry.put("resource", resource.id).put("node", node == null ? null : node.name);
        entry.put("score", Score.text(score));
      }
    };
  }

  @Override
  public void decided(Decision decision) {
    ObjectNode summary = root.putObject("summary");
    ArrayNode fencings = summary.putArray("fencing");
    for (TransitionSummary.Fencing fencing : decision.summary().fencings()) {
      fencings
          .addObject()
          .put("action", fencing.action())
          .put("node", fencing.node().name)
          .put("reason", fencing.reason());
    }
    ArrayNode rows = summary.putArray("resources");
    for (TransitionSummary.Row row : decision.summary().rows()) {
      rows.addObject()
          .put("kind", row.kind())
          .put("resource", row.resource().id)
          .put("role", row.role().text())
          .put("nextRole", row.nextRole().text())
          .put("from", row.from() == null ? null : row.from().name)
          .put("to", row.to() == null ? null : row.to().name)
          .put("reason", row.reason())
          .put("blocked", row.blocked());
    }
  }

  @Override
  public void executing() {
    root.putArray("actions");
  }

  @Override
  public void executed(GraphAction action, ActionNames names) {
    ObjectNode node =
        root.withArray("actions")
            .addObject()
            .put("id", action.id())
            .put("kind", action.kind().name().toLowerCase(Locale.ROOT))
            .put("task", action.task())
            .put("key", action.key())
            .put("node", action.node());
    if (action.primitive() != null) {
      node.put("resource", action.primitive().id());
    }
    if (action.intervalMs() > 0) {
      node.put("intervalMs", action.intervalMs());
    }
    node.put("text", names.line(action));
  }

  @Override
  public void executionNote(String line) {
    root.withArray("executionNotes").add(line);
  }

  @Override
  public void revised(Cluster cluster, EffectiveTime time) {
    root.set("revised", StatusJson.of(cluster));
  }

  @Override
  public void error(String line) {
    errors.accept(line);
    root.withArray("notices").add(line);
  }
}
