package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Score;
import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.observe.Management;
import io.rulemaker.rules.observe.ManagementSetting;
import io.rulemaker.rules.observe.Requirement;
import io.rulemaker.rules.observe.RequiresSetting;
import io.rulemaker.scheduler.model.ActionPrerequisite;
import io.rulemaker.scheduler.model.AgentName;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.MultipleActive;
import io.rulemaker.scheduler.model.Options.QuorumPolicy;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.ResourceConfig;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.model.Subjects;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;

/** Derives the settings of a resource from its effective meta-attributes (CF-37 to CF-43). */
final class ResourceSettings {
  private static final String DEFAULT_APPLIES = "the default applies";

  private final Cluster cluster;
  private final Element definition;
  private final AgentName agent;
  private final Resource parent;
  private final Map<String, String> meta;
  private final PolicySet policies;

  ResourceSettings(
      Cluster cluster, Element definition, AgentName agent, Resource parent, String number) {
    this.cluster = cluster;
    this.definition = definition;
    this.agent = agent;
    this.parent = parent;
    this.meta = new MetaAttributes(cluster, definition, agent, parent).effective(number);
    String id = number == null ? definition.id() : definition.id() + ":" + number;
    this.policies = Subjects.aboutNew(cluster, id, parent);
  }

  /**
   * Reads all settings of a resource that do not depend on its children.
   *
   * @param definition the resource definition, with templates expanded
   * @param number the instance number; null outside clones
   */
  ResourceConfig read() {
    boolean remoteNode = agent.isRemoteConnection() && meta.get("container") == null;
    String reconnect =
        remoteNode
            ? Parameters.evaluate(cluster, definition, parent, null).get("reconnect_interval")
            : null;
    long reconnectIntervalMs = duration("reconnect_interval", reconnect);
    long failureTimeoutMs = duration("failure-timeout", meta.get("failure-timeout"));
    boolean inClone =
        definition.is("clone")
            || parent != null && (parent instanceof Clone || parent.enclosingClone() != null);
    boolean promotable = inClone && flag("promotable", false);
    Management management = management();
    Requirement required = required();
    return new ResourceConfig(
        definition,
        agent,
        meta,
        NodeReader.utilization(cluster, definition),
        score("priority", 0),
        score("resource-stickiness", 0),
        threshold(),
        reconnect == null ? failureTimeoutMs : reconnectIntervalMs,
        reconnectIntervalMs,
        flag("critical", true),
        flag("notify", false),
        flag("allow-migrate", remoteNode),
        promotable,
        !inClone || isUnique(),
        multipleActive(),
        management.managed(),
        management.maintenance(),
        needs(required),
        required.requires().equals("unfencing"),
        requestedRole(promotable));
  }

  private int threshold() {
    int threshold = score("migration-threshold", Score.INFINITY);
    if (threshold < 0) {
      invalid("migration-threshold", "use 0 or more");
      return Score.INFINITY;
    }
    return threshold;
  }

  /**
   * Returns whether the instances are globally unique. The default is true if {@code
   * clone-node-max} exceeds 1 (CF-43).
   */
  private boolean isUnique() {
    return flag("globally-unique", Integers.parse(meta.get("clone-node-max"), 1) > 1);
  }

  private MultipleActive multipleActive() {
    String text = meta.getOrDefault("multiple-active", "stop_start");
    for (MultipleActive policy : MultipleActive.values()) {
      if (policy.name().equalsIgnoreCase(text)) {
        return policy;
      }
    }
    invalid("multiple-active", "use stop_start, stop_only, stop_unexpected or block");
    return MultipleActive.STOP_START;
  }

  private Management management() {
    String managed = meta.get("is-managed");
    boolean given = managed != null && !managed.equalsIgnoreCase("default");
    if (given && Booleans.parse(managed).isEmpty()) {
      invalid(
          Code.INVALID_VALUE,
          "is-managed",
          managed,
          "the resource is unmanaged",
          "use true or false");
    }
    return policies.answer(
        Phase.OBSERVE,
        new ManagementSetting(
            given && !Booleans.isTrue(managed),
            flag("maintenance", false),
            cluster.options().maintenanceMode),
        Management.class);
  }

