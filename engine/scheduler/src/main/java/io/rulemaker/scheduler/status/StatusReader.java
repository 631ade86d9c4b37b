package io.rulemaker.scheduler.status;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import java.util.ArrayList;
import java.util.List;

/**
 * Phase P9: reads {@code /cib/status} into a cluster whose configuration has been read (chapter
 * 02).
 */
public final class StatusReader {
  private StatusReader() {}

  /** Reads the same status as another run, sharing its parsed histories. */
  public static void readSharedStatus(Cluster cluster, Cluster other) {
    cluster.part(RecordedHistories.class, c -> RecordedHistories.of(other));
    read(cluster);
  }

  /** Reads tickets and node states first, then the histories, which depend on them. */
  public static void read(Cluster cluster) {
    NodeStateReader nodes = new NodeStateReader(cluster);
    List<Element> nodeStates = new ArrayList<>();
    for (Element child : StatusSection.of(cluster).children()) {
      if (child.is("tickets")) {
        TicketReader.read(cluster, child);
      } else if (child.is("node_state")) {
        nodes.read(child);
        nodeStates.add(child);
      }
    }
    new HistoryReader(cluster).readAll(nodeStates);
  }
}
