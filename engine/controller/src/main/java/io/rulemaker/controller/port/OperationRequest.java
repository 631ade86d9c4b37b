package io.rulemaker.controller.port;

import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Require;
import io.rulemaker.cib.value.Task;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A request to execute one agent operation.
 *
 * @param resource the instance id, with {@code :n} for an instance of a unique clone
 * @param task the agent action, such as {@code start}, {@code stop} or {@code monitor}
 * @param intervalMs the repeat interval in ms; 0 for a non-recurring operation
 * @param parameters the agent's parameters and those of the operation, such as {@code
 *     OCF_CHECK_LEVEL}
 * @param meta the operation's meta-attributes, named as in a transition graph but without the
 *     {@code CRM_meta_} prefix: {@code timeout}, {@code interval}, {@code on_node}, {@code
 *     notify_*}
 * @param timeoutMs the time after which the agent is killed, in ms
 * @param startDelayMs the delay before the agent is called, in ms
 */
public record OperationRequest(
    String resource,
    AgentId agent,
    String task,
    long intervalMs,
    String node,
    Map<String, String> parameters,
    Map<String, String> meta,
    long timeoutMs,
    long startDelayMs) {

  /** The default operation timeout in ms (L-24). */
  public static final long DEFAULT_TIMEOUT_MS = 20_000;

  /** Marks the probe of an instance that an operator has confirmed to be stopped. */
  public static final String RELEASED = "resource_released";

  /** Marks a probe that only releases an instance, which the cluster no longer controls. */
  public static final String FORGOTTEN = "resource_forgotten";

  /** The task with which the target of a live migration records the instance. It calls no agent. */
  public static final String RESERVE = "reserve";

  /** Marks an operation that cannot release its instance, because that may yet arrive. */
  public static final String AWAITS_MIGRATION = "awaits_migration";

  private static final String LONGEST_TIMEOUT = "longest_timeout";

  private static final String DELETED = "resource_deleted";
  private static final String WITHHELD = "parameters_withheld";

  /** The parameters that belong to an operation rather than to its resource. */
  public static final Set<String> OPERATION_PARAMETERS =
      Set.of("OCF_CHECK_LEVEL", "crm_feature_set");

  /** The meta-attributes that apply to one operation only. */
  private static final Set<String> OPERATION_META =
      Set.of("name", "interval", "timeout", RELEASED, FORGOTTEN, AWAITS_MIGRATION);

  /** Returns whether the exit code differs from the one expected for this operation. */
  public boolean isUnexpectedExitCode(int exitCode) {
    // Operators can set op_target_rc, so it is not necessarily a number.
    String expected = meta.getOrDefault("op_target_rc", "0");
    return exitCode != (expected.matches("\\d{1,9}") ? Integer.parseInt(expected) : 0);
  }

  public OperationRequest {
    Require.name(resource, "resource");
    Require.present(agent, "agent");
    Require.name(task, "task");
    Require.nonNegative(intervalMs, "intervalMs");
    Require.name(node, "node");
    parameters = Require.all(parameters, "parameters");
    meta = Require.all(meta, "meta");
  }

  /** Returns the key {@code RSC_TASK_INTERVALMS}, as used in the history and the graph. */
  public String key() {
    return resource + "_" + task + "_" + intervalMs;
  }

  public OperationRequest with(
      AgentId other, Map<String, String> parameters, Map<String, String> meta) {
    return new OperationRequest(
        resource, other, task, intervalMs, node, parameters, meta, timeoutMs, startDelayMs);
  }

  /**
   * Adds the longest timeout among the resource's operations, in ms. An executor has no
   * configuration, and needs it to stop the resource without a leader.
   */
  public OperationRequest withLongestTimeout(long ms) {
    return withMeta(LONGEST_TIMEOUT, Long.toString(ms));
  }

  /**
   * Marks the request as having no parameters, for example because its resource was deleted. The
   * node uses those with which it started the resource.
   */
  public OperationRequest withoutDefinition() {
    return withMeta(DELETED, "true");
  }

  /**
   * Removes the resource's parameters, if it has any. The node uses those that it last received for
   * the instance.
   */
  public OperationRequest withParametersWithheld() {
    Map<String, String> kept = new TreeMap<>(parameters);
    return kept.keySet().retainAll(OPERATION_PARAMETERS)
        ? with(agent, kept, meta).withMeta(WITHHELD, "true")
        : this;
  }

  /** Returns whether {@link #withParametersWithheld} has removed parameters. */
  public boolean withholdsParameters() {
    return meta.containsKey(WITHHELD);
  }

  /** Returns whether the node must supply the parameters of the resource. */
  public boolean lacksDefinition() {
    return meta.containsKey(DELETED) || withholdsParameters();
  }

  public OperationRequest withMeta(String name, String value) {
    Map<String, String> extended = new TreeMap<>(meta);
    extended.put(name, value);
    return with(agent, parameters, extended);
  }

  /**
   * Returns a non-recurring request for another task with the same parameters. It has the
   * {@linkplain #withLongestTimeout longest timeout} if that is known, and otherwise the same
   * timeout.
   */
  public OperationRequest withTask(String other) {
    long ms = Math.max(timeoutMs, Integers.parse(meta.get(LONGEST_TIMEOUT), 0));
    Map<String, String> kept = new TreeMap<>(meta);
    kept.keySet().removeAll(OPERATION_META);
    kept.remove("op_target_rc"); // A probe expects "not running".
    return new OperationRequest(resource, agent, other, 0, node, parameters, kept, ms, 0);
  }

  /** Returns whether the other request has the same agent and parameters. */
  public boolean isFor(OperationRequest other) {
    return agent.equals(other.agent) && parameters.equals(other.parameters);
  }

  /** Returns the task type, or {@link Task#OTHER} for an agent-specific task. */
  public Task type() {
    return Task.of(task);
  }

  public boolean is(Task wanted) {
    return type() == wanted;
  }

  /** Returns whether this operation starts an instance on its node. */
  public boolean startsInstance() {
    return is(Task.START) || is(Task.MIGRATE_FROM);
  }

  /** Returns whether this is a probe, that is, a non-recurring monitor. */
  public boolean probes() {
    return is(Task.MONITOR) && !recurring();
  }

  public boolean recurring() {
    return intervalMs > 0;
  }

  public boolean reserves() {
    return task.equals(RESERVE) && !recurring();
  }

  /** Returns whether a service, as opposed to a fence device, may become active because of this. */
  public boolean activates() {
    return (type().isActivating() || reserves()) && !agent.isFenceDevice();
  }

  /** Returns the other node to which this operation migrates a service; otherwise null. */
  public @Nullable String migrationTarget() {
    String target = is(Task.MIGRATE_TO) && activates() ? meta.get("migrate_target") : null;
    return node.equals(target) ? null : target;
  }
}
