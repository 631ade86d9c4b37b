package io.rulemaker.transport.jgroups;

import io.rulemaker.controller.port.ClusterView;
import java.util.ArrayList;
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
  static final Members EMPTY = new Members(new ClusterView(0, List.of()), Map.of());

  record Members(ClusterView view, Map<String, Address> addresses) {}

  private Members latest = EMPTY;

  /**
   * Converts a new list of JGroups addresses into the views to report, oldest first. There are two
   * views if a member has restarted, otherwise one.
   */
  synchronized List<Members> next(List<Address> list) {
    Map<String, Address> now = byName(list);
    List<Members> views = new ArrayList<>();
    Map<String, Address> unchanged = new LinkedHashMap<>(now);
    unchanged.entrySet().removeIf(this::restarted);
    if (unchanged.size() < now.size()) {
      views.add(advance(unchanged));
    }
    views.add(advance(now));
    return views;
  }

  private boolean restarted(Map.Entry<String, Address> entry) {
    Address before = latest.addresses().get(entry.getKey());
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

  private Members advance(Map<String, Address> addresses) {
    long number = latest.view().number() + 1;
    latest = new Members(new ClusterView(number, List.copyOf(addresses.keySet())), addresses);
    return latest;
  }
}