  private Requirement required() {
    String text = meta.get("requires");
    Requirement required =
        text == null
            ? null
            : policies.askOne(
                Phase.OBSERVE, setting(text.toLowerCase(Locale.ROOT)), Requirement.class);
    if (required == null) {
      if (text != null) {
        invalid("requires", "use nothing, quorum, fencing or unfencing");
      }
      required = policies.answer(Phase.OBSERVE, setting(""), Requirement.class);
    }
    if (text != null
        && needs(required) == ActionPrerequisite.FENCING
        && !cluster.options().fencingEnabled
        && !inherited("requires")) {
      cluster.warn(
          Code.NO_EFFECT,
          definition,
          "requires '" + text + "' has no effect while fencing is disabled",
          "enable fencing");
    }
    return required;
  }

  private static ActionPrerequisite needs(Requirement required) {
    return switch (required.requires()) {
      case "fencing", "unfencing" -> ActionPrerequisite.FENCING;
      case "quorum" -> ActionPrerequisite.QUORUM;
      default -> ActionPrerequisite.NOTHING;
    };
  }

  private RequiresSetting setting(String requires) {
    return new RequiresSetting(
        requires,
        agent.isFenceDevice(),
        agent.isRemoteConnection(),
        cluster.unfencingInUse(),
        cluster.options().fencingEnabled,
        cluster.noQuorumPolicy() == QuorumPolicy.IGNORE);
  }

  /**
   * Returns the role requested by {@code target-role}, or null. Only {@code Stopped} and, for a
   * promotable resource, {@code Unpromoted} have an effect (CF-42).
   */
  private Role requestedRole(boolean promotable) {
    String text = meta.get("target-role");
    if (text == null || text.equalsIgnoreCase("default")) {
      return null;
    }
    Role role = Role.parse(text).orElse(Role.UNKNOWN);
    if (role == Role.STOPPED || role == Role.UNPROMOTED && promotable) {
      return role;
    }
    if (role == Role.UNKNOWN) {
      invalid("target-role", "use Started, Stopped, Promoted or Unpromoted");
    } else if (role != Role.STARTED && !promotable && !definition.is("bundle")) {
      invalid(
          Code.NOT_PROMOTABLE,
          "target-role",
          meta.get("target-role"),
          DEFAULT_APPLIES,
          "this role is only valid for promotable clones");
    }
    return null;
  }

  private boolean flag(String name, boolean otherwise) {
    String text = meta.get(name);
    if (text == null) {
      return otherwise;
    }
    if (Booleans.parse(text).isEmpty()) {
      invalid(Code.INVALID_VALUE, name, text, "using false", "use true or false"); // CF-4
    }
    return Booleans.isTrue(text);
  }

  private int score(String name, int otherwise) {
    String text = meta.get(name);
    if (text == null || text.equalsIgnoreCase("default")) {
      return otherwise;
    }
    OptionalInt score = cluster.options().score(text);
    if (score.isEmpty()) {
      invalid(name, "use an integer, INFINITY or -INFINITY");
    }
    return score.orElse(otherwise);
  }

  private long duration(String name, String text) {
    if (text != null && Durations.interval(text).isEmpty()) {
      invalid(Code.INVALID_VALUE, name, text, DEFAULT_APPLIES, "use a duration such as 60s");
    }
    return Durations.intervalMs(text);
  }

  private void invalid(String name, String remedy) {
    invalid(Code.INVALID_VALUE, name, meta.get(name), DEFAULT_APPLIES, remedy);
  }

  /** Reports an invalid value, unless the resource only inherits the value from its parent. */
  private void invalid(Code code, String name, String value, String effect, String remedy) {
    if (!inherited(name)) {
      cluster.error(
          code,
          definition,
          name + " '" + value + "' is invalid; " + effect,
          remedy,
          name,
          value,
          definition.id());
    }
  }

  private boolean inherited(String name) {
    return parent != null
        && meta.get(name) != null
        && Objects.equals(meta.get(name), parent.config.meta(name));
  }
}
