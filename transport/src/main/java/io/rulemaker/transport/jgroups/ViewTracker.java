package io.rulemaker.transport.jgroups;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jgroups.Address;

/**
 * Converts lists of JGroups addresses into views of member names. Each instance of a member has its
 * own address. If a member restarts before its failure is detected, the tracker inserts a view
 * without that member, so that the restart is reported as a leave and a join.
 */
final class ViewTracker {
  private Map<String, Address> latest = Map.of();

  /**
   * Converts a new list of JGroups addresses into the views to report, oldest first. There are two
   * views if a member has restarted, otherwise one.
   */
  synchronized List<Map<String, Address>> next(List<Address> list) {
    Map<String, Address> now = byName(list);
    Map<String, Address> unchanged = new LinkedHashMap<>(now);
    unchanged.entrySet().removeIf(this::restarted);
    latest = now;
    return unchanged.size() < now.size() ? List.of(unchanged, now) : List.of(now);
  }

  private boolean restarted(Map.Entry<String, Address> entry) {
    Address before = latest.get(entry.getKey());
    return before != null && !before.equals(entry.getValue());
  }

  /** Maps names to addresses. If a member has two instances, the one that joined later wins. */
  private static Map<String, Address> byName(List<Address> list) {
    Map<String, Address> names = new LinkedHashMap<>();
    for (Address address : list) {
      String name = NodeAddress.name(address);
      names.remove(name);
      names.put(name, address);
    }
    return names;
  }
}
