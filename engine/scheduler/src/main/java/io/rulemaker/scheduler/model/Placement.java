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
  private boolean restartDeferred;

  /** Whether placement made the resource unmanaged, regardless of configuration and state. */
  boolean unmanaged;

  /** Whether the resource is blocked until an operator intervenes or a ticket changes (T-4). */
  boolean blocked;

  /**
   * Whether the Started role counts as Unpromoted, which is the case in a promotable clone (CL-30).
   */
  boolean countsAsUnpromoted;

  /** Colocations in which this resource is the dependent, most important first (PL-27). */
  public final List<Colocation> dependentColocations = new ArrayList<>();

  /** Colocations in which this resource is the primary, most important first (PL-27). */
  public final List<Colocation> primaryColocations = new ArrayList<>();

  /** The location constraints that apply to the Promoted role (CL-30). */
  public final List<LocationPreference> locations = new ArrayList<>();

  /** The scores that rank instances for promotion, but do not decide which are eligible. */
  public final List<LocationPreference> promotionPreferences = new ArrayList<>();

  private String awaitedLimit;

  Placement(ResourceConfig config) {
    priority = config.priority();
    nextRole = config.disabled() ? config.requestedRole() : Role.UNKNOWN;
  }

  /** Returns the role that the resource should have after the transition. */
  public Role nextRole() {
    return nextRole;
  }

  public void setNextRole(Role role) {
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

  /** Returns whether assignment is finished, even if no node was chosen. */
  public boolean decided() {
    return decided;
  }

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
   * Returns the node that placement chose, even if an ordering later cleared the assignment
   * (CL-40).
   */
  public Node initiallyAssigned() {
    return unassignedFrom == null ? assigned : unassignedFrom;
  }

  /** Remembers the assigned node before an ordering clears the assignment. */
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
   * Returns the configured priority or, once role selection has computed it, the promotion priority
   * (CL-29).
   */
  public int priority() {
    return priority;
  }

  public void setPriority(int priority) {
    this.priority = priority;
  }

  /** Returns whether probes are limited to nodes with {@code resource-discovery=exclusive}. */
  public boolean exclusiveDiscovery() {
    return exclusiveDiscovery;
  }

  public void enableExclusiveDiscovery() {
    exclusiveDiscovery = true;
  }

  /**
   * Returns the reason why the resource must not be promoted on any node, such as a lost ticket, or
   * null if there is none (CL-33 step 3).
   */
  public String promotionVeto() {
    return promotionVeto;
  }

  public void vetoPromotion(String source) {
    promotionVeto = source;
  }

  /**
   * Returns whether a restart or first start must wait, because a start that follows would be
   * refused.
   */
  public boolean restartDeferred() {
    return restartDeferred;
  }

  public void deferRestart() {
    restartDeferred = true;
  }

  public boolean isUnmanaged() {
    return unmanaged;
  }

  public void markUnmanaged() {
    unmanaged = true;
  }

  public void block() {
    blocked = true;
  }

  public void countAsUnpromoted() {
    countsAsUnpromoted = true;
  }

  /** Leaves the resource where it is until a move limit, which the text names, lets it move. */
  public void awaitTurn(String limit) {
    markUnmanaged();
    awaitedLimit = limit;
  }

  /** Returns the move limit for which the resource is left alone, or null. */
  public String awaitedLimit() {
    return awaitedLimit;
  }
}
