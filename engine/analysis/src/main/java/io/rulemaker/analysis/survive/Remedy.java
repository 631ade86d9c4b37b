package io.rulemaker.analysis.survive;

import io.rulemaker.cib.crmsh.CrmshLoader;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.scheduler.config.Parameters;
import io.rulemaker.scheduler.fence.FenceDeviceCoverage;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * A small change that may reduce the impact of a failure. It is suggested only if a simulation
 * confirms the improvement.
 *
 * @param command the command for the operator to run
 * @param service the service whose failures this remedy addresses; null if it may help with any
 *     failure
 * @param change the configuration change; a change shared by several remedies is simulated only
 *     once
 */
record Remedy(String command, String service, Change change) {

  private static void applyStatement(String statement, ConfigurationEdit edit)
      throws EditException {
    new CrmshLoader(edit.result(), false).statement(List.of(statement.split(" ")));
  }

  /** Returns whether the remedy may reduce the impact of a failure. */
  boolean concerns(FailureCase failure) {
    return service == null || failure.failed().contains(service);
  }

  @FunctionalInterface
  interface Change {
    void apply(ConfigurationEdit edit) throws EditException;
  }

  /**
   * Returns all candidate remedies for a cluster.
   *
   * @param unmonitored maps each service without a monitor to its arguments for {@code configure
   *     monitor}, such as {@code db:Promoted 11s}
   */
  static List<Remedy> of(Cluster cluster, Map<String, String> unmonitored) {
    List<Remedy> remedies = new ArrayList<>();
    Change addMonitors =
        edit -> {
          for (String arguments : unmonitored.values()) {
            applyStatement("monitor " + arguments, edit);
          }
        };
    unmonitored.forEach(
        (service, arguments) ->
            remedies.add(new Remedy("configure monitor " + arguments, service, addMonitors)));
    BiConsumer<String, Change> general =
        (command, change) -> remedies.add(new Remedy(command, null, change));
    addPlacementRemedies(cluster, general);
    addFencingRemedies(cluster, general);
    return remedies;
  }

  private static void addPlacementRemedies(Cluster cluster, BiConsumer<String, Change> add) {
    for (Node node : cluster.nodes) {
      String name = node.name;
      if (node.standby() && !node.standbyOnFail()) {
        add.accept("node online " + name, edit -> edit.nodeAttribute(name, "standby", null));
      }
      if (node.maintenance()) {
        add.accept("node ready " + name, edit -> edit.nodeAttribute(name, "maintenance", null));
      }
    }
    cluster.cib.descendants("rsc_location").stream()
        .filter(each -> each.get("id", "").startsWith("cli-"))
        .map(each -> each.get("rsc"))
        .distinct()
        .forEach(rsc -> add.accept("resource clear " + rsc, edit -> edit.clear(rsc, null)));
    for (Resource resource : cluster.resources) {
      if (resource instanceof Clone && !"true".equals(resource.config.meta("interleave"))) {
        add.accept(
            "resource meta " + resource.id + " interleave=true",
            edit -> edit.meta(resource.id, "interleave", "true"));
      }
    }
    for (List<String> disk : SharedDisks.of(cluster)) {
      String statement =
          "colocation %1$s-with-%2$s inf: %1$s %2$s".formatted(disk.get(1), disk.get(0));
      add.accept("configure " + statement, edit -> applyStatement(statement, edit));
    }
  }

  private static void addFencingRemedies(Cluster cluster, BiConsumer<String, Change> add) {
    FenceDeviceCoverage coverage = new FenceDeviceCoverage(cluster);
    List<String> uncovered =
        cluster.nodes.stream()
            .filter(node -> !node.remote && coverage.isUnfenceable(node))
            .map(node -> node.name)
            .toList();
    for (Resource resource : cluster.resources) {
      String hosts = hosts(cluster, resource);
      // A device that lists a single host is assumed to be dedicated to it, so never extend its
      // list.
      if (!uncovered.isEmpty() && hosts.contains(",")) {
        String all = hosts + "," + String.join(",", uncovered);
        add.accept(
            "resource param " + resource.id + " pcmk_host_list=" + all,
            edit -> edit.parameter(resource.id, "pcmk_host_list", all));
      }
    }
    if (!cluster.options().fencingEnabled
        && cluster.primitives().stream().anyMatch(primitive -> primitive.config.fenceDevice())) {
      add.accept(
          "property set stonith-enabled=true", edit -> edit.property("stonith-enabled", "true"));
    }
  }

  /** Returns the comma-separated host list of a fence device; empty for other resources. */
  private static String hosts(Cluster cluster, Resource resource) {
    return resource instanceof Primitive device && device.config.fenceDevice()
        ? Parameters.of(cluster, device, null)
            .getOrDefault("pcmk_host_list", "")
            .trim()
            .replaceAll("[,;\\s]+", ",")
        : "";
  }
}
