package io.rulemaker.analysis.report;

import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.place.ScoreListener;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Formats assignment scores as lines of text (SO-40).
 *
 * @param scores whether to output allocation and promotion scores
 * @param utilization whether to output capacities and utilization
 * @param lines receives the lines as they are produced
 */
public record ScoreFormatter(boolean scores, boolean utilization, Consumer<String> lines)
    implements ScoreListener {

  @Override
  public void allocation(String phase, Resource resource, Node node, int score) {
    if (scores) {
      lines.accept(
          "%s: %s allocation score on %s: %s"
              .formatted(phase, resource.id, node.name, Score.text(score)));
    }
  }

  @Override
  public void promotion(Resource instance, Node node, int score) {
    if (scores) {
      String where = node == null ? "(inactive)" : "on " + node.name;
      lines.accept(instance.id + " promotion score " + where + ": " + Score.text(score));
    }
  }

  @Override
  public void capacity(String when, Node node, Map<String, Integer> values) {
    if (utilization) {
      lines.accept(when + ": " + node.name + " capacity:" + pairs(values));
    }
  }

  @Override
  public void utilization(Resource resource, Node node) {
    if (utilization) {
      String subject = resource.id + " utilization on " + node.name;
      lines.accept(
          "pcmk__assign_resource: " + subject + ":" + pairs(resource.config.utilization()));
    }
  }

  private static String pairs(Map<String, Integer> values) {
    StringBuilder text = new StringBuilder();
    new TreeMap<>(values)
        .forEach((name, value) -> text.append(' ').append(name).append('=').append(value));
    return text.toString();
  }
}
