package io.rulemaker.scheduler.model;

import io.rulemaker.cib.Element;

/**
 * An agent as named in a configuration or an operation history; omitted parts are null.
 *
 * @param agentClass the class, such as {@code ocf}
 * @param provider the provider, such as {@code heartbeat}
 * @param type the type, such as {@code Dummy}
 */
public record AgentName(String agentClass, String provider, String type) {
  /** The empty agent name, used by groups, clones and bundles. */
  public static final AgentName NONE = new AgentName(null, null, null);

  /** Reads the agent of a {@code <primitive>} or an {@code <lrm_resource>}. */
  public static AgentName of(Element xml) {
    return new AgentName(xml.get("class"), xml.get("provider"), xml.get("type"));
  }

  public boolean isFenceDevice() {
    return "stonith".equalsIgnoreCase(agentClass);
  }

  /** Returns whether this is {@code ocf:pacemaker:remote}, the connection to a remote node. */
  public boolean isRemoteConnection() {
    return "remote".equalsIgnoreCase(type)
        && "pacemaker".equalsIgnoreCase(provider)
        && "ocf".equalsIgnoreCase(agentClass);
  }

  /** Returns {@code CLASS[:PROVIDER]:TYPE}, or an empty string if there is no agent. */
  @Override
  public String toString() {
    if (agentClass == null) {
      return "";
    }
    return provider == null ? agentClass + ":" + type : agentClass + ":" + provider + ":" + type;
  }
}
