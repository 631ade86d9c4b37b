package io.rulemaker.agents;

import io.rulemaker.controller.port.OperationRequest;
import java.util.Map;
import java.util.TreeMap;

/**
 * Builds the environment variables for agent processes (L-24). Nothing is inherited from this
 * process, so an agent behaves the same regardless of how the service was started.
 */
public final class AgentEnvironment {
  /** The prefix that marks a line on an agent's standard error as its exit reason. */
  static final String REASON_PREFIX = "ocf-exit-reason:";

  private AgentEnvironment() {}

  /** Returns the base environment shared by all child processes. */
  static Map<String, String> base(AgentSettings settings) {
    Map<String, String> environment = new TreeMap<>(AgentSettings.BASE_ENVIRONMENT);
    environment.putAll(settings.environment());
    return environment;
  }

  /** Returns the environment of an OCF agent for an operation. */
  public static Map<String, String> ocf(AgentSettings settings, OperationRequest request) {
    Map<String, String> environment = base(settings);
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
}
