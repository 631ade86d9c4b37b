package io.rulemaker.scheduler.model;

import io.rulemaker.cib.value.Task;
import io.rulemaker.rules.Derivation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The actions that take a resource from its observed state to its {@link Placement}. Final once all
 * orderings have been applied.
 */
public final class Plan {
  private boolean stopsUnexpected;

  /** Whether the resource is restarted in order to reset the guest node that it launches (F-8). */
  boolean resetsNode;

  /** Whether a migration in progress is abandoned (AC-14). */
  boolean migrationAbandoned;

  /** Whether promotion is denied for lack of quorum, regardless of placement. */
  boolean notPromoted;

  /** The nodes on which the resource is not probed because of exclusive discovery. */
  final Set<Node> unprobed = new HashSet<>();

  /**
   * The actions of this resource, oldest first. Only {@link Cluster#newAction} adds to this list.
   */
  public final List<Action> actions = new ArrayList<>();

  /** The rules by which the orderings of a clone or bundle apply instance by instance (OG-29). */
  public final List<Derivation> interleavedBy = new ArrayList<>();

  private final List<KeyedActions> byKey = new ArrayList<>();

  /** Returns the actions with this key, ignoring case, or null if there are none. */
  public KeyedActions keyed(String key) {
    for (KeyedActions keyed : byKey) {
      if (keyed.key.equalsIgnoreCase(key)) {
        return keyed;
      }
    }
    return null;
  }

  /** Returns the actions for a non-recurring task, or null if no such action has been requested. */
  public KeyedActions oneTime(Task task) {
    for (KeyedActions keyed : byKey) {
      if (keyed.intervalMs == 0 && keyed.task == task) {
        return keyed;
      }
    }
    return null;
  }

  /**
   * Returns the actions with this key, ignoring case, creating an empty {@link KeyedActions} if
   * necessary.
   */
  public KeyedActions getOrCreateKeyed(String key, Task task) {
    KeyedActions known = keyed(key);
    if (known != null) {
      return known;
    }
    KeyedActions keyed = new KeyedActions(key, task);
    byKey.add(keyed);
    return keyed;
  }

  /**
   * Returns the actions created for a task, with any interval, oldest first; callers must not
   * modify the list. A later change of {@link Action#task} (to {@code cancel}) is not reflected.
   */
  public List<Action> actionsCreatedFor(Task task) {
    List<Action> found = List.of();
    for (KeyedActions keyed : byKey) {
      if (keyed.task == task) {
        found = found.isEmpty() ? keyed.list() : merged(found, keyed.list());
      }
    }
    return found;
  }

  private static List<Action> merged(List<Action> left, List<Action> right) {
    List<Action> merged = new ArrayList<>(left);
    merged.addAll(right);
    merged.sort(Comparator.comparingInt(action -> action.id));
    return merged;
  }

  void add(Action action, KeyedActions keyed) {
    actions.add(action);
    keyed.add(action);
  }

  /**
   * Returns whether {@code multiple-active=stop_unexpected} applies: the resource is stopped on
   * every node except its assigned node (AC-14).
   */
  public boolean hasUnexpectedStop() {
    return stopsUnexpected;
  }

  public boolean isInterleaved() {
    return !interleavedBy.isEmpty();
  }

  public void markUnexpectedStop() {
    stopsUnexpected = true;
  }

  /** Marks the resource for a restart, in order to reset the guest node that it launches. */
  public void resetNode() {
    resetsNode = true;
  }

  public void abandonMigration() {
    migrationAbandoned = true;
  }

  public void denyPromotion() {
    notPromoted = true;
  }

  public void excludeFromProbing(Node node) {
    unprobed.add(node);
  }
}
