package io.rulemaker.analysis.survive;

import io.rulemaker.analysis.verify.FenceRace;
import io.rulemaker.controller.report.FailureForecast;
import io.rulemaker.scheduler.model.Cluster;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Determines the consequences of a simulated failure for the services of a cluster.
 *
 * @param cluster the cluster before the failure
 * @param services the nodes of each service before the failure
 * @param disks the ids of the resources that mount each shared disk; see {@link SharedDisks}
 * @param expendable the services whose stop is no outage
 */
record Consequences(
    Cluster cluster,
    Map<String, Set<String>> services,
    ServiceFailures serviceFailures,
    List<List<String>> disks,
    Set<String> expendable) {

  /**
   * Builds a forecast by comparing the locations of services before and after a failure.
   *
   * @param affected the services to compare
   * @param after the nodes of each service after the failure
   */
  FailureForecast of(
      FailureCase failure,
      FailureSimulation simulation,
      Collection<String> affected,
      Map<String, Set<String>> after) {
    List<String> stops = new ArrayList<>();
    List<String> restarted = new ArrayList<>();
    List<String> degraded = new ArrayList<>();
    List<String> multipleActive = new ArrayList<>();
    Map<String, Long> downtime = new TreeMap<>();
    for (String name : affected) {
      Set<String> before = services.get(name);
      Set<String> then = new TreeSet<>(after.getOrDefault(name, Set.of()));
      if (failure.failed().contains(name)) {
        // A failure to which the cluster does not react lasts, unless something else causes a
        // restart.
        serviceFailures
            .nodeIfUnhandled(name)
            .filter(node -> !simulation.wasStoppedOn(name, node))
            .ifPresent(then::remove);
      }
      boolean nodeLost = before.stream().anyMatch(failure.nodes()::contains);
      boolean lost = nodeLost || failure.failed().contains(name);

      boolean interrupted =
          before.stream()
              .allMatch(
                  node -> failure.nodes().contains(node) || simulation.wasStoppedOn(name, node));
      if (failure.nodes().contains(name)) {
        continue; // The connection to a remote node is expected to stop with that node.
      }
      if (then.isEmpty()) {
        (expendable.contains(name) ? degraded : stops).add(name);
      } else if (interrupted) {
        downtime.put(name, Math.round(simulation.downtimeSeconds(name, before, lost)));
        if (!lost && then.equals(before)) {
          restarted.add(name);
        }
      } else if (then.size() < before.size()) {
        degraded.add(name);
      }
      if (nodeLost && !cluster.options().fencingEnabled && !before.containsAll(then)) {
        multipleActive.add(name);
      }
    }
    addSharedDiskConflicts(after, multipleActive);
    return new FailureForecast(
        failure.name(),
        stops,
        downtime,
        restarted,
        degraded,
        multipleActive,
        List.copyOf(simulation.unfenceable()),
        null,
        advice(failure, simulation),
        List.of());
  }

  /** Adds the resources that would mount the same disk on several nodes. */
  private void addSharedDiskConflicts(Map<String, Set<String>> after, List<String> multipleActive) {
    for (List<String> disk : disks) {
      Set<String> mounted = new TreeSet<>();
      disk.forEach(name -> mounted.addAll(after.getOrDefault(name, Set.of())));
      if (mounted.size() > 1) {
        disk.stream().filter(name -> !multipleActive.contains(name)).forEach(multipleActive::add);
      }
    }
  }

  /** Returns a remedy that is not a command; null if none is known. */
  private String advice(FailureCase failure, FailureSimulation simulation) {
    if (failure.name().startsWith(FailureScenarios.SINGLE_LINK_FAILURE)) {
      return "give each member an address in a second network; see 'More than one link'"
          + " in docs/reference/node.md";
    }
    if (failure.name().endsWith(FailureScenarios.FENCE_RACE)) {
      return FenceRace.REMEDY;
    }
    if (simulation.fencingEndedQuorum()) {
      return "start the members that are down, or add a vote: this failure gets a member fenced,"
          + " and the others have no quorum without it";
    }
    if (simulation.unfenceable().isEmpty()) {
      return serviceFailures.adviceIfUnhandled(failure.failed());
    }
    String node = simulation.unfenceable().iterator().next();
    return node + ": " + failure.remainingCoverage(cluster).remedy(cluster.nodes.named(node));
  }
}
