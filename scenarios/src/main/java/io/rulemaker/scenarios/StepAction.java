package io.rulemaker.scenarios;

import java.util.List;
import java.util.Map;

/** An action in a scenario step. */
public sealed interface StepAction {

  /** Returns the action's list of nodes; empty if it has none. */
  default List<String> nodes() {
    return List.of();
  }

  /** Returns the action's single node; null if it has none. */
  default String node() {
    return null;
  }

  /** Returns the action's single resource; null if it has none. */
  default String resource() {
    return null;
  }

  /** Powers off nodes simultaneously. */
  record LoseNodes(List<String> nodes) implements StepAction {}

  /**
   * Drops messages between two sets of nodes. Nodes within each set stay connected.
   *
   * @param to the second set; empty for all other nodes
   * @param oneWay whether messages in the reverse direction still arrive
   */
  record Cut(List<String> from, List<String> to, boolean oneWay) implements StepAction {}

  /** Restores the connectivity and normal latency of nodes; an empty list means all nodes. */
  record Heal(List<String> nodes) implements StepAction {}

  /**
   * Makes nodes lose or regain the link or the ping targets of a connectivity agent.
   *
   * @param resource the agent's resource, or null for all connectivity agents
   */
  record SetConnectivity(List<String> nodes, String resource, boolean lost) implements StepAction {}

  /** Adds latency, in ms, to messages from and to nodes. */
  record SlowDown(List<String> nodes, long byMs) implements StepAction {}

  /** Freezes or resumes hosts, or only their cluster services. */
  record Freeze(List<String> nodes, boolean host, boolean frozen) implements StepAction {}

  /**
   * Makes the disks of nodes reject writes if {@code full} is true, or accept writes again
   * otherwise.
   */
  record FillDisks(List<String> nodes, boolean full) implements StepAction {}

  /** Adds latency, in ms, to each disk write on the given nodes. */
  record SlowDisks(List<String> nodes, long byMs) implements StepAction {}

  /**
   * Isolates nodes for {@code downMs}, reconnects them for {@code upMs}, then leaves them isolated.
   */
  record FlapLinks(List<String> nodes, long downMs, long upMs) implements StepAction {}

  /** Disturbs nodes for a time in ms, and then restores them. An empty list means all nodes. */
  record Disturb(DisturbanceType type, List<String> nodes, long forMs) implements StepAction {}

  /** What a disturbance interrupts. */
  enum DisturbanceType {
    /** All processes of the host. */
    PAUSE,
    /** Only the node service. */
    SERVICE_PAUSE,
    /** All packets from and to the host. */
    BLACKOUT
  }

  /** Takes a backup on a node, replacing the previous backup. */
  record Backup(String node) implements StepAction {}

  /** Powers off nodes and replaces their disks. The nodes stay off. */
  record ReplaceDisks(List<String> nodes, DiskContent content) implements StepAction {}

  /** The content of a replaced disk. */
  enum DiskContent {
    /** An empty disk. */
    EMPTY,
    /** The backup, as {@code cluster restore} writes it. */
    RESTORED,
    /** An exact image from the time of the backup, such as a snapshot of a virtual machine. */
    IMAGE
  }

  /** Runs {@code cluster recover} on a node. */
  record Recover(String node) implements StepAction {}

  /** Boots nodes and starts their cluster service. */
  record JoinNodes(List<String> nodes) implements StepAction {}

  /** Shuts down nodes gracefully, one after the other. */
  record LeaveNodes(List<String> nodes) implements StepAction {}

  /** Reboots nodes gracefully, one at a time. */
  record RebootNodes(List<String> nodes) implements StepAction {}

  /** Sets a permanent node attribute. An empty value removes it. */
  record SetNodeAttribute(List<String> nodes, String name, String value) implements StepAction {}

  /** Sets a transient node attribute. An empty value removes it. */
  record SetTransientAttribute(String node, String name, String value) implements StepAction {}

  /**
   * Makes a running service fail.
   *
   * @param node the node, or null for every node on which the service runs
   * @param exitCode the exit code that the service's monitor returns from now on
   */
  record BreakService(String resource, String node, int exitCode) implements StepAction {}

  /**
   * Makes an operation fail from now on.
   *
   * @param node the node, or null for all nodes
   * @param hangs whether the operation hangs instead of returning an error
   * @param times the number of failures; negative for unlimited
   */
  record FailOperation(
      String resource,
      String node,
      String task,
      int exitCode,
      boolean hangs,
      String reason,
      int times)
      implements StepAction {}

  /**
   * Repairs broken services, agents and devices. A null resource or node matches all resources or
   * nodes.
   */
  record Repair(String resource, String node) implements StepAction {}

  /** Moves a resource to a node, or off its current node if {@code node} is null. */
  record Move(String resource, String node) implements StepAction {}

  /** Shifts the wall clocks of nodes by an offset in ms. A negative offset sets the clocks back. */
  record StepClocks(List<String> nodes, long byMs) implements StepAction {}

  /** Bans a resource from a node. A lifetime of 0 means the ban never expires. */
  record Ban(String resource, String node, long lifetimeMs) implements StepAction {}

  /** Removes the moves and bans of a resource. */
  record Clear(String resource) implements StepAction {}

  /**
   * Clears the failures of a resource, or its whole operation history if {@code failuresOnly} is
   * false. A null resource or node matches all resources or nodes.
   */
  record CleanUp(String resource, String node, boolean failuresOnly) implements StepAction {}

  /** Sets a meta-attribute of resources. An empty value removes it. */
  record SetMeta(List<String> resources, String name, String value) implements StepAction {}

  /** Changes parameters of a resource. */
  record SetParameters(String resource, Map<String, String> parameters) implements StepAction {}

  /** Changes the state of tickets. Null leaves a value unchanged. */
  record ChangeTickets(List<String> tickets, Boolean granted, Boolean standby)
      implements StepAction {}

  /** Sets cluster options. An empty value removes an option. */
  record SetProperties(Map<String, String> properties) implements StepAction {}

  /** Replaces the configuration. */
  record Configure(String document) implements StepAction {}

  /** Replaces the policy files of the scenario. */
  record UsePolicies(List<String> files) implements StepAction {}

  /** Breaks or repairs the fence devices of nodes. */
  record BreakFencing(List<String> nodes, boolean broken) implements StepAction {}

  /** Applies events as soon as a matching action of the same step begins. */
  record During(ActionPattern action, List<StepAction> events) implements StepAction {}

  /** Advances virtual time by the given number of milliseconds. */
  record Wait(long ms) implements StepAction {}
}
