package io.rulemaker.membership.leader.executors;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The executors that were online under earlier leaders and have not registered with this leader
 * yet. An executor may connect slightly later than the members, so it counts as lost only if it
 * does not connect within a grace period, or connects and then disconnects.
 */
public final class AwaitedExecutors {
  /** The timer that ends the grace period. */
  public static final String TIMER = "awaited executors";

  private final Set<String> names;
  private final Set<String> seen = new HashSet<>();
  private boolean overdue;

  public AwaitedExecutors(Collection<String> names) {
    this.names = new TreeSet<>(names);
  }

  public Set<String> names() {
    return new TreeSet<>(names);
  }

  public boolean any() {
    return !names.isEmpty();
  }

  public boolean has(String name) {
    return names.contains(name);
  }

  /** Removes an executor that has registered or is down. Returns true if it was awaited. */
  public boolean remove(String name) {
    return names.remove(name);
  }

  /**
   * Ends the grace period, so that absent executors count as lost. Returns false if the period had
   * already ended.
   */
  public boolean onTimeout() {
    boolean first = !overdue;
    overdue = true;
    return first;
  }

  /** Removes and returns the executors that are considered lost. */
  public List<String> drainLost(Collection<String> connected) {
    List<String> lost = new ArrayList<>();
    for (String name : names) {
      if (connected.contains(name)) {
        seen.add(name);
      } else if (overdue || seen.contains(name)) {
        lost.add(name);
      }
    }
    names.removeAll(lost);
    return lost;
  }
}
