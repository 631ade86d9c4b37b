package io.rulemaker.scheduler.model;

import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A sorted copy-on-write map for meta-attributes. A resource probed on a thousand nodes has a
 * thousand actions with identical meta-attributes. These actions share one table, which an action
 * copies only when it changes a value.
 */
public final class CopyOnWriteSortedMap extends AbstractMap<String, String> {
  private Map<String, String> current = Map.of();
  private boolean own;

  /** Replaces the content with a reference to a shared table, which must not change afterwards. */
  public void share(Map<String, String> table) {
    current = table;
    own = false;
  }

  /** Returns whether this map still refers to the given shared table. */
  public boolean refersTo(Map<String, String> table) {
    return !own && current == table;
  }

  @Override
  public String get(Object key) {
    return current.get(key);
  }

  @Override
  public boolean containsKey(Object key) {
    return current.containsKey(key);
  }

  @Override
  public int size() {
    return current.size();
  }

  @Override
  public String put(String key, String value) {
    return owned().put(key, value);
  }

  @Override
  public String remove(Object key) {
    return current.containsKey(key) ? owned().remove(key) : null;
  }

  @Override
  public void clear() {
    share(Map.of());
  }

  /**
   * Returns the entries, which must not be modified. They are sorted by name if this map was
   * changed or the shared table is sorted.
   */
  @Override
  public Set<Entry<String, String>> entrySet() {
    return current.entrySet();
  }

  private Map<String, String> owned() {
    if (!own) {
      current = new TreeMap<>(current);
      own = true;
    }
    return current;
  }
}
