package io.rulemaker.fencing;

import io.rulemaker.agents.metadata.AgentMetadata;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Builds the agent parameters for an action on a node (L-29). A configured parameter is not
 * overridden.
 */
final class TargetParameters {
  /**
   * The names of the parameter with which {@code fence_scsi} locates {@code corosync-cmapctl}. Its
   * default is a path that is missing or belongs to Corosync, unless {@code rulemaker-commands} is
   * installed. Rulemaker's tools always come first in an agent's {@code PATH}.
   */
  private static final List<String> CMAPCTL_PATH =
      List.of("corosync_cmap_path", "corosync-cmap-path");

  private TargetParameters() {}

  /** Returns the device's parameters with those that identify the target. Metadata may be null. */
  static Map<String, String> of(FenceDevice device, String target, AgentMetadata metadata) {
    Map<String, String> parameters = new TreeMap<>(device.parameters());
    if (GlueAgents.isPlugin(device.agent())) {
      parameters.put("nodename", target);
      return parameters; // A cluster-glue plugin takes the node name and has no plug parameter.
    }
    // For fence_pve, a configured nodename is the hypervisor.
    parameters.putIfAbsent("nodename", target);
    String argument = hostArgument(device, metadata);
    if (!argument.equalsIgnoreCase("none")
        && FenceDevice.aliases(argument).stream().noneMatch(parameters::containsKey)) {
      parameters.put(argument, device.portOf(target));
    }
    if (declares(metadata, "nodeid")) {
      device.nodeId(target).ifPresent(id -> parameters.putIfAbsent("nodeid", id));
    }
    if (CMAPCTL_PATH.stream().anyMatch(name -> declares(metadata, name))
        && CMAPCTL_PATH.stream().noneMatch(parameters::containsKey)) {
      parameters.put(CMAPCTL_PATH.get(0), "corosync-cmapctl");
    }
    return parameters;
  }

  private static String hostArgument(FenceDevice device, AgentMetadata metadata) {
    if (device.hostArgument() != null) {
      return device.hostArgument();
    }
    return declares(metadata, "plug") && !declares(metadata, "port") ? "plug" : "port";
  }

  private static boolean declares(AgentMetadata metadata, String parameter) {
    return metadata != null && metadata.parameter(parameter).isPresent();
  }
}
