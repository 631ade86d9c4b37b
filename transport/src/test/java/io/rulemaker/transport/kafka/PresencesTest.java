package io.rulemaker.transport.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.transport.kafka.Presences.Presence;
import java.util.List;
import org.junit.jupiter.api.Test;

class PresencesTest {
  private final Presences presences = new Presences(1_000);

  private static Presence joins(String node) {
    return new Presence(node, node + "1", -1, false, false, 0);
  }

  private static Presence beats(String node, long rank) {
    return new Presence(node, node + "1", rank, false, false, 0);
  }

  @Test
  void listsMembersInJoinOrder() {
    presences.heard(beats("b", 12), 40, 0); // b joined before this member started reading.
    presences.heard(joins("a"), 41, 100);
    presences.heard(beats("c", 7), 42, 200);
    assertEquals(List.of("c", "b", "a"), presences.members());
  }

  @Test
  void dropsMemberSilentForTimeoutByBrokerClock() {
    presences.heard(joins("a"), 1, 10);
    presences.heard(joins("b"), 2, 500);
    presences.heard(beats("b", 2), 3, 1_000);
    assertEquals(List.of("a", "b"), presences.members());
    presences.heard(beats("b", 2), 4, 1_010);
    assertEquals(List.of("b"), presences.members());
  }

  @Test
  void appliesLongerTimeoutOnlyToNodesStillPresent() {
    presences.heard(joins("a"), 1, 10);
    presences.heard(joins("b"), 2, 500);
    presences.heard(joins("c"), 3, 1_000);
    presences.heard(beats("c", 3), 4, 1_400);

    presences.setLossDetection(10_000);
    presences.heard(beats("c", 3), 5, 5_000);

    assertEquals(List.of("b", "c"), presences.members());
  }

  @Test
  void doesNotCountBrokerOutageAsSilence() {
    presences.heard(joins("a"), 1, 10);
    presences.heard(joins("b"), 2, 400);
    presences.heard(beats("b", 2), 3, 60_000); // The brokers were down for a minute.
    assertEquals(List.of("a", "b"), presences.members());
    // One member reconnects to the brokers sooner than the other.
    presences.heard(beats("b", 2), 4, 60_400);
    presences.heard(beats("b", 2), 5, 60_800);
    assertEquals(List.of("a", "b"), presences.members());
    presences.heard(beats("b", 2), 6, 61_200);
    presences.heard(beats("b", 2), 7, 61_300);
    assertEquals(List.of("a", "b"), presences.members());
    // Counted silence of a: 390 ms before the outage, plus 700 ms after the grace period that
    // follows it.
    presences.heard(beats("b", 2), 8, 61_500);
    assertEquals(List.of("b"), presences.members());
  }

  @Test
  void keepsMemberThatReconnectsLaterThanOthers() {
    presences.heard(joins("a"), 1, 10);
    presences.heard(joins("b"), 2, 10);
    presences.heard(beats("b", 2), 3, 60_000);
    presences.heard(beats("b", 2), 4, 60_400);
    presences.heard(beats("b", 2), 5, 60_800);
    presences.heard(beats("a", 1), 6, 60_990);
    presences.heard(beats("b", 2), 7, 61_200);
    assertEquals(List.of("a", "b"), presences.members());
  }

  @Test
  void ranksRejoinedMemberLastDespiteInFlightHeartbeat() {
    presences.heard(joins("a"), 1, 0);
    presences.heard(joins("b"), 2, 0);
    presences.heard(joins("a"), 3, 10);
    presences.heard(beats("a", 1), 4, 20);
    assertEquals(List.of("b", "a"), presences.members());
  }

  @Test
  void requiresRejoinAfterMemberIsConsideredFailed() {
    presences.heard(joins("a"), 1, 10);
    presences.heard(joins("b"), 2, 500);
    presences.heard(beats("b", 2), 3, 800);
    presences.heard(beats("a", 1), 4, 1_010);
    assertEquals(List.of("b"), presences.members());
    presences.heard(joins("a"), 5, 1_100);
    assertEquals(List.of("b", "a"), presences.members());
  }

  @Test
  void removesMemberOnlyOnLeaveOfCurrentInstance() {
    presences.heard(joins("a"), 1, 0);
    presences.heard(new Presence("a", "a0", 0, true, false, 0), 2, 0);
    assertEquals(List.of("a"), presences.members());
    presences.heard(new Presence("a", "a1", 1, true, false, 0), 3, 0);
    assertEquals(List.of(), presences.members());
  }
}
