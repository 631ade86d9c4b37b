package io.rulemaker.scenarios;

import java.util.List;
import java.util.Map;

/** An action of a step. */
public sealed interface StepAction {

  /** Nodes lose their power, all at the same time. */
  record LoseNodes(List<String> nodes) implements StepAction {}

  /**
   * Messages from some nodes to others are lost; the nodes of each side stay in touch.
   *
   * @param to empty for all other nodes
   * @param oneWay whether messages in the other direction still arrive
   */
  record Cut(List<String> from, List<String> to, boolean oneWay) implements StepAction {}

  /** The connections of nodes work again, without delay; an empty list stands for all nodes. */
  record Heal(List<String> nodes) implements StepAction {}

  /** Messages from and to nodes take longer, by a time in ms. */
  record SlowDown(List<String> nodes, long byMs) implements StepAction {}

  /** Nodes, or only their cluster services, freeze or resume. */
  record Freeze(List<String> nodes, boolean host, boolean frozen) implements StepAction {}

  /** Disks refuse writes, or work again. */
  record FillDisks(List<String> nodes, boolean full) implements StepAction {}

  /** Each write to the disks of nodes takes longer, by a time in ms. */
  record SlowDisks(List<String> nodes, long byMs) implements StepAction {}

  /** Nodes are isolated for {@code downMs}, connected for {@code upMs}, and then stay isolated. */
  record FlapLinks(List<String> nodes, long downMs, long upMs) implements StepAction {}

  /** A backup is taken on a node; it replaces the previous backup. */
  record Backup(String node) implements StepAction {}

  /** Nodes lose their power, and their disks are replaced. They stay off. */
  record ReplaceDisks(List<String> nodes, DiskContent content) implements StepAction {}

  /** The content of a replaced disk. */
  enum DiskContent {
    /** Nothing. */
    EMPTY,
    /** The backup, as {@code cluster restore} writes it. */
    RESTORED,
    /** An exact image from the time of the backup, such as a snapshot of a virtual machine. */
    IMAGE
  }

  /** The operator runs {@code cluster recover} on a node. */
  record Recover(String node) implements StepAction {}

  /** Nodes come up. */
  record JoinNodes(List<String> nodes) implements StepAction {}

  /** Nodes leave in order, one after the other. */
  record LeaveNodes(List<String> nodes) implements StepAction {}

  /** A permanent node attribute is set; an empty value removes it. */
  record SetNodeAttribute(List<String> nodes, String name, String value) implements StepAction {}

  /** A transient node attribute is set; an empty value removes it. */
  record SetTransientAttribute(String node, String name, String value) implements StepAction {}

  /**
   * A running service fails.
   *
   * @param node null for each node where it runs
   * @param exitCode the result of its monitor from now on
   */
  record BreakService(String resource, String node, int exitCode) implements StepAction {}

  /**
   * Operations fail from now on.
   *
   * @param node null for all nodes
   * @param hangs whether they never end
   * @param times how often; negative for always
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

  /** Broken services, agents and devices work again; null stands for all resources or nodes. */
  record Repair(String resource, String node) implements StepAction {}

  /** A resource moves to a node; null for any other node than its present one. */
  record Move(String resource, String node) implements StepAction {}

  /** The wall clocks of nodes are set; a negative time sets them back. */
  record StepClocks(List<String> nodes, long byMs) implements StepAction {}

  /** A resource is banned from a node; a lifetime of 0 means forever. */
  record Ban(String resource, String node, long lifetimeMs) implements StepAction {}

  /** Moves and bans of a resource are taken back. */
  record Clear(String resource) implements StepAction {}

  /** Failures are removed; null stands for all resources or all nodes. */
  record CleanUp(String resource, String node, boolean failuresOnly) implements StepAction {}

  /** A meta-attribute of resources is set; an empty value removes it. */
  record SetMeta(List<String> resources, String name, String value) implements StepAction {}

  /** Parameters of a resource are changed. */
  record SetParameters(String resource, Map<String, String> parameters) implements StepAction {}

  /** The state of tickets is changed; null leaves a value as it is. */
  record ChangeTickets(List<String> tickets, Boolean granted, Boolean standby)
      implements StepAction {}

  /** Cluster options are set; an empty value removes one. */
  record SetProperties(Map<String, String> properties) implements StepAction {}

  /** The configuration is replaced by another document. */
  record Configure(String document) implements StepAction {}

  /** The fence devices of nodes break, or work again. */
  record BreakFencing(List<String> nodes, boolean broken) implements StepAction {}

  /** Time passes. */
  record Wait(long ms) implements StepAction {}
}
