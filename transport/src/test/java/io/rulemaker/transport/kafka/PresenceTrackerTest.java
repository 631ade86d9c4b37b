package io.rulemaker.transport.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.controller.port.NearMiss;
import io.rulemaker.transport.kafka.PresenceTracker.Presence;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PresenceTrackerTest {
  /** Drops a node after 2 s: the loss detection time and one lease. */
  private final PresenceTracker presenceTracker = new PresenceTracker(1_000, () -> this.nowMs);

  private long nowMs;

  private Optional<NearMiss> read(Presence presence, long offset, long stampMs) {
    nowMs = stampMs;
    return presenceTracker.recordPresence(presence, offset, stampMs);
  }

  private static Presence join(String node) {
    return Presences.member(node, node + "1", -1, 0);
  }

  private static Presence heartbeat(String node, long rank) {
    return Presences.member(node, node + "1", rank, 0);
  }

  /** Records a heartbeat every 100 ms, so that the brokers appear to be available. */
  private void heartbeats(String node, long rank, long fromMs, long untilMs) {
    for (long atMs = fromMs; atMs <= untilMs; atMs += 100) {
      read(heartbeat(node, rank), 100, atMs);
    }
  }

  @Test
  void reportsNearMissOnceIfSilenceEndsInTime() {
    read(join("a"), 1, 100);
    heartbeats("b", 2, 100, 600);
    assertEquals(Optional.empty(), read(heartbeat("a", 1), 100, 600));
    heartbeats("b", 2, 700, 2_500);
    assertEquals(Optional.of(new NearMiss("a", 1_900, 0)), read(heartbeat("a", 1), 100, 2_500));
    assertEquals(Optional.empty(), read(heartbeat("a", 1), 100, 2_501));
    heartbeats("b", 2, 2_600, 4_600);
    assertEquals(Optional.empty(), read(join("a"), 101, 4_600));
  }

  @Test
  void doesNotReportBrokerOutageAsNearMissOfNode() {
    read(join("a"), 1, 100);
    assertEquals(Optional.empty(), read(heartbeat("a", 1), 2, 1_000));
  }

  @Test
  void forgetsRemovedNodeOnlyAfterItHasTimedOut() {
    read(join("a"), 1, 100);
    read(join("c"), 3, 100);
    presenceTracker.forget("a"::equals);
    assertEquals(List.of("a", "c"), presenceTracker.members());

    heartbeats("b", 2, 100, 4_600);
    presenceTracker.forget("a"::equals);

    assertEquals(-1, presenceTracker.rank("a"));
    assertEquals(3, presenceTracker.rank("c"));
  }

  @Test
  void listsMembersInJoinOrder() {
    // b joined before this member started reading.
    read(heartbeat("b", 12), 40, 0);
    read(join("a"), 41, 100);
    read(heartbeat("c", 7), 42, 200);
    assertEquals(List.of("c", "b", "a"), presenceTracker.members());
  }

  @Test
  void dropsMemberAfterTimeoutMeasuredByStamps() {
    read(join("a"), 1, 10);
    read(join("b"), 2, 500);
    heartbeats("b", 2, 600, 2_000);
    assertEquals(List.of("a", "b"), presenceTracker.members());
    read(heartbeat("b", 2), 4, 2_010);
    assertEquals(List.of("b"), presenceTracker.members());
  }

  @Test
  void raisingTimeoutDoesNotReviveFailedNode() {
    read(join("a"), 1, 10);
    read(join("b"), 2, 500);
    read(join("c"), 3, 1_000);
    heartbeats("c", 3, 1_100, 2_400);

    presenceTracker.setLossDetectionMs(10_000);
    read(heartbeat("c", 3), 5, 5_000);

    assertEquals(List.of("b", "c"), presenceTracker.members());
  }

  @Test
  void lowerLimitDoesNotApplyToEarlierSilence() {
    presenceTracker.setLossDetectionMs(10_000);
    read(join("a"), 1, 100);
    read(join("b"), 2, 100);
    heartbeats("b", 2, 200, 4_000);

    presenceTracker.setLossDetectionMs(2_000);

    heartbeats("b", 2, 4_100, 5_500);
    assertEquals(List.of("a", "b"), presenceTracker.members());
    heartbeats("b", 2, 5_600, 7_000);
    assertEquals(List.of("b"), presenceTracker.members());
  }

  @Test
  void doesNotCountBrokerOutageAsSilence() {
    read(join("a"), 1, 10);
    read(join("b"), 2, 400);
    read(heartbeat("b", 2), 3, 60_000); // The brokers were down for a minute.
    assertEquals(List.of("a", "b"), presenceTracker.members());
    // One member reconnects to the brokers sooner than the other.
    for (long atMs = 60_400; atMs <= 70_000; atMs += 400) {
      read(heartbeat("b", 2), 4, atMs);
    }
    assertEquals(List.of("a", "b"), presenceTracker.members());
    // Node a has now been silent for over 2 s: 390 ms before the outage, plus 1,700 ms after the
    // grace period of 10 s.
    heartbeats("b", 2, 70_100, 71_600);
    assertEquals(List.of("a", "b"), presenceTracker.members());
    heartbeats("b", 2, 71_700, 71_700);
    assertEquals(List.of("b"), presenceTracker.members());
  }

  @Test
  void keepsMembersWhoseRanksRestartInReplacedTopic() {
    read(heartbeat("a", 500), 600, 10);
    read(heartbeat("b", 501), 601, 10);
    presenceTracker.resume();

    for (long atMs = 100; atMs < 5_000; atMs += 100) {
      read(heartbeat("b", 0), atMs, atMs);
      assertEquals(2, presenceTracker.members().size(), "a may still be reconnecting");
    }
    read(heartbeat("a", 7), 5_000, 5_000);

    assertEquals(List.of("b", "a"), presenceTracker.members());
    assertEquals(7, presenceTracker.rank("a"));
  }

  @Test
  void acceptsRestartedMemberAfterUnnoticedReplacementOfTopic() {
    read(heartbeat("a", 500), 600, 10);

    read(Presences.member("a", "a2", -1, 0), 3, 20);

    assertEquals("a2", presenceTracker.instance("a"));
  }

  @Test
  void keepsMemberThatReconnectsLaterThanOthers() {
    read(join("a"), 1, 10);
    read(join("b"), 2, 10);
    read(heartbeat("b", 2), 3, 60_000);
    read(heartbeat("b", 2), 4, 60_400);
    read(heartbeat("b", 2), 5, 60_800);
    read(heartbeat("a", 1), 6, 60_990);
    read(heartbeat("b", 2), 7, 61_200);
    assertEquals(List.of("a", "b"), presenceTracker.members());
  }

  @Test
  void ranksRejoinedMemberLastDespiteInFlightHeartbeat() {
    read(join("a"), 1, 0);
    read(join("b"), 2, 0);
    read(join("a"), 3, 10);
    read(heartbeat("a", 1), 4, 20);
    assertEquals(List.of("b", "a"), presenceTracker.members());
  }

  @Test
  void requiresRejoinAfterMemberIsConsideredFailed() {
    read(join("a"), 1, 10);
    read(join("b"), 2, 500);
    heartbeats("b", 2, 600, 1_800);
    read(heartbeat("a", 1), 4, 2_010);
    assertEquals(List.of("b"), presenceTracker.members());
    read(join("a"), 5, 2_100);
    assertEquals(List.of("b", "a"), presenceTracker.members());
  }

  @Test
  void ignoresLeaveRecordFromPreviousInstance() {
    read(join("a"), 1, 0);
    read(Presences.leavingMember("a", "a0", 0, 0), 2, 0);
    assertEquals(List.of("a"), presenceTracker.members());
    read(Presences.leavingMember("a", "a1", 1, 0), 3, 0);
    assertEquals(List.of(), presenceTracker.members());
  }

  @Test
  void readmitsExecutorThatDidNotNoticeItsTimeout() {
    PresenceTracker executors = new PresenceTracker(1_000, () -> nowMs);
    Presence heartbeat = Presences.executor("x", "x#1", 7, 0);
    executors.recordPresence(heartbeat, 8, 10_000);
    for (long atMs = 10_250; atMs <= 12_500; atMs += 250) {
      executors.tick(atMs);
    }
    assertEquals(List.of(), executors.members());

    executors.recordPresence(heartbeat, 20, 12_600);

    assertEquals(List.of("x"), executors.members());
  }

  /** A new member uses the default loss detection time until it has the configuration. */
  @ParameterizedTest
  @ValueSource(longs = {2_100, 5_000, 60_000})
  void readmitsMemberThatDidNotNoticeItsTimeout(long returnMs) {
    read(join("a"), 1, 0);
    heartbeats("b", 2, 100, returnMs);

    heartbeats("a", 1, returnMs, returnMs + 900);
    heartbeats("b", 2, returnMs + 900, returnMs + 900);
    assertEquals(List.of("b"), presenceTracker.members());
    read(heartbeat("a", 1), 100, returnMs + 1_000);

    assertEquals(List.of("a", "b"), presenceTracker.members());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void keepsOriginalAndRefusesClone(boolean cloneIsReadFirst) {
    if (cloneIsReadFirst) {
      read(Presences.member("a", "2@clone", -1, 0), 50, 0);
    }
    for (long atMs = 0; atMs <= 1_500; atMs += 100) {
      read(Presences.member("a", "1@original", 1, 0), 100, atMs);
      read(Presences.member("a", "2@clone", 50, 0), 100, atMs);
      assertEquals("1@original", presenceTracker.instance("a"));
    }
    assertEquals(Map.of("2@clone", "a"), presenceTracker.duplicates());
  }

  @Test
  void admitsRebootedNodeOnceItsPreviousInstanceHasTimedOut() {
    read(Presences.member("a", "1@before", 1, 0), 1, 0);
    for (long atMs = 100; atMs <= 5_000; atMs += 100) {
      read(Presences.member("a", "2@after", 50, 0), 100, atMs);
      assertEquals(atMs < 2_000 ? "1@before" : "2@after", presenceTracker.instance("a"));
      assertEquals(Map.of(), presenceTracker.duplicates());
    }
  }

  @Test
  void admitsNodeThatRebootedDuringBrokerOutageAtOnce() {
    read(Presences.member("a", "1@before", 1, 0), 1, 0);
    read(Presences.member("a", "2@after", -1, 0), 2, 60_000);

    assertEquals("2@after", presenceTracker.instance("a"));
  }

  /** The stamps begin at zero again if all members have rebooted. */
  @ParameterizedTest
  @ValueSource(longs = {0, 69_000})
  void admitsRebootedNodeAlthoughItsLastHeartbeatIsReadAfterTheOutage(long stampMs) {
    read(Presences.member("a", "1@before", 1, 0), 1, 10_000);
    nowMs = 70_000;
    presenceTracker.recordPresence(Presences.member("a", "1@before", 1, 0), 2, 10_100);
    presenceTracker.recordPresence(Presences.member("a", "2@after", -1, 0), 3, stampMs);

    assertEquals("2@after", presenceTracker.instance("a"));
  }

  @Test
  void keepsOriginalWhenCloneAppearsAfterTheBacklogOfAnOutage() {
    read(Presences.member("a", "1@original", 1, 0), 1, 10_000);
    nowMs = 70_000;
    presenceTracker.recordPresence(Presences.member("a", "1@original", 1, 0), 2, 10_100);
    read(Presences.member("a", "1@original", 1, 0), 3, 70_000);
    presenceTracker.recordPresence(Presences.member("a", "2@clone", -1, 0), 4, 0);

    assertEquals("1@original", presenceTracker.instance("a"));
  }
}
