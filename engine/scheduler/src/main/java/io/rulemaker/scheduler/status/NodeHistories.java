package io.rulemaker.scheduler.status;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import java.util.HashMap;
import java.util.Map;

/** The histories recorded on each node. */
final class NodeHistories {
  private static final Element NO_STATE = new Element("node_state");

  private final RecordedHistories histories;
  private final Map<String, Element> stateByName = new HashMap<>();

  NodeHistories(Cluster cluster) {
    this.histories = RecordedHistories.of(cluster);
    for (Element state : StatusSection.of(cluster).children("node_state")) {
      if (state.has("uname")) {
        stateByName.putIfAbsent(state.get("uname"), state);
      }
    }
  }

  /** Returns the histories on a node in CIB order. */
  HistoryTable of(Node node) {
    Element state = stateByName.get(node.name);
    return histories.of(state == null ? NO_STATE : state);
  }
}
