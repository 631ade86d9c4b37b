package io.rulemaker.scheduler.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Ticket;

/** Reads the states of tickets (ST-57, T-1). */
final class TicketReader {
  private TicketReader() {}

  /** Reads {@code <tickets>}. */
  static void read(Cluster cluster, Element tickets) {
    for (Element state : tickets.children("ticket_state")) {
      if (state.id() != null && !state.id().isEmpty()) {
        boolean granted = Booleans.isTrue(state.get("granted"));
        boolean standby = Booleans.isTrue(state.get("standby"));
        cluster.tickets.put(state.id(), new Ticket(state.id(), granted, standby));
      }
    }
  }
}
