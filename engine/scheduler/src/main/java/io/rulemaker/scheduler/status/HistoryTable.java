package io.rulemaker.scheduler.status;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.AgentName;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * The resource histories of one node, in CIB order. Each history's resource id, agent and idle flag
 * are copied into parallel arrays, so that a scheduler run can scan them without touching the much
 * larger CIB. Most histories in a large cluster are idle: they hold only a probe that found the
 * resource stopped, so they are never parsed further.
 */
final class HistoryTable {

  private final Element list;
  private final int revision;
  private final Element[] entries;
  private final int[] revisions;
  private final int[] names;
  private final int[] agents;
  private final boolean[] idle;
  private final RecordedHistory[] histories;
  private final int size;

  /**
   * Builds a table.
   *
   * @param list the {@code <lrm_resources>} element of a node
   * @param former the table for the previous revision of the same element; null if there is none
   */
  HistoryTable(
      Element list,
      HistoryTable former,
      ValueInterner<String> names,
      ValueInterner<AgentName> agents) {
    List<Element> children = list.children();
    this.list = list;
    this.revision = list.revision();
    this.entries = new Element[children.size()];
    this.revisions = new int[entries.length];
    this.names = new int[entries.length];
    this.agents = new int[entries.length];
    this.idle = new boolean[entries.length];
    this.histories = new RecordedHistory[entries.length];
    Map<Element, Integer> known = null; // Only needed if histories were added, removed or moved.
    int count = 0;
    for (Element child : children) {
      if (!child.is("lrm_resource") || child.id() == null) {
        continue;
      }
      entries[count] = child;
      revisions[count] = child.revision();
      int before = -1;
      if (former != null && count < former.size && former.entries[count] == child) {
        before = count;
      } else if (former != null) {
        known = known == null ? former.positions() : known;
        before = known.getOrDefault(child, -1);
      }
      if (before >= 0 && former.revisions[before] == child.revision()) {
        copy(count, former, before);
      } else {
        this.names[count] = names.of(child.id());
        this.agents[count] = agents.of(AgentName.of(child));
        idle[count] = isIdleProbe(child);
      }
      count++;
    }
    this.size = count;
  }

  private Map<Element, Integer> positions() {
    Map<Element, Integer> positions = new IdentityHashMap<>(size);
    for (int i = 0; i < size; i++) {
      positions.put(entries[i], i);
    }
    return positions;
  }

  private void copy(int to, HistoryTable other, int from) {
    names[to] = other.names[from];
    agents[to] = other.agents[from];
    idle[to] = other.idle[from];
    histories[to] = other.histories[from];
  }

  /** Returns whether a history has only a probe that found the resource stopped, as expected. */
  private static boolean isIdleProbe(Element entry) {
    List<Element> operations = entry.children("lrm_rsc_op");
    return operations.size() == 1
        && "7".equals(operations.get(0).get("rc-code"))
        && OperationEntry.parse(operations.get(0)).isIdleProbe();
  }

  /** Returns whether this table was built from the current revision of an element. */
  boolean isCurrent(Element current) {
    return current == list && list.revision() == revision;
  }

  int size() {
    return size;
  }

  /** Returns the interned resource id of the history at an index. */
  int name(int at) {
    return names[at];
  }

  /** Returns the interned agent of the history at an index. */
  int agent(int at) {
    return agents[at];
  }

  /** Returns whether a history is equivalent to a single {@link OperationEntry#IDLE_PROBE}. */
  boolean idle(int at) {
    return idle[at];
  }

  RecordedHistory history(int at) {
    if (histories[at] == null) {
      histories[at] = new RecordedHistory(entries[at]);
    }
    return histories[at];
  }
}
