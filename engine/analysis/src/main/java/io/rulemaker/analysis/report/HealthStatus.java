package io.rulemaker.analysis.report;

import io.rulemaker.cib.value.HealthScores;
import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;

/** The displayed health of a node: the worst value among its {@code #health} attributes (SO-9). */
public enum HealthStatus {
  GREEN,
  YELLOW,
  RED;

  public static HealthStatus of(Cluster cluster, Node node) {
    HealthStatus worst = GREEN;
    if (cluster.options().healthStrategy.equals("none")) {
      return worst;
    }
    for (Map.Entry<String, String> attribute : node.attributes.entrySet()) {
      if (attribute.getKey().startsWith("#health")) {
        HealthStatus health = of(cluster.options().healthColours, attribute.getValue());
        worst = health.compareTo(worst) > 0 ? health : worst;
      }
    }
    return worst;
  }

  private static HealthStatus of(HealthScores colours, String value) {
    for (HealthStatus status : values()) {
      if (status.name().equalsIgnoreCase(value)) {
        return status;
      }
    }
    OptionalInt score = Score.parse(value.toUpperCase(Locale.ROOT));
    if (score.isEmpty()) {
      return GREEN; // An attribute with an invalid score is ignored.
    }
    if (score.getAsInt() <= colours.red()) {
      return RED;
    }
    return colours.yellow() != colours.green() && score.getAsInt() <= colours.yellow()
        ? YELLOW
        : GREEN;
  }

  /** Returns the suffix for the node's status line; empty if the node is healthy. */
  public String suffix() {
    return this == GREEN ? "" : " (health is " + name() + ")";
  }
}
