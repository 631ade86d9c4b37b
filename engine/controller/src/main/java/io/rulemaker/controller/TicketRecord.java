package io.rulemaker.controller;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.PercentEncoding;
import io.rulemaker.controller.status.StatusDocument;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The committed state of tickets. It is stored in attributes of the CIB root, so a quorum commits
 * it like a configuration change, and it overrides the tickets in any copy of the status.
 *
 * <p>A grant must not survive a restart of the whole cluster, because the ticket may have been
 * granted to another site during the downtime. The record therefore lists the holders: the service
 * instances that have been running while the grants were valid. The grants expire if no holder
 * takes part in the election of a new leader.
 *
 * @param tickets the attributes of each {@code ticket_state}, by ticket name; an empty value marks
 *     a removed attribute, which an older status may still have
 * @param holders the instance that holds the grants on each member, by node name
 */
public record TicketRecord(Map<String, Map<String, String>> tickets, Map<String, String> holders) {
  private static final String TICKETS = "committed-tickets";
  private static final String HOLDERS = "ticket-holders";
  private static final String GRANTED = "granted";

  /** Marks a grant that has expired during an upgrade, until the ticket is granted or revoked. */
  private static final String SUSPENDED = "suspended-by-upgrade";

  public TicketRecord {
    tickets = Map.copyOf(tickets);
    holders =
        tickets.values().stream().anyMatch(TicketRecord::isGranted)
            ? Map.copyOf(holders)
            : Map.of();
  }

  /** Reads the record from the root of a CIB; it is empty if no ticket was ever changed. */
  public static TicketRecord of(Element cib) {
    Map<String, Map<String, String>> tickets = new TreeMap<>();
    decode(cib.get(TICKETS, "")).forEach((name, state) -> tickets.put(name, decode(state)));
    return new TicketRecord(tickets, decode(cib.get(HOLDERS, "")));
  }

  public void writeTo(Element cib) {
    Map<String, String> states = new TreeMap<>();
    tickets.forEach((name, state) -> states.put(name, encode(state)));
    cib.set(TICKETS, states.isEmpty() ? null : encode(states));
    cib.set(HOLDERS, holders.isEmpty() ? null : encode(holders));
  }

  /** Overwrites the states of the recorded tickets in a {@code status} element. */
  public void applyTo(Element status) {
    for (String name : new TreeSet<>(tickets.keySet())) {
      write(new TreeMap<>(tickets.get(name)), StatusDocument.ticketState(status, name));
    }
  }

  /**
   * Sets and removes attributes of a {@code ticket_state}, and removes it if only its ID is left.
   */
  static void write(Map<String, String> attributes, Element state) {
    attributes.forEach((name, value) -> state.set(name, value.isEmpty() ? null : value));
    if (state.attributeCount() == 1) {
      state.detach();
    }
  }

  /** Returns a copy with a ticket change applied. The time is in seconds since the Unix epoch. */
  public TicketRecord with(Event.TicketChanged change, long nowSeconds) {
    Map<String, String> state = new TreeMap<>(tickets.getOrDefault(change.ticket(), Map.of()));
    state.putAll(change.attributes(nowSeconds));
    if (change.granted() != null) {
      state.replace(SUSPENDED, "");
    }
    Map<String, Map<String, String>> changed = new TreeMap<>(tickets);
    changed.put(change.ticket(), state);
    return new TicketRecord(changed, holders);
  }

  /**
   * Returns a copy that adds the given holders and drops the holders on nodes that are known to be
   * down.
   *
   * @param instances the new holders, by node name
   * @param mayBeUp the nodes that have neither been fenced nor shut down
   */
  public TicketRecord withHolders(Map<String, String> instances, Collection<String> mayBeUp) {
    Map<String, String> all = new TreeMap<>(holders);
    all.keySet().retainAll(mayBeUp);
    all.putAll(instances);
    return new TicketRecord(tickets, all);
  }

  /**
   * Returns this record if at least one of the instances holds the grants. Otherwise returns a copy
   * with all grants revoked.
   */
  public TicketRecord expiredUnlessHeldBy(Collection<String> instances) {
    if (!Collections.disjoint(holders.values(), instances)) {
      return this;
    }
    Map<String, Map<String, String>> expired = new TreeMap<>();
    tickets.forEach(
        (name, state) -> {
          Map<String, String> revoked = new TreeMap<>(state);
          revoked.replace(GRANTED, "true", "false");
          expired.put(name, revoked);
        });
    return new TicketRecord(expired, Map.of());
  }

  /** Returns a copy that marks the grants which an earlier record had, and this one lacks. */
  public TicketRecord suspendedSince(TicketRecord earlier) {
    Map<String, Map<String, String>> marked = new TreeMap<>();
    tickets.forEach(
        (name, state) -> {
          Map<String, String> copy = new TreeMap<>(state);
          if (!isGranted(state) && isGranted(earlier.tickets.getOrDefault(name, Map.of()))) {
            copy.put(SUSPENDED, "true");
          }
          marked.put(name, copy);
        });
    return new TicketRecord(marked, holders);
  }

  /** Returns the changes that grant the marked tickets again, unless booth's lease has ended. */
  public List<Event.TicketChanged> resumptions(long nowSeconds) {
    return tickets.entrySet().stream()
        .filter(each -> "true".equals(each.getValue().get(SUSPENDED)))
        .filter(
            each ->
                Integers.parse(each.getValue().getOrDefault("expires", "")).orElse(Long.MAX_VALUE)
                    > nowSeconds)
        .map(each -> new Event.TicketChanged(each.getKey(), true, null, Map.of(SUSPENDED, "")))
        .toList();
  }

  /** Returns whether the change is a resumption that a later grant or revocation has overtaken. */
  public boolean supersedes(Event.TicketChanged change) {
    return Boolean.TRUE.equals(change.granted())
        && change.others().containsKey(SUSPENDED)
        && !"true".equals(tickets.getOrDefault(change.ticket(), Map.of()).get(SUSPENDED));
  }

  private static boolean isGranted(Map<String, String> state) {
    return "true".equals(state.get(GRANTED));
  }

  /** Encodes a map as a URL-style query string, because names may contain any character. */
  private static String encode(Map<String, String> values) {
    return new TreeMap<>(values)
        .entrySet().stream()
            .map(each -> escape(each.getKey()) + "=" + escape(each.getValue()))
            .collect(Collectors.joining("&"));
  }

  private static Map<String, String> decode(String text) {
    Map<String, String> values = new TreeMap<>();
    for (String pair : text.split("&")) {
      String[] parts = pair.split("=", 2);
      if (parts.length == 2) {
        values.put(PercentEncoding.decode(parts[0]), PercentEncoding.decode(parts[1]));
      }
    }
    return values;
  }

  private static String escape(String text) {
    return PercentEncoding.encode(text, "&=");
  }
}
