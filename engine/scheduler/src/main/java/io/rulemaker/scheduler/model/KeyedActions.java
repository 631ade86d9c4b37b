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
  private static final int FEW = 8;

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
  private final List<Action> withoutNode = new ArrayList<>(0);
  private Action[] byNode = {};
  private int indexed;
  private boolean hasDuplicateNode;

  KeyedActions(String key, Task task) {
    this.key = key;
    this.task = task;
    ActionKey parts = ActionKey.parse(key);
    this.intervalMs = parts == null ? 0 : parts.intervalMs();
  }

  /** Returns the shared settings, reading them on first use. */
  public Settings settings(Supplier<Settings> reader) {
    settings = settings == null ? reader.get() : settings;
    return settings;
  }

  /**
   * Sets a meta-attribute on one of these actions. Actions with the same change share one table.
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

  /**
   * Returns a fixed-size view of the current actions, so that adding actions does not affect
   * iteration.
   */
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

  /** Returns the newest action, or null if there is none. */
  public Action newest() {
    return all.isEmpty() ? null : all.get(all.size() - 1);
  }

  /**
   * Returns the newest action on a node, or on any node if the argument is null; null if there is
   * none. Does not assign a node to any action.
   */
  public Action newestOn(Node node) {
    if (node == null) {
      return newest();
    }
    if (all.size() > FEW && !hasDuplicateNode) {
      updateIndex();
      if (!hasDuplicateNode) {
        return node.index < byNode.length ? byNode[node.index] : null;
      }
    }
    for (int i = all.size() - 1; i >= 0; i--) {
      if (all.get(i).node() == node) {
        return all.get(i);
      }
    }
    return null;
  }

  /**
   * Returns the actions on a node, oldest first. An action without a node matches any node (AC-2).
   */
  public List<Action> matching(Node node) {
    if (all.size() <= FEW || hasDuplicateNode) {
      return scan(node);
    }
    updateIndex();
    if (hasDuplicateNode || !withoutNode.isEmpty()) {
      return scan(node);
    }
    Action there = node.index < byNode.length ? byNode[node.index] : null;
    return there == null ? List.of() : List.of(there);
  }

  private List<Action> scan(Node node) {
    Action first = null;
    List<Action> matches = null;
    for (Action action : all) {
      if (action.node() == null || action.node() == node) {
        if (first == null) {
          first = action;
        } else {
          matches = matches == null ? new ArrayList<>(List.of(first)) : matches;
          matches.add(action);
        }
      }
    }
    if (matches != null) {
      return matches;
    }
    return first == null ? List.of() : List.of(first);
  }

  /**
   * Returns the oldest action on a node, or null if there is none. An action without a node also
   * matches and is then assigned to the node (AC-2); newer actions without a node are left
   * unchanged.
   */
  public Action adoptOldest(Node node) {
    Action found = null;
    if (all.size() <= FEW || hasDuplicateNode) {
      for (Action action : all) {
        if (action.node() == null || action.node() == node) {
          found = action;
          break;
        }
      }
    } else {
      updateIndex();
      found = node.index < byNode.length ? byNode[node.index] : null;
      if (!withoutNode.isEmpty() && (found == null || withoutNode.get(0).id < found.id)) {
        found = withoutNode.get(0);
      }
    }
    if (found != null) {
      found.adopt(node);
    }
    return found;
  }

  /**
   * Returns the oldest action on exactly this node, ignoring those without a node; null if there is
   * none.
   */
  public Action oldestExactlyOn(Node node) {
    if (all.size() > FEW && !hasDuplicateNode) {
      updateIndex();
      return node.index < byNode.length ? byNode[node.index] : null;
    }
    for (Action action : all) {
      if (action.node() == node) {
        return action;
      }
    }
    return null;
  }

  private void updateIndex() {
    for (int i = 0; i < withoutNode.size(); i++) {
      Action action = withoutNode.get(i);
      if (action.node() != null) {
        withoutNode.remove(i--);
        index(action);
      }
    }
    for (; indexed < all.size(); indexed++) {
      Action action = all.get(indexed);
      if (action.node() == null) {
        withoutNode.add(action);
      } else {
        index(action);
      }
    }
  }

  private void index(Action action) {
    int slot = action.node().index;
    if (slot >= byNode.length) {
      byNode = Arrays.copyOf(byNode, Math.max(slot + 1, 2 * byNode.length));
    }
    if (byNode[slot] != null) {
      hasDuplicateNode = true;
    } else {
      byNode[slot] = action;
    }
  }
}
