package io.rulemaker.analysis.survive;

import io.rulemaker.cib.Element;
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

/**
 * A small change that may reduce the impact of a failure. It is suggested only if a simulation
 * confirms the improvement.
 *
 * @param command the command for the operator to run
 * @param service the only service whose failures it affects; null if it may help with any failure
 * @param change the configuration change; a change shared by several remedies is simulated only
 *     once
 */
record Remedy(String command, String service, Change change) {

  Remedy(String command, Change change) {
    this(command, null, change);
  }

  /** Creates a remedy from a {@code configure} statement. */
  private static Remedy configure(String statement) {
    return new Remedy("configure " + statement, edit -> applyStatement(statement, edit));
  }

  private static void applyStatement(String statement, ConfigurationEdit edit)
      throws EditException {
    new CrmshLoader(edit.result(), false).statement(List.of(statement.split(" ")));
  }

  /** Returns whether the remedy may reduce the impact of a failure. */
  boolean concerns(FailureCase failure) {
    return service == null || failure.failed().contains(service);
  }

  /** Applies a command to the configuration. */
  @FunctionalInterface
  interface Change {
    void apply(ConfigurationEdit edit) throws EditException;
  }

  /**
   * Returns all candidate remedies for a cluster.
   *
   * @param unmonitored the services without a monitor, including the role if it is not the default
   */
  static List<Remedy> of(Cluster cluster, Map<String, String> unmonitored) {
    List<Remedy> remedies = new ArrayList<>();
    List<String> monitors =
        unmonitored.values().stream().map(each -> "monitor " + each + " 11s").toList();
    Change monitored =
        edit -> {
          for (String monitor : monitors) {
            applyStatement(monitor, edit);
          }
        };
    unmonitored.forEach(
        (service, what) ->
            remedies.add(new Remedy("configure monitor " + what + " 11s", service, monitored)));
    for (Node node : cluster.nodes) {
      if (node.standby() && !node.standbyOnFail()) {
        remedies.add(
            new Remedy(
                "node online " + node.name,
                edit -> edit.nodeAttribute(node.name, "standby", null)));
      }
      if (node.maintenance()) {
        remedies.add(
            new Remedy(
                "node ready " + node.name,
                edit -> edit.nodeAttribute(node.name, "maintenance", null)));
      }
    }
    Element constraints =
        cluster.cib.getOrCreateChild("configuration").getOrCreateChild("constraints");
    constraints.children("rsc_location").stream()
        .filter(each -> String.valueOf(each.id()).startsWith("cli-"))
        .map(each -> each.get("rsc"))
        .distinct()
        .forEach(
            rsc ->
                remedies.add(new Remedy("resource clear " + rsc, edit -> edit.clear(rsc, null))));
    for (Resource resource : cluster.resources) {
      if (resource instanceof Clone && !"true".equals(resource.config.meta("interleave"))) {
        remedies.add(
            new Remedy(
                "resource meta " + resource.id + " interleave=true",
                edit -> edit.meta(resource.id, "interleave", "true")));
      }
    }
    for (List<String> disk : SharedDisks.of(cluster)) {
      String pair = disk.get(1) + " " + disk.get(0);
      remedies.add(configure("colocation " + pair.replace(" ", "-with-") + " inf: " + pair));
    }
    FenceDeviceCoverage reach = new FenceDeviceCoverage(cluster);
    List<String> uncovered =
        cluster.nodes.stream()
            .filter(node -> !node.remote && reach.isUnfenceable(node))
            .map(node -> node.name)
            .toList();
    for (Resource resource : cluster.resources) {
      String hosts = hosts(cluster, resource);
      if (!uncovered.isEmpty()
          && hosts.contains(",")) { // a device with a single host cannot fence other hosts
        String all = hosts + "," + String.join(",", uncovered);
        remedies.add(
            new Remedy(
                "resource param " + resource.id + " pcmk_host_list=" + all,
                edit -> edit.parameter(resource.id, "pcmk_host_list", all)));
      }
    }
    if (!cluster.options().fencingEnabled
        && cluster.resources.stream()
            .flatMap(resource -> resource.primitives().stream())
            .anyMatch(primitive -> primitive.config.fenceDevice())) {
      remedies.add(
          new Remedy(
              "property set stonith-enabled=true",
              edit -> edit.property("stonith-enabled", "true")));
    }
    return remedies;
  }

  /**
   * Returns the comma-separated host list of a fence device, or an empty string for other
   * resources.
   */
  private static String hosts(Cluster cluster, Resource resource) {
    return resource instanceof Primitive device && device.config.fenceDevice()
        ? Parameters.of(cluster, device, null)
            .getOrDefault("pcmk_host_list", "")
            .trim()
            .replaceAll("[,;\\s]+", ",")
        : "";
  }
}
