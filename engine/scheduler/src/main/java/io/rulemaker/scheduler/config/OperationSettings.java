package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Task;
import io.rulemaker.rules.Phase;
import io.rulemaker.rules.observe.FailedOperation;
import io.rulemaker.rules.observe.FailureReaction;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.OnFail;
import io.rulemaker.scheduler.model.OperationDefinition;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Looks up configured operations, their effective meta-attributes and their failure responses
 * (CF-53 to CF-59).
 */
public final class OperationSettings {
  /**
   * The reaction to a failed operation.
   *
   * @param onFail the reaction (CF-56)
   * @param roleAfterFailure the role that is allowed afterwards (CF-57)
   */
  public record FailureResponse(OnFail onFail, Role roleAfterFailure) {}

  private OperationSettings() {}

  /**
   * Returns the configured operation with the given name and interval, or null if there is none.
   * Disabled operations are included unless {@code onlyEnabled} is set. {@code migrate_to} and
   * {@code migrate_from} fall back to {@code migrate} (CF-53, AC-7).
   */
  public static OperationDefinition find(
      Primitive resource, String name, long intervalMs, boolean onlyEnabled) {
    for (OperationDefinition operation : resource.operations) {
      if (operation.intervalMs() == intervalMs
          && operation.name().equals(name)
          && (operation.enabled() || !onlyEnabled)) {
        return operation;
      }
    }
    Task task = Task.of(name);
    return task == Task.MIGRATE_TO || task == Task.MIGRATE_FROM
        ? find(resource, "migrate", 0, onlyEnabled)
        : null;
  }

  /**
   * Returns the effective, normalized meta-attributes of an operation, for the transition graph
   * (CF-54, AC-8 to AC-12).
   */
  public static Map<String, String> meta(
      Cluster cluster,
      Resource resource,
      OperationDefinition definition,
      String task,
      long intervalMs) {
    return new OperationMeta(cluster, resource, definition, task, intervalMs).table();
  }

  /**
   * Returns the operation-specific parameters, with rules evaluated for the node (AC-13). The node
   * may be null.
   */
  public static Map<String, String> parameters(
      Cluster cluster, Primitive resource, OperationDefinition definition, Node node) {
    if (definition == null) {
      return Map.of();
    }
    RuleInput input = node == null ? RuleInput.none() : RuleInput.ofNode(node.attributes);
    Map<String, String> parameters = new HashMap<>();
    Element xml = definition.xml();
    NvSets.merge(cluster, xml, "instance_attributes", input, parameters, null);
    return parameters;
  }

  /** Returns the response to a failure of an operation (CF-55 to CF-57). */
  public static FailureResponse failureResponse(
      Cluster cluster, Primitive resource, String task, long intervalMs) {
    OperationDefinition definition = find(resource, task, intervalMs, false);
    Map<String, String> meta = meta(cluster, resource, definition, task, intervalMs);
    String onFail =
        policyOnFail(cluster, resource, task)
            .orElse(meta.getOrDefault("on-fail", ""))
            .toLowerCase(Locale.ROOT);
    FailureReaction reaction = reaction(cluster, resource, task, intervalMs, onFail);
    if (reaction == null) {
      reaction = reaction(cluster, resource, task, intervalMs, "");
    }
    OnFail answer = answer(reaction.reaction());
    return new FailureResponse(answer, roleAfterFailure(resource, task, answer));
  }

  private static FailureReaction reaction(
      Cluster cluster, Primitive resource, String task, long intervalMs, String onFail) {
    boolean startOrProbe =
        Task.of(task) == Task.START || (Task.of(task) == Task.MONITOR && intervalMs == 0);
    FailedOperation failed =
        new FailedOperation(
            task,
            onFail,
            resource.launcher() != null,
            resource.config.remoteConnection() && resource.launcher() == null && !startOrProbe,
            resource.isManaged(),
            cluster.options().fencingEnabled);
    return onFail.isEmpty()
        ? cluster.policies.answer(Phase.OBSERVE, failed, FailureReaction.class)
        : cluster.policies.askOne(Phase.OBSERVE, failed, FailureReaction.class);
  }

  /** Returns the reaction for a value of {@code on-fail}. */
  private static OnFail answer(String onFail) {
    return switch (onFail) {
      case "nothing" -> OnFail.IGNORE;
      case "migrate" -> OnFail.BAN;
      default -> OnFail.valueOf(onFail.toUpperCase(Locale.ROOT).replace('-', '_'));
    };
  }

  /**
   * Returns the highest role allowed after a failure. The failed role may be excluded, so that the
   * failure does not recur immediately (CF-57).
   */
  private static Role roleAfterFailure(Primitive resource, String task, OnFail onFail) {
    boolean staysDown =
        onFail == OnFail.STOP
            || (onFail == OnFail.RESET_REMOTE && resource.config.reconnectIntervalMs() > 0);
    return staysDown
        ? Role.STOPPED
        : Task.of(task) == Task.PROMOTE ? Role.UNPROMOTED : Role.STARTED;
  }

  /**
   * Returns the {@code on-fail} value that a user policy sets for the instance, or else for all
   * instances of its clone.
   */
  public static Optional<String> policyOnFail(Cluster cluster, Primitive resource, String task) {
    if (cluster.policyOnFail.isEmpty()) {
      return Optional.empty();
    }
    String ofInstance = cluster.policyOnFail.get(resource.id + "/" + task);
    int colon = resource.id.lastIndexOf(':');
    return ofInstance != null || colon < 0
        ? Optional.ofNullable(ofInstance)
        : Optional.ofNullable(
            cluster.policyOnFail.get(resource.id.substring(0, colon) + "/" + task));
  }
}
