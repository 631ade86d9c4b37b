package io.rulemaker.controller;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SuspendedTicketsTest {
  private static final TicketRecord GRANTED =
      new TicketRecord(
          Map.of(
              "manual", Map.of("granted", "true"),
              "leased", Map.of("granted", "true", "expires", "100"),
              "other", Map.of("granted", "false")),
          Map.of("a", "a-1"));

  private static final TicketRecord SUSPENDED =
      GRANTED.expiredUnlessHeldBy(Set.of("a-2")).suspendedSince(GRANTED);

  private static Set<String> resumed(TicketRecord tickets, long nowSeconds) {
    return tickets.resumptions(nowSeconds).stream()
        .map(Event.TicketChanged::ticket)
        .collect(toSet());
  }

  @Test
  void resumesTheGrantsWhoseLeaseHasNotEnded() {
    assertEquals(Set.of("manual", "leased"), resumed(SUSPENDED, 99));
    assertEquals(Set.of("manual"), resumed(SUSPENDED, 100));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void laterGrantOrRevocationIsFinal(boolean granted) {
    TicketRecord changed =
        SUSPENDED.with(new Event.TicketChanged("manual", granted, null, Map.of()), 0);

    assertEquals(Set.of(), resumed(changed, 100));
    Event.TicketChanged inFlight = SUSPENDED.resumptions(100).get(0);
    assertFalse(SUSPENDED.supersedes(inFlight));
    assertTrue(changed.supersedes(inFlight));
  }
}
