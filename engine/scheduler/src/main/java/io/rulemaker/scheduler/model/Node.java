package io.rulemaker.scheduler.model;

import io.rulemaker.cib.value.Score;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A host on which resources can run: a member, an executor, a remote node, a guest or a bundle
 * node. Its configuration is set when the node is read; the remaining state is set by the status
 * reader and during assignment.
 */
public final class Node {
  /** The node attributes that never change, and that an executor cannot override. */
  public static final Set<String> FIXED_ATTRIBUTES = Set.of("#uname", "#id", "#kind");

  /** The configured node id. */
  public final String id;

  public final String name;

  /** The node's position in creation order, used as its array index in every {@link NodeTable}. */
  public final int index;

  /**
   * True for executors and for remote, guest and bundle nodes; false for members of the cluster.
   */
  public final boolean remote;

  /** The list that contains this node; null if it was created outside a cluster. */
  NodeList list;

  /** The permanent attributes, overridden by transient ones, and built-ins like {@code #uname}. */
  public final Map<String, String> attributes = new HashMap<>();

  public final Map<String, Integer> utilization = new HashMap<>();

  /** The remaining capacity, by utilization attribute; initially a copy of {@link #utilization}. */
  public final Map<String, Integer> remaining = new HashMap<>();

  /** The primitives active on this node, in the order in which their histories were read. */
  public final List<Primitive> active = new ArrayList<>();

  Primitive connection;
  private int baseScore;
  private Discovery baseDiscovery = Discovery.ALWAYS;
  private boolean executor;
  private boolean online;
  private boolean unclean;
  private boolean pending;
  private boolean standby;
  private boolean standbyOnFail;
  private boolean maintenance;
  private boolean recordedMaintenance;
  private boolean shuttingDown;
  private boolean unseen = true;
  private boolean resetNeeded;
  private boolean wasFenced;
  private boolean expectedUp;
  private boolean historyRead;
  private long memberSince;
  private int prioritySum;
  private int assignedCount;
  private FailureAttributes failures;

  public Node(String id, String name, int index, boolean remote) {
    this.id = id;
    this.name = name;
    this.index = index;
    this.remote = remote;
  }

  /**
   * Returns whether this is a guest or bundle node, that is, a node launched by a resource (BR-26).
   */
  public boolean isGuest() {
    return remote && connection != null && connection.launcher() != null;
  }

  /**
   * Returns whether this is a remote node other than an executor, a guest or a bundle node. It need
   * not have a connection resource.
   */
  public boolean isRemoteNode() {
    return dependsOnConnection() && !isGuest();
  }

  /** Returns whether this is a node without a vote whose state is read like that of a member. */
  public boolean isExecutor() {
    return executor;
  }

  public void markExecutor() {
    executor = true;
  }

  /** Returns whether the node's state is derived from a connection resource (BR-31). */
  public boolean dependsOnConnection() {
    return remote && !executor;
  }

  public boolean isBundleNode() {
    return isGuest() && connection.enclosingBundle() != null;
  }

  /** Returns whether resources may be assigned to the node (PL-2). */
  public boolean available() {
    return online && !shuttingDown && !unclean && !standby && !maintenance;
  }

  /**
   * Returns whether the node was fenced or has shut down, and has not returned. Fencing it would
   * change nothing, so a policy that requests it would do so in every decision.
   */
  public boolean isKnownDown() {
    return !online
        && !unclean
        && (dependsOnConnection() ? wasFenced || !unseen : !unseen && !expectedUp);
  }

  public boolean isOnlineAndClean() {
    return online && !unclean;
  }

  /** Returns whether the node's attributes request its shutdown (ST-3). */
  public boolean isShutdownRequested() {
    return !attributes.getOrDefault("shutdown", "0").equals("0");
  }

  /** Returns the value of a node attribute, or null if it is not set. */
  public String attribute(String attribute) {
    return attributes.get(attribute);
  }

  /** Adds attributes, replacing existing ones with the same names. */
  public void override(Map<String, String> others) {
    attributes.putAll(others);
    failures = null;
  }

