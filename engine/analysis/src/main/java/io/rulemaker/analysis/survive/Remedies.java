package io.rulemaker.analysis.survive;

import io.rulemaker.scheduler.config.Parameters;
import io.rulemaker.scheduler.fence.FenceDeviceCoverage;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Lists the commands that may reduce the impact of a failure. A command is suggested only if a
 * simulation confirms the improvement.
 */
final class Remedies {
  private final Cluster cluster;
  private final Map<String, Step> monitors = new HashMap<>();
  private final List<Step> general = new ArrayList<>();

  /** The resource that a general step changes, if it changes only the placement of that one. */
  private final Map<Step, String> subjects = new HashMap<>();

  /**
   * Creates the candidates for a cluster.
   *
   * @param unmonitored maps each service without a monitor to its arguments for {@code configure
   *     monitor}, such as {@code db:Promoted 11s}
   */
  Remedies(Cluster cluster, Map<String, String> unmonitored) {
    this.cluster = cluster;
    // All monitors share one change, so that the changed cluster is simulated only once.
    Step.Change addMonitors =
        edit -> {
          for (String arguments : unmonitored.values()) {
            Step.configure("monitor " + arguments).change().apply(edit);
          }
        };
    unmonitored.forEach(
        (service, arguments) ->
            monitors.put(service, new Step("configure monitor " + arguments, addMonitors)));
    addPlacementRemedies();
    addFencingRemedies();
  }

  /**
   * Returns the candidates for a failure. Each of them changes the configuration.
   *
   * @param isRelevant tests whether a change to a resource can affect the harmed services
   */
  List<Step> of(FailureCase failure, Predicate<String> isRelevant) {
    return Stream.concat(
            failure.failed().stream().filter(monitors::containsKey).map(monitors::get),
            general.stream()
                .filter(step -> subjects.get(step) == null || isRelevant.test(subjects.get(step))))
        .toList();
  }

  private void addFor(String resource, Step step) {
    general.add(step);
    subjects.put(step, resource);
  }

  private void addPlacementRemedies() {
    cluster.nodes.forEach(node -> general.addAll(Step.returnToService(node)));
    cluster.cib.descendants("rsc_location").stream()
        .filter(each -> each.get("id", "").startsWith("cli-"))
        .map(each -> each.get("rsc"))
        .distinct()
        .forEach(resource -> addFor(resource, Step.clear(resource)));
    for (Resource resource : cluster.resources) {
      if (resource instanceof Clone && !"true".equals(resource.config.meta("interleave"))) {
        addFor(resource.id, Step.meta(resource.id, "interleave", "true"));
      }
    }
    for (List<String> disk : SharedDisks.of(cluster)) {
      general.add(
          Step.configure(
              "colocation %1$s-with-%2$s inf: %1$s %2$s".formatted(disk.get(1), disk.get(0))));
    }
  }

  private void addFencingRemedies() {
    FenceDeviceCoverage coverage = new FenceDeviceCoverage(cluster);
    List<String> uncovered =
        cluster.nodes.stream()
            .filter(node -> !node.remote && coverage.isUnfenceable(node))
            .map(node -> node.name)
            .toList();
    for (Resource resource : cluster.resources) {
      String hosts = hosts(resource);
      // A device that lists a single host is assumed to be dedicated to it, so never extend its
      // list.
      if (!uncovered.isEmpty() && hosts.contains(",")) {
        String all = hosts + "," + String.join(",", uncovered);
        general.add(
            new Step(
                "resource param " + resource.id + " pcmk_host_list=" + all,
                edit -> edit.parameter(resource.id, "pcmk_host_list", all)));
      }
    }
    if (!cluster.options().fencingEnabled
        && cluster.primitives().stream().anyMatch(primitive -> primitive.config.fenceDevice())) {
      general.add(Step.property("stonith-enabled", "true"));
    }
  }

  /** Returns the comma-separated host list of a fence device; empty for other resources. */
  private String hosts(Resource resource) {
    return resource instanceof Primitive device && device.config.fenceDevice()
        ? Parameters.of(cluster, device, null)
            .getOrDefault("pcmk_host_list", "")
            .trim()
            .replaceAll("[,;\\s]+", ",")
        : "";
  }
}
