package io.rulemaker.membership;

import static io.rulemaker.membership.ScriptedCluster.QuorumOption.TWO_NODE;

import java.util.Set;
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
    return new ScriptedCluster(cib(home, properties), "a", "b", "c");
  }

  /** Like {@link #three}, but with the members a to e. */
  static ScriptedCluster five(String home, String... properties) {
    return new ScriptedCluster(cib(home, properties), "a", "b", "c", "d", "e");
  }

  /** Returns a cluster of members a and b and a witness, with the tutorial's 2 s watchdogs. */
  static ScriptedCluster twoWithWitness(String home, String... properties) {
    // With freeze, an isolated member keeps db, so only its watchdog prevents a split brain.
    String cib =
        cib(
            home,
            Stream.concat(Stream.of("witness=w", "no-quorum-policy=freeze"), Stream.of(properties))
                .toArray(String[]::new));
    ScriptedCluster cluster = new ScriptedCluster(Set.of(TWO_NODE), cib, "a", "b");
    cluster.virtual.machines().forEach(machine -> machine.watchdog().forceTimeout(2_000));
    return cluster;
  }

  private static String cib(String home, String... properties) {
    String pairs =
        Stream.concat(Stream.of("stonith-watchdog-timeout=-1"), Stream.of(properties))
            .map(property -> property.split("="))
            .map(pair -> "<nvpair id='%1$s' name='%1$s' value='%2$s'/>".formatted(pair[0], pair[1]))
            .collect(Collectors.joining());
    return ScriptedCluster.cib(false, home).replaceFirst("<nvpair id=\"o1\".*/>", pairs);
  }
}
