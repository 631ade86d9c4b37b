package io.rulemaker.agents;

import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.port.OperationRequest;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the environment variables of resource, fence and alert agents (L-24). Agents inherit the
 * variables of the systemd unit, but never those of an operator's shell.
 */
public final class AgentEnvironment {
  /** The prefix that marks a line on an agent's standard error as its exit reason. */
  static final String REASON_PREFIX = "ocf-exit-reason:";

  private static final String SYSTEM_PATH =
      "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  /** The variables that describe the node service, and would mislead an agent or its daemons. */
  private static final String SERVICE_VARIABLES =
      "NOTIFY_SOCKET|WATCHDOG_(PID|USEC)|INVOCATION_ID|JOURNAL_STREAM|SYSTEMD_EXEC_PID"
          + "|(RUNTIME|STATE)_DIRECTORY|(MEMORY_PRESSURE|RULEMAKER)_.*|PWD|SHLVL|_";

  private static final Map<String, String> HOST = ofHost(System.getenv(), Path.of("/etc"));

  private AgentEnvironment() {}

  /** Returns the defaults and the operator's variables, given the environment of this process. */
  static Map<String, String> ofHost(Map<String, String> own, Path etc) {
    Map<String, String> environment =
        new TreeMap<>(
            Map.of(
                "HOME",
                "/root",
                "LC_ALL",
                "C.UTF-8",
                "HA_debug",
                "0",
                "OCF_OUTPUT_FORMAT",
                "text"));
    if (own.containsKey("NOTIFY_SOCKET")) {
      environment.putAll(own);
      // The launcher has replaced the locale of the unit, so that Java writes parameters in UTF-8.
      environment.put("LC_ALL", own.getOrDefault("RULEMAKER_LC_ALL", "C.UTF-8"));
    }
    // The unit does not read these files, because a PATH or JAVA_HOME could break the service.
    environment.putAll(EnvironmentFile.read(etc, "sbd", "rulemaker"));
    environment.keySet().removeIf(name -> name.matches(SERVICE_VARIABLES));
    environment.merge("PATH", SYSTEM_PATH, AgentEnvironment::joinPaths);
    environment.put("PCMK_service", "pacemaker-execd");
    return environment;
  }

  private static String joinPaths(String first, String second) {
    return Stream.of((first + ":" + second).split(":")).distinct().collect(Collectors.joining(":"));
  }

  /** Returns the environment of all agents. A {@code PATH} in the additions is searched first. */
  public static Map<String, String> base(Map<String, String> additions) {
    Map<String, String> environment = new TreeMap<>(HOST);
    environment.putAll(additions);
    environment.merge("PATH", HOST.get("PATH"), AgentEnvironment::joinPaths);
    return environment;
  }

  /**
   * Returns the variables with which agents find the tools of the installation, and reach the node
   * service at a socket. Returns none if the launcher has not named the tools.
   */
  public static Map<String, String> installedTools(Path socket) {
    String tools = System.getProperty("rulemaker.tools");
    return tools == null
        ? Map.of()
        : Map.of("PATH", tools, "HA_SBIN_DIR", tools, "RULEMAKER_SOCKET", socket.toString());
  }

  /** Returns the environment of a fence agent. */
  public static Map<String, String> fence(Map<String, String> additions) {
    Map<String, String> environment = base(additions);
    // With this value, fence agents rely on the cluster's timeout instead of their own short ones.
    environment.put("PCMK_service", "pacemaker-fenced");
    return environment;
  }

  /** Returns the environment of an OCF agent for an operation. */
  public static Map<String, String> ocf(AgentSettings settings, OperationRequest request) {
    Map<String, String> environment = base(settings.environment());
    environment.put("OCF_ROOT", settings.ocfRoot().toString());
    environment.put("OCF_RA_VERSION_MAJOR", "1");
    environment.put("OCF_RA_VERSION_MINOR", "1");
    environment.put("OCF_RESOURCE_INSTANCE", request.resource());
    environment.put("OCF_RESOURCE_TYPE", request.agent().type());
    environment.put("OCF_RESOURCE_PROVIDER", request.agent().provider());
    environment.put("OCF_EXIT_REASON_PREFIX", REASON_PREFIX);
    environment.put("OCF_RESKEY_crm_feature_set", settings.featureSet());
    request.parameters().forEach((name, value) -> put(environment, "OCF_RESKEY_" + name, value));
    putMeta(environment, "name", request.task());
    putMeta(environment, "timeout", Long.toString(request.timeoutMs()));
    putMeta(environment, "interval", Long.toString(request.intervalMs()));
    if (!request.node().isEmpty()) {
      putMeta(environment, "on_node", request.node());
    }
    request.meta().forEach((name, value) -> putMeta(environment, name, value));
    String checkLevel = request.parameters().get("OCF_CHECK_LEVEL");
    if (checkLevel != null) {
      environment.put("OCF_CHECK_LEVEL", checkLevel);
    }
    return environment;
  }

  private static void putMeta(Map<String, String> environment, String name, String value) {
    // Shell variable names cannot contain hyphens.
    put(environment, "OCF_RESKEY_CRM_meta_" + name.replace('-', '_'), value);
  }

  private static void put(Map<String, String> environment, String name, String value) {
    if (name.indexOf('=') < 0 && name.indexOf('\0') < 0 && value.indexOf('\0') < 0) {
      environment.put(name, value);
    }
  }

  /**
   * Passes the identity of an action to its agent: {@code OCF_RESKEY_CRM_meta_term} is the leader's
   * term, and {@code OCF_RESKEY_CRM_meta_transition_key} identifies the action and its transition
   * (L-14). The pair is unique per action, so an agent can distinguish a duplicate from a new
   * action.
   */
  public static OperationRequest withActionIdentity(PerformOperation action) {
    OperationRequest request = action.request();
    Map<String, String> meta = new HashMap<>(request.meta());
    meta.put("term", String.valueOf(action.term()));
    meta.put("transition_key", action.key().toString());
    return request.with(request.agent(), request.parameters(), meta);
  }
}
