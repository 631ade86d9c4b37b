package io.rulemaker.tools.ticket;

import io.rulemaker.analysis.report.Times;
import io.rulemaker.analysis.report.XmlNode;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.HashOrder;
import io.rulemaker.tools.common.ExitStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The tickets of a CIB, including those that have no state but are referenced by a constraint. */
final class TicketView {
  private static final Set<String> TIMES = Set.of("last-granted", "expires");

  private final Element cib;
  private final Times times;
  private final Map<String, Map<String, String>> tickets = new LinkedHashMap<>();

  TicketView(Element cib, Times times) {
    this.cib = cib;
    this.times = times;
    for (Element state : states(cib, null)) {
      state.forEachAttribute(tickets.computeIfAbsent(state.id(), id -> new LinkedHashMap<>())::put);
      tickets.get(state.id()).remove("id");
    }
    constraints(null).forEach(each -> tickets.putIfAbsent(each.get("ticket"), Map.of()));
  }

  /** Returns the state elements of a ticket, or of all tickets if the ID is null. */
  static List<Element> states(Element cib, String id) {
    return cib.childrenOf("status", "tickets").stream()
        .flatMap(section -> section.children("ticket_state").stream())
        .filter(state -> id == null || id.equals(state.id()))
        .toList();
  }

  /** Returns the constraints of a ticket, or of all tickets if the ID is null. */
  List<Element> constraints(String id) {
    return cib.descendants("rsc_ticket").stream()
        .filter(constraint -> id == null || id.equals(constraint.get("ticket")))
        .toList();
  }

  List<String> ids() {
    return HashOrder.ofTickets(tickets.keySet());
  }

  Map<String, String> attributes(String id) {
    return tickets.getOrDefault(id, Map.of());
  }

  boolean isGranted(String id) {
    return Booleans.isTrue(attributes(id).get("granted"));
  }

  void require(String id) {
    if (!tickets.containsKey(id)) {
      throw ExitStatus.NOSUCH.exception("No such ticket '%s'", id);
    }
  }

  /** Returns the line that describes a ticket, optionally with all its attributes. */
  String describe(String id, boolean details) {
    Map<String, String> state = attributes(id);
    String line =
        "%s\t%s %-9s"
            .formatted(
                id,
                isGranted(id) ? "granted" : "revoked",
                Booleans.isTrue(state.get("standby")) ? "[standby]" : "");
    if (details && !state.isEmpty()) {
      return HashOrder.ofTickets(state.keySet()).stream()
          .map(name -> pair(name, state.get(name)))
          .collect(Collectors.joining(", ", line + " (", ")"));
    }
    return state.containsKey("last-granted")
        ? line + " " + pair("last-granted", state.get("last-granted"))
        : line;
  }

  /** Returns the element that describes a ticket in an XML result. */
  XmlNode xml(String id) {
    Map<String, String> state = attributes(id);
    XmlNode ticket =
        new XmlNode("ticket")
            .set("id", id)
            .set("status", isGranted(id) ? "granted" : "revoked")
            .set("standby", Booleans.isTrue(state.get("standby")));
    if (state.containsKey("last-granted")) {
      ticket.set("last-granted", formatted("last-granted", state.get("last-granted"), ""));
    }
    HashOrder.ofTickets(state.keySet()).stream()
        .filter(name -> !TIMES.contains(name) && !name.matches("status|standby"))
        .forEach(name -> ticket.set(name, state.get(name)));
    return ticket;
  }

  private String pair(String name, String value) {
    return name + "=" + formatted(name, value, "'");
  }

  private String formatted(String name, String value, String quote) {
    boolean isTime = TIMES.contains(name) && value.matches("-?\\d{1,12}");
    return isTime ? quote + times.calendar(Long.parseLong(value)) + quote : value;
  }
}
