package io.rulemaker.fencing;

import io.rulemaker.agents.metadata.AgentMetadata;
import io.rulemaker.agents.metadata.AgentMetadata.Operation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The plugins of cluster-glue, such as {@code external/ipmi}. They run through its program {@code
 * stonith}, which reads the parameters from the environment.
 */
public final class GlueAgents {
  /** The program that runs the plugins; it is installed beside the other fence agents. */
  static final String PROGRAM = "stonith";

  /** The prefix of plugins that are scripts. */
  public static final String EXTERNAL = "external/";

  /** The directories in which distributions install those scripts. */
  public static final List<Path> SCRIPT_DIRECTORIES =
      List.of(
          Path.of("/usr/lib/stonith/plugins/external"),
          Path.of("/usr/lib64/stonith/plugins/external"));

  private static final Set<String> COMPILED =
      Set.of(
          ("apcmaster apcmastersnmp apcsmart baytech bladehpi cyclades drac3 ibmhmc ipmilan meatware"
                  + " null nw_rpc100s rcd_serial rps10 ssh suicide wti_mpc wti_nps")
              .split(" "));

  /** Plugins whose status succeeds without any device. */
  private static final Set<String> WITHOUT_DEVICE =
      Set.of("external/kdumpcheck", "meatware", "null", "suicide");

  private GlueAgents() {}

  /** Returns whether an agent is a plugin whose status shows that its device responds. */
  static boolean contactsDevice(String agent) {
    return isPlugin(agent) && !WITHOUT_DEVICE.contains(agent);
  }

  /** Returns whether a resource type names a plugin. */
  static boolean isPlugin(String agent) {
    return agent.matches(EXTERNAL + "[A-Za-z0-9_][A-Za-z0-9_.-]*") || COMPILED.contains(agent);
  }

  /** Returns whether a plugin is installed, given that {@link #PROGRAM} is. */
  static boolean isInstalled(String plugin, AgentHost host) {
    return COMPILED.contains(plugin)
        || SCRIPT_DIRECTORIES.stream()
            .anyMatch(
                directory ->
                    host.isProgram(directory.resolve(plugin.substring(EXTERNAL.length()))));
  }

  /**
   * Returns the arguments of {@link #PROGRAM} for an action; empty if plugins have no such action.
   *
   * @param target the name of the node; null for actions on the device itself
   */
  static List<String> arguments(String plugin, String action, String target) {
    List<String> operation =
        switch (action) {
          case "metadata" -> List.of("-m");
          case "list" -> List.of("-E", "-l");
          case "monitor", "status" -> List.of("-E", "-S");
          case "reboot", "reset" -> switching("reset", target);
          case "off", "poweroff" -> switching("off", target);
          case "on", "poweron" -> switching("on", target);
          default -> List.of();
        };
    List<String> arguments = new ArrayList<>(List.of("-t", plugin));
    return arguments.addAll(operation) ? arguments : List.of();
  }

  private static List<String> switching(String operation, String target) {
    return target == null ? List.of() : List.of("-E", "-T", operation, "--", target);
  }

  /**
   * Replaces the actions in a plugin's metadata, which are those of a resource, by those that every
   * plugin has. No plugin reports the power state of a node.
   */
  static AgentMetadata withFenceActions(AgentMetadata printed) {
    return new AgentMetadata(
        printed.name(),
        printed.version(),
        printed.summary(),
        printed.description(),
        printed.parameters(),
        Stream.of("on", "off", "reboot", "list", "monitor")
            .map(action -> new Operation(action, null, null, null, null, null))
            .toList());
  }
}
