package io.rulemaker.scheduler.model;

import java.util.ArrayList;
import java.util.List;

/**
 * The node and role chosen for a resource. Initialized from the configuration and status, and final
 * once all resources have been assigned.
 */
public final class Placement {
  private Role nextRole;
  private NodeTable allowed;
  private Node assigned;
  private int assignedScore;
  private boolean decided;
  private Node unassignedFrom;
  private Lock lock;
  private int priority;
  private boolean exclusiveDiscovery;
  private String promotionVeto;

  /**
   * Whether placement made the resource unmanaged, although its configuration and state would allow
   * actions.
   */
  boolean leftAlone;

  /** Whether the resource is blocked until an operator intervenes or a ticket changes (T-4). */
  boolean blocked;

  /**
   * Whether the Started role is treated as Unpromoted, because the clone has promoted instances
   * (CL-30).
   */
  boolean countsAsUnpromoted;

  /** Colocations in which this resource is the dependent, most important first (PL-27). */
  public final List<Colocation> dependentColocations = new ArrayList<>();

  /** Colocations in which this resource is the primary, most important first (PL-27). */
  public final List<Colocation> primaryColocations = new ArrayList<>();

  /** Promoted-role location constraints (CL-30). */
  public final List<LocationPreference> locations = new ArrayList<>();

  Placement(ResourceConfig config) {
    priority = config.priority();
    nextRole = config.disabled() ? config.requestedRole() : Role.UNKNOWN;
  }

  /** Returns the role that the resource should have after the transition. */
  public Role nextRole() {
    return nextRole;
  }

  /** Sets the role that the resource should have after the transition. */
  public void become(Role role) {
    nextRole = role;
  }

  /** Returns the resource's scores by node. */
  public NodeTable allowed() {
    return allowed;
  }

  public void allow(NodeTable scores) {
    allowed = scores;
  }

  /** Returns the assigned node, or null if there is none or assignment has not happened yet. */
  public Node assigned() {
    return assigned;
  }

  /** Returns the resource's score on its node at the time of assignment. */
  public int assignedScore() {
    return assignedScore;
  }

  /** Returns whether assignment is finished, possibly without a node. */
  public boolean decided() {
    return decided;
  }

  /** Assigns the resource to a node. */
  public void assign(Node node, int score) {
    assigned = node;
    assignedScore = score;
    decided = true;
  }

  public void decide() {
    decided = true;
  }

  public void release() {
    assigned = null;
    decided = false;
  }

  /**
   * Returns the node from which orderings removed the resource after assignment (CL-40), or null.
   */
  public Node unassignedFrom() {
    return unassignedFrom;
  }

  /** Records that orderings removed the resource from its assigned node. */
  public void markUnassigned() {
    unassignedFrom = assigned;
  }

  /** Returns the active shutdown lock, or null if there is none. */
  public Lock lock() {
    return lock;
  }

  public void lock(Lock to) {
    lock = to;
  }

  /**
   * Returns the configured priority or, once it has been computed, the promotion priority (CL-29 to
   * CL-36).
   */
  public int priority() {
    return priority;
  }

  /** Sets the priority. */
  public void rank(int by) {
    priority = by;
  }

  /**
   * Returns whether the resource is probed only where a location constraint specifies {@code
   * exclusive}.
   */
  public boolean exclusiveDiscovery() {
    return exclusiveDiscovery;
  }

  /** Restricts probes to the nodes where a location constraint specifies exclusive discovery. */
  public void enableExclusiveDiscovery() {
    exclusiveDiscovery = true;
  }

  /**
   * Returns the source that forbids promotion on all nodes, such as a ticket (CL-33 step 3), or
   * null.
   */
  public String promotionVeto() {
    return promotionVeto;
  }

  public void vetoPromotion(String source) {
    promotionVeto = source;
  }

  public void leaveAlone() {
    leftAlone = true;
  }

  /** Blocks the resource until an operator intervenes or a ticket changes. */
  public void block() {
    blocked = true;
  }

  public void countAsUnpromoted() {
    countsAsUnpromoted = true;
  }
}
