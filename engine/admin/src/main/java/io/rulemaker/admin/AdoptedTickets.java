package io.rulemaker.admin;

import io.rulemaker.cib.Element;
import java.util.List;

/** Selects the tickets that a handover copies from one cluster manager to the other. */
public final class AdoptedTickets {
  private AdoptedTickets() {}

  /**
   * Returns the {@code ticket_state} elements of the former CIB that the current one lacks. A state
   * in the current CIB is newer. The tickets {@link #ofBooth} are omitted, because booth may have
   * granted them to another site since.
   */
  public static List<Element> missing(Element former, Element current) {
    return states(former).stream()
        .filter(state -> !state.has("expires"))
        .filter(state -> states(current).stream().noneMatch(each -> isNewer(each, state)))
        .toList();
  }

  /** Returns the {@code ticket_state} elements that booth has written, which have an expiry. */
  public static List<Element> ofBooth(Element cib) {
    return states(cib).stream().filter(state -> state.has("expires")).toList();
  }

  /** Returns the {@code ticket_state} of a ticket; an empty one if the CIB has none. */
  public static Element state(Element cib, String ticket) {
    return states(cib).stream()
        .filter(state -> ticket.equals(state.id()))
        .findFirst()
        .orElseGet(() -> new Element("ticket_state"));
  }

  private static boolean isNewer(Element current, Element former) {
    return current.id().equals(former.id()) && (current.has("granted") || !former.has("granted"));
  }

  private static List<Element> states(Element cib) {
    return cib.childrenOf("status", "tickets").stream()
        .flatMap(tickets -> tickets.children("ticket_state").stream())
        .toList();
  }
}
