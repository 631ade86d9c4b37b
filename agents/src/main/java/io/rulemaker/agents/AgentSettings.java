package io.rulemaker.agents;

import io.rulemaker.cib.value.AgentId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The locations of agents on this machine and the settings for their environment.
 *
 * @param ocfRoot the OCF root directory; agents are at {@code resource.d/PROVIDER/TYPE} below it
 * @param initDirectory the directory of LSB init scripts
 * @param systemd how to control systemd units, and whether to run agents in scope units
 * @param environment variables added to every agent's environment, such as {@code HA_SBIN_DIR},
 *     which agents use to find the tools that set promotion scores
 * @param featureSet passed to OCF agents as {@code crm_feature_set} unless the operation overrides
 *     it
 */
public record AgentSettings(
    Path ocfRoot,
    Path initDirectory,
    SystemdSettings systemd,
    Map<String, String> environment,
    String featureSet) {

  /** The directory of this machine's fence agents. */
  public static final Path FENCE_AGENTS = directory("RULEMAKER_FENCE_AGENTS", "/usr/sbin");

  public AgentSettings {
    environment = Map.copyOf(environment);
  }

  /** Returns the settings of this machine. */
  public static AgentSettings standard() {
    return new AgentSettings(
        directory("RULEMAKER_OCF_ROOT", "/usr/lib/ocf"),
        Path.of("/etc/init.d"),
        SystemdSettings.standard(),
        Map.of(),
        "3.19.0");
  }

  private static Path directory(String variable, String standard) {
    String value = System.getenv().getOrDefault(variable, "");
    return Path.of(value.isEmpty() ? standard : value).toAbsolutePath();
  }

  /**
   * Returns the path of an agent's script, which may not exist. Returns null for agent classes
   * without scripts and for names that could escape the agent directory.
   */
  public Path script(AgentId agent) {
    if (unsafe(agent.type())) {
      return null;
    }
    return switch (agent.standard()) {
      case "ocf" ->
          agent.provider() == null || unsafe(agent.provider())
              ? null
              : ocfRoot.resolve("resource.d").resolve(agent.provider()).resolve(agent.type());
      case "lsb" -> initDirectory.resolve(agent.type());
      default -> null;
    };
  }

  /**
   * Returns whether an agent's script is installed. Always false for agent classes without scripts,
   * such as systemd.
   */
  public boolean has(AgentId agent) {
    Path script = script(agent);
    return script != null && isProgram(script);
  }

  /** Returns whether a file exists and is executable. */
  public static boolean isProgram(Path file) {
    return Files.isExecutable(file) && !Files.isDirectory(file);
  }

  /**
   * Returns whether a name is unsafe as a path component: it is empty, starts with a dot or
   * contains a slash.
   */
  static boolean unsafe(String name) {
    return name.isEmpty() || name.contains("/") || name.startsWith(".");
  }

  /** Returns a copy of these settings with the given variables as its {@code environment}. */
  public AgentSettings withEnvironment(Map<String, String> additions) {
    return new AgentSettings(ocfRoot, initDirectory, systemd, additions, featureSet);
  }
}
