package io.rulemaker.scheduler.config;

import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Task;
import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.observe.FailureReaction;
import io.rulemaker.rules.observe.OnFailSetting;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.OnFail;
import io.rulemaker.scheduler.model.OperationDefinition;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.model.Subjects;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Looks up configured operations, their meta-attributes and failure responses (CF-53 to CF-59). */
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

  /** Returns the effective meta-attributes of an operation (CF-54, AC-8 to AC-12). */
  public static Map<String, String> meta(
      Cluster cluster,
      Resource resource,
      OperationDefinition definition,
      String task,
      long intervalMs) {
    return new OperationMeta(cluster, resource, definition, task, intervalMs).table();
  }

  /**
   * Returns the parameters defined on an operation itself, evaluated for a node (AC-13). The node
   * may be null.
   */
  public static Map<String, String> parameters(
      Cluster cluster, OperationDefinition definition, Node node) {
    if (definition == null) {
      return Map.of();
    }
    Map<String, String> parameters = new HashMap<>();
    NvSets.merge(
        cluster, definition.xml(), "instance_attributes", RuleInput.of(node), parameters, null);
    return parameters;
  }

  /** Returns the response to a failure of an operation on a node (CF-55 to CF-57). */
  public static FailureResponse failureResponse(
      Cluster cluster, Primitive resource, Node node, String task, long intervalMs) {
    OperationDefinition definition = find(resource, task, intervalMs, false);
    Map<String, String> meta = meta(cluster, resource, definition, task, intervalMs);
    String onFail =
        policyOnFail(cluster, resource, task)
            .or(() -> inheritedPolicyOnFail(cluster, resource, task, definition))
            .orElse(meta.getOrDefault("on-fail", ""))
            .toLowerCase(Locale.ROOT);
    FailureReaction reaction = reaction(cluster, resource, node, task, intervalMs, onFail);
    if (reaction == null) {
      reaction = reaction(cluster, resource, node, task, intervalMs, "");
    }
    OnFail response = parseOnFail(reaction.reaction());
    return new FailureResponse(response, roleAfterFailure(resource, task, response));
  }

  /**
   * Returns the {@code on-fail} value that a demote operation inherits from the monitor, if a
   * custom policy sets the monitor's value (CF-55). Otherwise a demote that fails during recovery
   * would use its default reaction and bypass the policy. The values {@code ignore} and {@code
   * demote} are not inherited, because the instance may still be promoted.
   */
  private static Optional<String> inheritedPolicyOnFail(
      Cluster cluster, Primitive resource, String task, OperationDefinition definition) {
    if (Task.of(task) != Task.DEMOTE || definition != null && definition.xml().has("on-fail")) {
      return Optional.empty();
    }
    return policyOnFail(cluster, resource, Task.MONITOR.toString())
        .filter(onFail -> !onFail.equals("demote") && !onFail.equals("ignore"));
  }

  private static FailureReaction reaction(
      Cluster cluster, Primitive resource, Node node, String task, long intervalMs, String onFail) {
    boolean startOrProbe =
        Task.of(task) == Task.START || (Task.of(task) == Task.MONITOR && intervalMs == 0);
    OnFailSetting failed =
        new OnFailSetting(
            task,
            onFail,
            resource.launcher() != null,
            resource.config.remoteConnection() && resource.launcher() == null && !startOrProbe,
            resource.isManaged(),
            cluster.options().fencingEnabled);
    PolicySet policies = Subjects.about(cluster, resource, node);
    return onFail.isEmpty()
        ? policies.answer(Phase.OBSERVE, failed, FailureReaction.class)
        : policies.askOne(Phase.OBSERVE, failed, FailureReaction.class);
  }

  private static OnFail parseOnFail(String onFail) {
    return switch (onFail) {
      case "nothing" -> OnFail.IGNORE;
      case "migrate" -> OnFail.BAN;
      default -> OnFail.valueOf(onFail.toUpperCase(Locale.ROOT).replace('-', '_'));
    };
  }

  /**
   * Returns the highest role that a resource may have after a failure, such as Unpromoted after a
   * failed promotion (CF-57).
   */
  private static Role roleAfterFailure(Primitive resource, String task, OnFail onFail) {
    boolean staysStopped =
        onFail == OnFail.STOP
            || (onFail == OnFail.RESET_REMOTE && resource.config.reconnectIntervalMs() > 0);
    return staysStopped
        ? Role.STOPPED
        : Task.of(task) == Task.PROMOTE ? Role.UNPROMOTED : Role.STARTED;
  }

  /**
   * Returns the {@code on-fail} value that a custom policy sets for the resource. For a clone
   * instance, falls back to the value set for the cloned resource.
   */
  public static Optional<String> policyOnFail(Cluster cluster, Primitive resource, String task) {
    String ofClone =
        cluster.policyOnFail.get(InstanceIds.stripInstanceNumber(resource.id) + "/" + task);
    return Optional.ofNullable(
        cluster.policyOnFail.getOrDefault(resource.id + "/" + task, ofClone));
  }
}
