package io.rulemaker.scheduler.status;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.AgentName;
import io.rulemaker.scheduler.model.Cluster;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * A cache of the histories of all nodes. Histories make up most of a large cluster's status, and an
 * event changes only one of them, so caching them between scheduler runs avoids parsing the others
 * again. Entries are keyed by element identity and revision, so any change invalidates them.
 *
 * <p>Not thread-safe.
 */
public final class RecordedHistories {
  /**
   * How far the number of interned names may exceed the number of histories before the name table
   * is reset. Without a reset, the names of deleted resources would accumulate.
   */
  private static final int MAX_INTERNED_NAMES = 100;

  private static final HistoryTable NONE =
      new HistoryTable(
          new Element("lrm_resources"), null, new ValueInterner<>(), new ValueInterner<>());

  private ValueInterner<String> names = new ValueInterner<>();
  private ValueInterner<AgentName> agents = new ValueInterner<>();
  private Map<Element, HistoryTable> current = new IdentityHashMap<>();
  private Map<Element, HistoryTable> former = Map.of();

  /** Returns the session's cache, or a new cache for this run if there is no session. */
  static RecordedHistories of(Cluster cluster) {
    return cluster.part(RecordedHistories.class, c -> new RecordedHistories());
  }

  /** Begins a new scheduler run and evicts the entries that the previous run did not use. */
  public void begin() {
    former = current;
    current = new IdentityHashMap<>();
    int histories = former.values().stream().mapToInt(HistoryTable::size).sum();
    if (names.size() > histories + MAX_INTERNED_NAMES) {
      names = new ValueInterner<>();
      agents = new ValueInterner<>();
      former = Map.of();
    }
  }

  /** Returns the histories of a {@code <node_state>} (ST-16). */
  HistoryTable of(Element state) {
    Element lrm = state.child("lrm");
    Element list = lrm == null ? null : lrm.child("lrm_resources");
    if (list == null) {
      return NONE;
    }
    HistoryTable known = current.get(list);
    if (known == null) {
      HistoryTable before = former.get(list);
      known =
          before != null && before.isCurrent(list)
              ? before
              : new HistoryTable(list, before, names, agents);
      current.put(list, known);
    }
    return known;
  }

  /** Returns the interned number of a history id, whether or not such a history is recorded. */
  int internName(String id) {
    return names.of(id);
  }

  String name(int number) {
    return names.value(number);
  }

  /** Returns the interned number of an agent. */
  int number(AgentName agent) {
    return agents.of(agent);
  }

  AgentName agent(int number) {
    return agents.value(number);
  }
}
