package io.rulemaker.scheduler.model;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Task;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * The observed state of a resource, from the status section (chapter 02). It changes only while the
 * status is being read.
 */
public final class Observation {
  private final List<Node> active = new ArrayList<>();
  private final Set<Node> known = new NodeSet();
  private final List<Node> dangling = new ArrayList<>();
  private final List<Element> expired = new ArrayList<>(0);

  /** The nodes where the resource is active, in the order in which their histories were read. */
  public final List<Node> activeOn = Collections.unmodifiableList(active);

  /** The nodes where the resource's state is known (ST-48). */
  public final Set<Node> knownOn = Collections.unmodifiableSet(known);

  /** The source nodes of completed migrations that still need a stop (ST-37). */
  public final List<Node> danglingSources = Collections.unmodifiableList(dangling);

  /**
   * The expired results of recurring operations. These operations are reissued as if their
   * parameters had changed (ST-47).
   */
  public final List<Element> expiredResults = Collections.unmodifiableList(expired);

  Role role = Role.STOPPED;
  boolean managed;
  boolean blocked;
  boolean failed;

  /** Whether the failure requires a stop; false for a failure that is recovered by demotion. */
  boolean stopIfFailed;

  Node migrationSource;
  Node migrationTarget;
  boolean migrationRuledOut;
  private boolean removed;
  private boolean maintenance;
  private boolean failureIgnored;
  private boolean startPending;
  private String historyName;
  private Task pendingTask;
  private Node pendingNode;
  private FailedMigration failedMigration;
  private Departure departure;
  private Lock lock;
  private long failureTimeoutMs;

  Observation(ResourceConfig config) {
    this.managed = config.managed();
    this.maintenance = config.maintenance();
    this.failureTimeoutMs = config.failureTimeoutMs();
  }

  public boolean active() {
    return !active.isEmpty();
  }

  public void addActive(Node node) {
    active.add(node);
  }

  public void addKnown(Node node) {
    known.add(node);
  }

  public void addDanglingSource(Node node) {
    dangling.add(node);
  }

  public void addExpiredResult(Element result) {
    expired.add(result);
  }

  /** Returns whether the resource's state on a node is known. */
  public boolean knownOn(Node node) {
    return known.contains(node);
  }

  public void setRole(Role now) {
    role = now;
  }

  /**
   * Returns the id under which a clone instance appears in the operation history, such as {@code
   * db} for {@code db:1}, or null if that equals its own id (ST-20).
   */
  public String historyName() {
    return historyName;
  }

  public void setHistoryName(String name) {
    historyName = name;
  }

  /** Returns whether the resource appears only in the status, not in the configuration. */
  public boolean removed() {
    return removed;
  }

  public void remove() {
    removed = true;
  }

  public boolean maintenance() {
    return maintenance;
  }

  /** Records that the resource's node is in maintenance. */
  public void enterMaintenance() {
    managed = false;
    maintenance = true;
  }

  public void markUnmanaged() {
    managed = false;
  }

  /** Marks the resource as blocked until an operator intervenes. */
  public void block() {
    managed = false;
    blocked = true;
  }

  /**
   * Records a failure.
   *
   * @param needsStop false if a demotion is enough to recover
   */
  public void fail(boolean needsStop) {
    failed = true;
    stopIfFailed |= needsStop;
  }

  /** Returns whether a failure occurred and is being ignored. */
  public boolean failureIgnored() {
    return failureIgnored;
  }

  public void ignoreFailure() {
    failureIgnored = true;
  }

  public boolean startPending() {
    return startPending;
  }

  public void markStartPending() {
    startPending = true;
  }

  /** Returns the first pending non-probe operation found, or null if there is none. */
  public Task pendingTask() {
    return pendingTask;
  }

  public Node pendingNode() {
    return pendingNode;
  }

  /** Records a pending operation, unless another pending operation is already recorded. */
  public void expect(Task task, Node node) {
    if (pendingTask == null) {
      pendingTask = task;
      pendingNode = node;
    }
  }

  /** Records a migration in progress. */
  public void migrate(Node source, Node target) {
    migrationSource = source;
    migrationTarget = target;
  }

  /** Returns the failed migration that still requires recovery, or null if there is none. */
  public FailedMigration failedMigration() {
    return failedMigration;
  }

  /** A successful {@code migrate_to}, after which the resource has not started on its source. */
  public record Departure(Node source, String target) {}

  /** Returns the live migration away from a node on which the resource is still active, or null. */
  public Departure unfinishedDeparture() {
    return departure != null && active.contains(departure.source()) ? departure : null;
  }

  public void setDeparture(Departure latest) {
    departure = latest;
  }

  public void setFailedMigration(FailedMigration migration) {
    failedMigration = migration;
  }

  /** Disallows live migration even if it is configured (ST-37). */
  public void disallowMigration() {
    migrationRuledOut = true;
  }

  /** Returns the failure timeout in ms, or 0 if failures do not expire. */
  public long failureTimeoutMs() {
    return failureTimeoutMs;
  }

  /** Disables the failure timeout, as required after an {@code on-fail=block} failure (ST-41). */
  public void preventFailureExpiry() {
    failureTimeoutMs = 0;
  }

  /** Returns the shutdown lock recorded in the history, or null if there is none. */
  public Lock lock() {
    return lock;
  }

  public void lock(Lock recorded) {
    lock = recorded;
  }

  /** Returns the source and the target of a migration in progress; empty if there is none. */
  public List<Node> migrationRoute() {
    return migrationTarget == null ? List.of() : List.of(migrationSource, migrationTarget);
  }
}
