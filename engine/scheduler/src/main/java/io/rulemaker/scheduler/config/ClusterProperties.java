package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.OptionAliases;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Options;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The effective cluster options of a CIB at a given time (CF-17 to CF-19, CF-25), for code that
 * needs them outside of a decision.
 */
public final class ClusterProperties {
  /** The default of {@code shutdown-escalation}, in ms. */
  public static final long DEFAULT_SHUTDOWN_ESCALATION_MS = 20 * 60_000L;

  /** The property that is set while the services restart for an upgrade. */
  public static final String UPGRADE = "cluster-upgrade";

  private final Map<String, String> texts = new LinkedHashMap<>();

  private ClusterProperties() {}

  /**
   * Reads the cluster options of a CIB.
   *
   * @param now the time at which rules are evaluated, in epoch seconds
   */
  public static ClusterProperties of(Element cib, long now) {
    ClusterProperties properties = new ClusterProperties();
    Cluster cluster = new Cluster(cib, now, PolicySet.builtIn());
    merge(cluster, properties.texts);
    return properties;
  }

  static void merge(Cluster cluster, Map<String, String> into) {
    Element section = cluster.document.section("crm_config");
    NvSets.merge(
        cluster, section, "cluster_property_set", RuleInput.none(), into, "cib-bootstrap-options");
    OptionAliases.resolve(into);
  }

  /** Returns the raw value of an option, or empty if it is not set. */
  public Optional<String> text(String name) {
    return Optional.ofNullable(texts.get(name));
  }

  /** Returns the raw value of an option, or null if it is not set. */
  public String value(String name) {
    return texts.get(name);
  }

  /** Returns the parsed options, in which defaults replace the invalid values. */
  public Options options() {
    return new Options(texts, (problem, remedy) -> {});
  }

  public BrokerOutagePolicy brokerOutagePolicy() {
    return new BrokerOutagePolicy(texts);
  }

  public boolean fencingEnabled() {
    return options().fencingEnabled;
  }

  /** Returns whether a node that stays without quorum is reset, by its watchdog or by a device. */
  public boolean selfFencesWithoutQuorum() {
    WatchdogOptions watchdog = new WatchdogOptions(texts::get);
    return fencingEnabled()
        && (watchdog.isActive()
            || watchdog.noQuorumPolicyIs("fence")
            || watchdog.noQuorumPolicyIs("suicide"));
  }

  /** Returns a boolean option, or the given default if it is absent or invalid. */
  public boolean flag(String name, boolean otherwise) {
    return Booleans.parse(texts.get(name)).orElse(otherwise);
  }

  /** Returns a duration option in ms, or the given default if it is absent or invalid. */
  public long durationMs(String name, long otherwise) {
    return Durations.interval(texts.get(name)).orElse(otherwise);
  }

  /**
   * Returns how long a node waits for its resources to stop before it leaves anyway, in ms (L-2).
   */
  public long shutdownEscalationMs() {
    return durationMs("shutdown-escalation", DEFAULT_SHUTDOWN_ESCALATION_MS);
  }
}
