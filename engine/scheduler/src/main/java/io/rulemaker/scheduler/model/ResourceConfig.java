package io.rulemaker.scheduler.model;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import java.util.Map;

/**
 * The effective configuration of a resource, after templates, defaults and inheritance (chapter 01
 * §8).
 *
 * @param definition the XML attributes and nvset blocks, with templates merged in
 * @param agent the agent; its parts are null for collectives
 * @param meta the effective meta-attributes (CF-36)
 * @param utilization the node capacity that it uses, by attribute
 * @param migrationThreshold the number of failures that bans it from a node; 0 means never
 * @param failureTimeoutMs the time after which failures expire; 0 means never
 * @param reconnectIntervalMs the reconnect interval of a remote connection; 0 if unset
 * @param notifies whether its agents are notified of actions on other instances
 * @param migratable whether it supports live migration
 * @param promotable whether it is, or is inside, a clone with {@code promotable=true}
 * @param unique whether it is globally unique; always true outside clones (CF-43); see {@link
 *     Resource#isUnique}
 * @param managed whether it is managed, according to {@code is-managed} and {@code
 *     maintenance-mode} (CF-40)
 * @param needs the prerequisite for starting it (CF-41)
 * @param needsUnfencing whether its nodes must be unfenced
 * @param requestedRole the requested target role: STOPPED, UNPROMOTED, or null for none (CF-42)
 */
public record ResourceConfig(
    Element definition,
    AgentName agent,
    Map<String, String> meta,
    Map<String, Integer> utilization,
    int priority,
    int stickiness,
    int migrationThreshold,
    long failureTimeoutMs,
    long reconnectIntervalMs,
    boolean critical,
    boolean notifies,
    boolean migratable,
    boolean promotable,
    boolean unique,
    MultipleActive multipleActive,
    boolean managed,
    boolean maintenance,
    ActionPrerequisite needs,
    boolean needsUnfencing,
    Role requestedRole) {

  /** Returns a meta-attribute, or null if it is not set. */
  public String meta(String name) {
    return meta.get(name);
  }

  public boolean fenceDevice() {
    return agent.isFenceDevice();
  }

  /** Returns whether the resource is the connection to a remote or guest node. */
  public boolean remoteConnection() {
    return agent.isRemoteConnection();
  }

  /** Returns whether the resource may start only after lost nodes have been fenced. */
  public boolean needsFencing() {
    return needs == ActionPrerequisite.FENCING;
  }

  /** Returns whether {@code target-role} is Stopped or Unpromoted; both are shown as disabled. */
  public boolean disabled() {
    return requestedRole != null;
  }

  /** Returns whether the resource is an implicit guest or bundle connection, which is not shown. */
  public boolean internal() {
    return Booleans.isTrue(meta("internal_rsc"));
  }
}
