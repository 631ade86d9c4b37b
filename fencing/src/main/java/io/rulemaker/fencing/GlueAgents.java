package io.rulemaker.fencing;

import io.rulemaker.agents.metadata.AgentMetadata;
import io.rulemaker.agents.metadata.AgentMetadata.Operation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Support for cluster-glue plugins such as {@code external/ipmi}. They are run through the {@code
 * stonith} program, which reads their parameters from the environment.
 */
public final class GlueAgents {
  /** The program that runs the plugins. It is in the same directory as the other fence agents. */
  static final String PROGRAM = "stonith";

  /** The name prefix of script plugins. */
  public static final String EXTERNAL_PREFIX = "external/";

  /** The directories in which distributions install script plugins. */
  public static final List<Path> SCRIPT_DIRECTORIES =
      List.of(
          Path.of("/usr/lib/stonith/plugins/external"),
          Path.of("/usr/lib64/stonith/plugins/external"));

  private static final Set<String> COMPILED_PLUGINS =
      Set.of(
          ("apcmaster apcmastersnmp apcsmart baytech bladehpi cyclades drac3 ibmhmc ipmilan meatware"
                  + " null nw_rpc100s rcd_serial rps10 ssh suicide wti_mpc wti_nps")
              .split(" "));

  /** Plugins whose status check succeeds without contacting a device. */
  private static final Set<String> DEVICELESS_PLUGINS =
      Set.of("external/kdumpcheck", "meatware", "null", "suicide");

  private GlueAgents() {}

  /** Returns whether the agent is a plugin whose status check shows that its device responds. */
  static boolean contactsDevice(String agent) {
    return isPlugin(agent) && !DEVICELESS_PLUGINS.contains(agent);
  }

  /** Returns whether a resource type names a plugin. */
  static boolean isPlugin(String agent) {
    return agent.matches(EXTERNAL_PREFIX + "[A-Za-z0-9_][A-Za-z0-9_.-]*")
        || COMPILED_PLUGINS.contains(agent);
  }

  /** Returns whether a plugin is installed. Does not check for {@link #PROGRAM} itself. */
  static boolean isInstalled(String plugin, AgentHost host) {
    return COMPILED_PLUGINS.contains(plugin)
        || SCRIPT_DIRECTORIES.stream()
            .anyMatch(
                directory ->
                    host.isProgram(directory.resolve(plugin.substring(EXTERNAL_PREFIX.length()))));
  }

  /**
   * Returns the arguments of {@link #PROGRAM} for an action, or an empty list if plugins do not
   * support it.
   *
   * @param target the node name; null for actions on the device itself
   */
  static List<String> arguments(String plugin, String action, String target) {
    List<String> operation =
        switch (action) {
          case "metadata" -> List.of("-m");
          case "list" -> List.of("-E", "-l");
          case "monitor", "status" -> List.of("-E", "-S");
          case "reboot", "reset" -> powerArguments("reset", target);
          case "off", "poweroff" -> powerArguments("off", target);
          case "on", "poweron" -> powerArguments("on", target);
          default -> List.of();
        };
    List<String> arguments = new ArrayList<>(List.of("-t", plugin));
    return arguments.addAll(operation) ? arguments : List.of();
  }

  private static List<String> powerArguments(String operation, String target) {
    return target == null ? List.of() : List.of("-E", "-T", operation, "--", target);
  }

  /**
   * Replaces the resource actions in a plugin's metadata with the fence actions that every plugin
   * supports. The {@code status} action is omitted, because no plugin reports a node's power state.
   */
  static AgentMetadata withFenceActions(AgentMetadata printed) {
    return new AgentMetadata(
        printed.name(),
        printed.version(),
        printed.summary(),
        printed.description(),
        printed.parameters(),
        Stream.of("on", "off", "reboot", "list", "monitor")
            .map(action -> new Operation(action, null, null, null))
            .toList());
  }
}