  /** Returns the failures recorded in the node's attributes (ST-40). */
  public FailureAttributes failures() {
    failures = failures == null ? FailureAttributes.of(attributes) : failures;
    return failures;
  }

  /** Returns the connection resource of a remote, guest or bundle node, or null. */
  public Primitive connection() {
    return connection;
  }

  /**
   * Returns the node's initial score for every resource; -INFINITY while the node is offline or
   * shutting down.
   */
  public int baseScore() {
    return baseScore;
  }

  public void baseScore(int score) {
    baseScore = score;
  }

  /** Returns the node's default probe mode, which a constraint may override. */
  public Discovery baseDiscovery() {
    return baseDiscovery;
  }

  /** Reserves this bundle node for the bundle's own resources. */
  public void reserveForBundle() {
    baseScore = -Score.INFINITY;
    baseDiscovery = Discovery.NEVER;
  }

  public boolean online() {
    return online;
  }

  public void online(boolean is) {
    online = is;
  }

  /** Returns whether the node must be fenced before its resources may start elsewhere. */
  public boolean unclean() {
    return unclean;
  }

  public void unclean(boolean is) {
    unclean = is;
  }

  public boolean pending() {
    return pending;
  }

  public void pending(boolean is) {
    pending = is;
  }

  public boolean standby() {
    return standby;
  }

  /** Returns whether a failure put the node in standby. */
  public boolean standbyOnFail() {
    return standbyOnFail;
  }

  public void standBy(boolean afterFailure) {
    standby = true;
    standbyOnFail |= afterFailure;
  }

  public boolean maintenance() {
    return maintenance;
  }

  public void enterMaintenance() {
    maintenance = true;
  }

  /**
   * Returns whether this is a remote, guest or bundle node that has not yet been notified of a
   * maintenance mode change (M-7).
   */
  public boolean maintenanceChanged() {
    return dependsOnConnection() && maintenance != recordedMaintenance;
  }

  /** Records the maintenance mode that was last reported to this remote node. */
  public void recordMaintenance(boolean is) {
    recordedMaintenance = is;
  }

  /** Returns whether the node is shutting down or its connection will be stopped. */
  public boolean shuttingDown() {
    return shuttingDown;
  }

  public void shutDown() {
    shuttingDown = true;
  }

  /**
   * Returns whether no status has been read for this node. An unseen remote node is not fenced if
   * its connection can be started.
   */
  public boolean unseen() {
    return unseen;
  }

  public void unseen(boolean is) {
    unseen = is;
  }

  /** Returns whether the node must be reset before actions can run over its connection. */
  public boolean resetNeeded() {
    return resetNeeded;
  }

  public void resetNeeded(boolean is) {
    resetNeeded = is;
  }

  /** Returns whether the status section records that this remote or guest node was fenced. */
  public boolean wasFenced() {
    return wasFenced;
  }

  public void wasFenced(boolean is) {
    wasFenced = is;
  }

  /** Returns when the node joined, in epoch seconds; 0 if it is not a member, -1 if unknown. */
  public long memberSince() {
    return memberSince;
  }

  /** Returns whether the node is expected to be a member. */
  public boolean expectedUp() {
    return expectedUp;
  }

  public void setMembership(long since, boolean expected) {
    memberSince = since;
    expectedUp = expected;
  }

  public boolean historyRead() {
    return historyRead;
  }

  public void markHistoryRead() {
    historyRead = true;
  }

  /** Returns the total priority of the active resources, for priority-fencing-delay (F-24). */
  public int prioritySum() {
    return prioritySum;
  }

  /** Adds the priority of a resource that is active on this node. */
  public void addPriority(int priority) {
    prioritySum = Score.add(prioritySum, priority);
  }

  /** Returns the number of primitives assigned to this node so far in this run (PL-39). */
  public int assignedCount() {
    return assignedCount;
  }

  public void adjustAssignedCount(int delta) {
    assignedCount += delta;
  }

  @Override
  public String toString() {
    return name;
  }
}
