package io.rulemaker.scheduler.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Ticket;
import java.util.List;

/** Reads {@code /cib/status} after the configuration has been read (chapter 02, phase P9). */
public final class StatusReader {

  private StatusReader() {}

  /**
   * Reads the status into {@code cluster}, reusing the histories that {@code other} parsed from the
   * same CIB.
   */
  public static void readSharedStatus(Cluster cluster, Cluster other) {
    cluster.part(RecordedHistories.class, c -> RecordedHistories.of(other));
    read(cluster);
  }

  /**
   * Reads the status section: first tickets and node states, then the operation histories, which
   * depend on the node states.
   */
  public static void read(Cluster cluster) {
    Element status = cluster.document.section("status");
    NodeStateReader nodes = new NodeStateReader(cluster);
    for (Element child : status == null ? List.<Element>of() : status.children()) {
      if (child.is("tickets")) {
        child.children("ticket_state").forEach(state -> readTicket(cluster, state));
      } else if (child.is("node_state")) {
        nodes.read(child);
      }
    }
    new HistoryReader(cluster).readAll(cluster.nodeStates());
  }

  /** Reads the state of a ticket (ST-57, T-1). */
  private static void readTicket(Cluster cluster, Element state) {
    if (!state.get("id", "").isEmpty()) {
      boolean granted = Booleans.isTrue(state.get("granted"));
      boolean standby = Booleans.isTrue(state.get("standby"));
      cluster.tickets.put(state.id(), new Ticket(state.id(), granted, standby));
    }
  }
}
