package io.rulemaker.tools.ticket;

import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.HashOrder;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.membership.Command;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** The attributes to set in and remove from the state of a ticket, in one atomic change. */
final class TicketUpdate {
  static final String GRANTED = "granted";

  final Map<String, String> values = new LinkedHashMap<>();
  final Set<String> removals = new LinkedHashSet<>();

  boolean isEmpty() {
    return values.isEmpty() && removals.isEmpty();
  }

  boolean grants() {
    return Booleans.isTrue(values.get(GRANTED));
  }

  boolean revokes() {
    return values.containsKey(GRANTED) ? !grants() : removals.contains(GRANTED);
  }

  /** Changes the status section of a CIB. */
  void applyTo(Element cib, String ticket) {
    if (values.isEmpty() && TicketView.states(cib, ticket).isEmpty()) {
      return;
    }
    Element state = StatusDocument.ticketState(cib.getOrCreateChild("status"), ticket);
    boolean wasGranted = Booleans.isTrue(state.get(GRANTED));
    removals.forEach(name -> state.set(name, null));
    for (String name : HashOrder.ofTickets(values.keySet())) {
      state.set(name, values.get(name));
      if (name.equals(GRANTED) && grants() && !wasGranted) {
        state.set("last-granted", Long.toString(Cibs.nowSeconds()));
      }
    }
  }

  /** Returns the change for a running cluster. */
  Change change(String ticket) {
    Map<String, String> others = new HashMap<>();
    removals.forEach(name -> others.put(name, ""));
    others.putAll(values);
    Boolean granted = values.containsKey(GRANTED) ? Booleans.isTrue(others.remove(GRANTED)) : null;
    Boolean standby =
        values.containsKey("standby") ? Booleans.isTrue(others.remove("standby")) : null;
    return context ->
        context.submit(
            new Command.SubmitEvent(new Event.TicketChanged(ticket, granted, standby, others)),
            "Updated ticket " + ticket);
  }
}
