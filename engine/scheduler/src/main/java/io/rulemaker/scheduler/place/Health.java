package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Score;
import io.rulemaker.rules.Conclusions;
import io.rulemaker.rules.place.HealthScore;
import io.rulemaker.rules.place.HealthTolerated;
import io.rulemaker.rules.place.NodeHealth;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Discovery;
import io.rulemaker.scheduler.model.LocationPreference;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;

/** Converts node health to location preferences for every top-level resource (PL-9, H-1). */
final class Health {
  private static final String PREFIX = "#health";

  private Health() {}

  /** Adds a fact for each node with a non-zero health score. */
  static void addFacts(Cluster cluster, PlaceFacts facts) {
    String strategy = cluster.options().healthStrategy;
    if (strategy.equals("none")) {
      return;
    }
    for (Node node : cluster.nodes) {
      int health = 0;
      for (Map.Entry<String, String> attribute : node.attributes.entrySet()) {
        if (attribute.getKey().startsWith(PREFIX)) {
          OptionalInt score = cluster.options().score(attribute.getValue());
          health = Score.add(health, score.orElse(0));
        }
      }
      if (strategy.equals("progressive")) {
        health = Score.add(cluster.options().healthBase, health);
      }
      if (health != 0) {
        facts.add(new NodeHealth(node.name, strategy, health));
      }
    }
  }

  /**
   * Adds one location preference per resource and source, containing the health scores of all
   * nodes.
   */
  static void apply(Cluster cluster, Conclusions conclusions, ConclusionApplier applier) {
    Set<String> tolerated = new HashSet<>();
    conclusions.of(HealthTolerated.class).forEach(node -> tolerated.add(node.node()));
    Map<String, Map<Node, Integer>> all = new TreeMap<>();
    Map<String, Map<Node, Integer>> untolerated = new TreeMap<>();
    for (HealthScore health : conclusions.of(HealthScore.class)) {
      String source = applier.source(health, health.source());
      Node node = applier.node(source, health.node());
      if (node != null) {
        for (var table :
            tolerated.contains(health.node()) ? List.of(all) : List.of(all, untolerated)) {
          table
              .computeIfAbsent(source, any -> new LinkedHashMap<>())
              .merge(node, Score.clamp(health.score()), Score::add);
        }
      }
    }
    for (Resource resource : cluster.resources) {
      boolean tolerant = Booleans.isTrue(resource.config.meta("allow-unhealthy-nodes"));
      (tolerant ? untolerated : all)
          .forEach(
              (source, scores) ->
                  cluster.prefer(
                      new LocationPreference(
                          source, resource, scores, Role.UNKNOWN, Discovery.ALWAYS)));
    }
  }
}
