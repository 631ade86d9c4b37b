package io.rulemaker.membership;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds scripted clusters that have watchdogs and no fence device. */
final class WatchdogClusters {
  private WatchdogClusters() {}

  /**
   * Returns a cluster of members a, b and c, all powered off.
   *
   * @param home the node that the resource db prefers
   * @param properties additional cluster properties, each as {@code name=value}
   */
  static ScriptedCluster three(String home, String... properties) {
    String pairs =
        Stream.concat(Stream.of("stonith-watchdog-timeout=10s"), Stream.of(properties))
            .map(property -> property.split("="))
            .map(pair -> "<nvpair id='%1$s' name='%1$s' value='%2$s'/>".formatted(pair[0], pair[1]))
            .collect(Collectors.joining());
    String cib = ScriptedCluster.cib(false, home).replaceFirst("<nvpair id=\"o1\".*/>", pairs);
    return new ScriptedCluster(false, false, cib, "a", "b", "c");
  }
}
