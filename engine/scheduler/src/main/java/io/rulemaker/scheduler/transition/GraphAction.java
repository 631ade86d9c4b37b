package io.rulemaker.scheduler.transition;

import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Task;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * An action in a transition, with all the data needed to execute it (OG-44, OG-45).
 *
 * @param head identifies the action
 * @param primitive the resource; null for node actions and pseudo-actions
 * @param parameters the parameters of the agent and the operation, by name
 * @param meta the operation's meta-attributes, by name without the {@code CRM_meta_} prefix
 * @param lockedSince the time at which the resource was locked to this node, in epoch seconds; 0 if
 *     it is not locked
 * @param downed the ids of the nodes that the action takes down
 * @param maintenance for the maintenance pseudo-action: whether each node is in maintenance, by
 *     node id
 */
public record GraphAction(
    ActionHead head,
    Instance primitive,
    SortedMap<String, String> parameters,
    SortedMap<String, String> meta,
    long lockedSince,
    List<String> downed,
    Map<String, Boolean> maintenance) {

  /**
   * The meta-attribute that makes a recurring operation report every failure, including repeated
   * identical failures.
   */
  public static final String REPORT_ALL_FAILURES = "report_failures";

  /** The meta-attribute that names a monitor's own parameters (AC-13), separated by spaces. */
  public static final String OWN_PARAMETERS = "op_parameters";

  /**
   * A resource as seen by its node. Agent fields may be missing if the resource exists only in the
   * status.
   *
   * @param id the resource id, without the instance number for anonymous instances
   * @param longId the id including the instance number, for an anonymous or removed instance;
   *     otherwise null
   * @param agentClass the agent class, such as {@code ocf}
   * @param provider the provider; null if the class has none
   * @param type the agent name
   */
  public record Instance(
      String id, String longId, String agentClass, String provider, String type) {}

  /** Returns the action's number among all actions of the decision, starting at 1. */
  public int id() {
    return head.id();
  }

  public ActionHead.Kind kind() {
    return head.kind();
  }

  public boolean isPseudo() {
    return kind() == ActionHead.Kind.PSEUDO;
  }

  /** Returns whether this action is run by a node. */
  public boolean isResourceOperation() {
    return kind() == ActionHead.Kind.RESOURCE;
  }

  /** Returns whether this action fences or unfences a node. */
  public boolean isFencing() {
    return kind() == ActionHead.Kind.FENCING;
  }

  public String task() {
    return head.task();
  }

  /** Returns the task, or {@link Task#OTHER} for an agent-specific task. */
  public Task type() {
    return head.type();
  }

  public boolean is(Task wanted) {
    return type() == wanted;
  }

  public String key() {
    return head.key();
  }

  /** Returns the node name, or null if the action has no node. */
  public String node() {
    return head.node();
  }

  /** Returns the node id, or null if the action has no node. */
  public String nodeId() {
    return head.nodeId();
  }

  /**
   * Returns the node that executes the action. For an action on a remote node, this is the cluster
   * node that hosts the connection.
   */
  public String receiver() {
    return head.router() == null ? head.node() : head.router();
  }

  /** Returns a numeric meta-attribute, or {@code absent} if it is missing or not a number. */
  public long metaNumber(String name, long absent) {
    // The value comes from the configuration and may be any text.
    return Integers.exactLong(meta.get(name), absent);
  }

  /** Returns the interval in ms; 0 for non-recurring operations. */
  public long intervalMs() {
    return metaNumber("interval", 0);
  }

  /** Returns whether this action is omitted from the history. */
  public boolean isOmittedFromHistory() {
    return is(Task.DELETE) || is(Task.META_DATA);
  }

  public boolean isProbe() {
    return is(Task.MONITOR) && intervalMs() == 0;
  }

  /** Returns the exit code that counts as success. */
  public int expectedExitCode() {
    return (int) metaNumber("op_target_rc", 0);
  }

  @Override
  public String toString() {
    return node() == null ? key() : key() + " on " + node();
  }
}
