package io.rulemaker.engine.config;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.model.Cluster;
import io.rulemaker.engine.model.Options;
import io.rulemaker.engine.value.Booleans;
import io.rulemaker.engine.value.Durations;
import io.rulemaker.rules.PolicySet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The effective cluster options of a document at a time (CF-17 to CF-19, CF-25), for code that
 * needs them outside of a decision.
 */
public final class ClusterProperties {
  private final Map<String, String> texts = new LinkedHashMap<>();

  private ClusterProperties() {}

  /**
   * Reads the options in a document.
   *
   * @param now the time, epoch seconds
   */
  public static ClusterProperties of(Element cib, long now) {
    ClusterProperties properties = new ClusterProperties();
    Cluster cluster = new Cluster(cib, now, PolicySet.builtIn());
    merge(cluster, properties.texts);
    return properties;
  }

  /** Merges the sets of options of a cluster into a table. */
  static void merge(Cluster cluster, Map<String, String> into) {
    Element section = cluster.document.section("crm_config");
    NvSets.merge(
        cluster, section, "cluster_property_set", RuleInput.none(), into, "cib-bootstrap-options");
  }

  /** The value as it is written; empty if it is not set. */
  public Optional<String> text(String name) {
    return Optional.ofNullable(texts.get(name));
  }

  /** Returns the value as it is written, or null if it is not set. */
  public String value(String name) {
    return texts.get(name);
  }

  /** Returns whether lost nodes are fenced. */
  public boolean fencingEnabled() {
    return new Options(texts, (problem, remedy) -> {}).fencingEnabled;
  }

  /** A boolean; a default if it is absent or invalid. */
  public boolean flag(String name, boolean otherwise) {
    return Booleans.parse(texts.get(name)).orElse(otherwise);
  }

  /** A duration in ms; a default if it is absent or invalid. */
  public long durationMs(String name, long otherwise) {
    return Durations.interval(texts.get(name)).orElse(otherwise);
  }
}
