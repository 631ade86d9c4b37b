package io.rulemaker.analysis.report;

import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Options;
import java.util.Locale;
import java.util.Map;

/** The displayed health of a node: the worst value among its {@code #health} attributes (SO-9). */
public enum HealthStatus {
  GREEN,
  YELLOW,
  RED;

  /** Returns the health of a node. */
  public static HealthStatus of(Cluster cluster, Node node) {
    HealthStatus worst = GREEN;
    if (cluster.options().healthStrategy.equals("none")) {
      return worst;
    }
    for (Map.Entry<String, String> attribute : node.attributes.entrySet()) {
      if (attribute.getKey().startsWith("#health")) {
        HealthStatus health = of(cluster.options(), attribute.getValue());
        worst = health.compareTo(worst) > 0 ? health : worst;
      }
    }
    return worst;
  }

  private static HealthStatus of(Options options, String value) {
    switch (value.toLowerCase(Locale.ROOT)) {
      case "red":
        return RED;
      case "yellow":
        return YELLOW;
      case "green":
        return GREEN;
      default:
        break;
    }
    Integer score = number(value);
    if (score == null) {
      return GREEN;
    }
    if (score <= options.healthColours.red()) {
      return RED;
    }
    return options.healthColours.yellow() != options.healthColours.green()
            && score <= options.healthColours.yellow()
        ? YELLOW
        : GREEN;
  }

  private static Integer number(String value) {
    switch (value.toUpperCase(Locale.ROOT)) {
      case "INFINITY", "+INFINITY":
        return Score.INFINITY;
      case "-INFINITY":
        return -Score.INFINITY;
      default:
        break;
    }
    try {
      return Score.clamp(Long.parseLong(value.trim()));
    } catch (NumberFormatException e) {
      return null; // not a valid score, so the attribute is ignored
    }
  }

  /** Returns the suffix for the node's status line; empty if the node is healthy. */
  String suffix() {
    return this == GREEN ? "" : " (health is " + name() + ")";
  }
}
