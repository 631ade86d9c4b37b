package io.rulemaker.admin.status;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Ticket;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The state of a ticket at this site. */
public record TicketState(String id, boolean granted, boolean standby) {

  /** Returns the tickets that have a state or that constraints refer to, sorted by ID. */
  public static List<TicketState> of(Cluster cluster) {
    Map<String, Ticket> known = new TreeMap<>(cluster.tickets);
    for (Element constraint : cluster.document.configured("constraints", "rsc_ticket")) {
      if (constraint.has("ticket")) {
        known.computeIfAbsent(constraint.get("ticket"), Ticket::new);
      }
    }
    return known.values().stream()
        .map(each -> new TicketState(each.id(), each.granted(), each.standby()))
        .toList();
  }
}
