package io.rulemaker.admin;

import io.rulemaker.cib.Element;
import java.util.List;

/** Selects the tickets that a handover copies from one cluster manager to the other. */
public final class AdoptedTickets {
  private AdoptedTickets() {}

  /**
   * Returns the {@code ticket_state} elements of the former CIB that the current one lacks. A state
   * in the current CIB is newer. A ticket with an expiry is omitted, because booth may have granted
   * it to another site since, and writes it again itself.
   */
  public static List<Element> missing(Element former, Element current) {
    return states(former).stream()
        .filter(state -> !state.has("expires"))
        .filter(state -> states(current).stream().noneMatch(each -> isNewer(each, state)))
        .toList();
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
