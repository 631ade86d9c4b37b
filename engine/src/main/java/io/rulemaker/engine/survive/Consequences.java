package io.rulemaker.engine.survive;

import io.rulemaker.engine.fence.FenceDeviceCoverage;
import io.rulemaker.engine.model.Cluster;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Determines the consequences of a simulated failure for the services of a cluster.
 *
 * @param cluster the cluster before the failure
 * @param services the nodes of each service before the failure
 * @param disks see {@link SharedDisks}
 */
record Consequences(Cluster cluster, Map<String, Set<String>> services, List<List<String>> disks) {

  /**
   * Returns the forecast for failures that no monitor detects, to which the cluster does not react.
   */
  FailureForecast unseen(FailureCase loss) {
    Map<Boolean, List<String>> gone =
        loss.failed().stream()
            .filter(services::containsKey)
            .sorted()
            .collect(Collectors.partitioningBy(name -> services.get(name).size() == 1));
    return new FailureForecast(
        loss.name(),
        gone.get(true),
        Map.of(),
        List.of(),
        gone.get(false),
        List.of(),
        List.of(),
        null,
        "a monitor: nothing notices that it failed");
  }

  /**
   * Builds a forecast by comparing the locations of services before and after a failure.
   *
   * @param touched the services to compare
   * @param after the nodes of each service after the failure
   */
  FailureForecast of(
      FailureCase loss,
      FailureSimulation play,
      Collection<String> touched,
      Map<String, Set<String>> after) {
    List<String> stops = new ArrayList<>();
    List<String> restarted = new ArrayList<>();
    List<String> degraded = new ArrayList<>();
    List<String> twice = new ArrayList<>();
    Map<String, Long> away = new TreeMap<>();
    for (String name : touched) {
      Set<String> before = services.get(name);
      Set<String> then = after.getOrDefault(name, Set.of());
      boolean nodeLost = before.stream().anyMatch(loss.nodes()::contains);
      boolean lost = nodeLost || loss.failed().contains(name);
      boolean held = before.stream().anyMatch(play.unfenceable()::contains);
      boolean interrupted =
          before.stream()
              .allMatch(node -> loss.nodes().contains(node) || play.wasStoppedOn(name, node));
      if (loss.broken().contains(name)) {
        if (interrupted && !then.isEmpty()) {
          away.put(name, Math.round(play.downtimeSeconds(name, before, lost)));
        }
      } else if (then.isEmpty() || interrupted && held) {
        stops.add(name);
      } else if (interrupted) {
        away.put(name, Math.round(play.downtimeSeconds(name, before, lost)));
        if (!lost && then.equals(before)) {
          restarted.add(name);
        }
      } else if (then.size() < before.size()) {
        degraded.add(name);
      }
      if (nodeLost && !cluster.options().fencingEnabled && !before.containsAll(then)) {
        twice.add(name);
      }
    }
    addSharedDiskConflicts(after, twice);
    return new FailureForecast(
        loss.name(),
        stops,
        away,
        restarted,
        degraded,
        twice,
        List.copyOf(play.unfenceable()),
        null,
        advice(loss, play));
  }

  /** Adds the resources that would mount the same disk on several nodes to {@code twice}. */
  private void addSharedDiskConflicts(Map<String, Set<String>> after, List<String> twice) {
    for (List<String> disk : disks) {
      Set<String> mounted = new TreeSet<>();
      disk.forEach(name -> mounted.addAll(after.getOrDefault(name, Set.of())));
      if (mounted.size() > 1) {
        disk.stream().filter(name -> !twice.contains(name)).forEach(twice::add);
      }
    }
  }

  /** Returns a remedy that is not a configuration change, or null if there is none. */
  private String advice(FailureCase loss, FailureSimulation play) {
    if (loss.name().startsWith(FailureScenarios.SINGLE_LINK_FAILURE)) {
      return "give each member an address in a second network: 'More than one link' in"
          + " docs/reference/node.md";
    }
    return play.unfenceable().stream()
        .findFirst()
        .map(
            node ->
                node + ": " + new FenceDeviceCoverage(cluster).remedy(cluster.nodes.named(node)))
        .orElse(null);
  }
}
