package io.rulemaker.scheduler.model;

import io.rulemaker.cib.value.Task;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The actions of one resource that share a key, oldest first, with their common settings and an
 * index by node. A resource probed on a thousand nodes has a thousand actions with the same key, so
 * a lookup by node must not scan them.
 */
public final class KeyedActions {
  /** The maximum number of actions that are searched linearly instead of through the index. */
  private static final int MAX_SCANNED = 8;

  public final String key;

  /** The task of the first action; not updated if that action later becomes a {@code cancel}. */
  public final Task task;

  /** The interval from the key, in ms; 0 for pseudo-actions. */
  public final long intervalMs;

  /**
   * The settings shared by all actions with the same key.
   *
   * @param definition the configured operation; null if there is none
   * @param meta the meta-attributes of every new action
   */
  public record Settings(OperationDefinition definition, Map<String, String> meta) {}

  private Settings settings;
  private Map<String, String> extended;
  private final List<Action> all = new ArrayList<>(1);
  private Action[] byNode = {};
  private int indexed;

  KeyedActions(String key, Task task) {
    this.key = key;
    this.task = task;
    this.intervalMs = ActionKey.intervalMs(key);
  }

  /** Returns the shared settings, reading them on first use. */
  public Settings settings(Supplier<Settings> reader) {
    settings = settings == null ? reader.get() : settings;
    return settings;
  }

  /**
   * Sets a meta-attribute on one of these actions. Actions that receive the same change share one
   * table.
   */
  public void putMeta(Action action, String name, String value) {
    if (!action.meta.refersTo(settings.meta())) {
      action.meta.put(name, value);
      return;
    }
    if (extended == null || !value.equals(extended.get(name))) {
      extended = new TreeMap<>(settings.meta());
      extended.put(name, value);
    }
    action.meta.share(extended);
  }

  void add(Action action) {
    all.add(action);
  }

  /** Returns a view of the current actions that later additions do not affect. */
  public List<Action> list() {
    int size = all.size();
    return new AbstractList<>() {
      @Override
      public Action get(int index) {
        return all.get(index);
      }

      @Override
      public int size() {
        return size;
      }
    };
  }

  /** Returns the oldest action, or null if there is none. */
  public Action oldest() {
    return all.isEmpty() ? null : all.get(0);
  }

  /**
   * Returns the newest action assigned to the node, or null if there is none. A null node matches
   * all actions.
   */
  public Action newestOn(Node node) {
    List<Action> candidates = node == null ? all : candidates(node);
    for (int i = candidates.size() - 1; i >= 0; i--) {
      if (node == null || candidates.get(i).node() == node) {
        return candidates.get(i);
      }
    }
    return null;
  }

  /**
   * Returns the actions on a node, oldest first, including actions that have no node yet (AC-2).
   */
  public List<Action> matching(Node node) {
    List<Action> matches = new ArrayList<>(candidates(node));
    matches.removeIf(action -> action.node() != null && action.node() != node);
    return matches;
  }

  /**
   * Returns the oldest action that is on the given node or has no node yet, or null if there is
   * none. Assigns the returned action to the node (AC-2).
   */
  public Action adoptOldest(Node node) {
    for (Action action : candidates(node)) {
      if (action.node() == null || action.node() == node) {
        action.adopt(node);
        return action;
      }
    }
    return null;
  }

  /** Returns the oldest action already assigned to the node, or null if there is none. */
  public Action oldestExactlyOn(Node node) {
    for (Action action : candidates(node)) {
      if (action.node() == node) {
        return action;
      }
    }
    return null;
  }

  /**
   * Returns the actions that may be on a node, oldest first. The caller must still check each
   * action's node.
   */
  private List<Action> candidates(Node node) {
    if (all.size() <= MAX_SCANNED || !updateIndex()) {
      return all;
    }
    Action there = node.index < byNode.length ? byNode[node.index] : null;
    return there == null ? List.of() : List.of(there);
  }

  /**
   * Indexes newly added actions by node. Returns false if an action has no node or two actions
   * share a node.
   */
  private boolean updateIndex() {
    for (; indexed < all.size(); indexed++) {
      Node node = all.get(indexed).node();
      if (node == null) {
        return false;
      }
      if (node.index >= byNode.length) {
        byNode = Arrays.copyOf(byNode, Math.max(node.index + 1, 2 * byNode.length));
      }
      if (byNode[node.index] != null) {
        return false;
      }
      byNode[node.index] = all.get(indexed);
    }
    return true;
  }
}
