package io.rulemaker.node.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.controller.report.Timeline.Kind;
import io.rulemaker.controller.report.Timeline.TimelineEvent;
import io.rulemaker.transport.integration.OutgoingEvent;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which events a member keeps, given what the others have settled. */
class EventQueueTest {
  private final EventQueue leader = new EventQueue(List.of());
  private final EventQueue follower = new EventQueue(List.of());

  @BeforeEach
  void elect() {
    leader.setLeader(true);
  }

  private static List<Notification> add(EventQueue queue, long step) {
    queue.observe(3, step);
    TimelineEvent event = new TimelineEvent(0, Kind.FAILURE, "n1", "failure " + step, List.of());
    return queue.add(Notification.of("demo", new EventPosition(3, step, 0), event, null));
  }

  private static Notification incident(String key) {
    ObjectNode json = new ObjectMapper().createObjectNode();
    return new Notification(null, key, "incident", OutgoingEvent.Severity.WARNING, key, json, null);
  }

  private void sendAll() {
    leader.snapshot().forEach(leader::settle);
    follower.merge(SettledEvents.parse(leader.settled().text()));
  }

  @Test
  void followerKeepsEventFromGapInTheLeadersSteps() {
    LongStream.of(1, 2, 3).forEach(step -> add(follower, step));
    LongStream.of(1, 3).forEach(step -> add(leader, step));
    sendAll();
    assertEquals(Optional.empty(), follower.next());
    follower.leaderIsIdle(leader.settled(), 1);
    assertEquals(
        List.of("demo/3-2-0"),
        follower.snapshot().stream().map(each -> each.event().id()).toList());
    assertTrue(follower.next().isPresent());
  }

  @Test
  void followerDoesNotSendEventOfStepThatTheLeaderHasSeen() {
    leader.observe(3, 1);
    add(follower, 1);
    follower.leaderIsIdle(leader.settled(), 1);
    assertEquals(0, follower.size());
  }

  @Test
  void followerSendsMissedIncidentOnlyIfAnOutageHasDelayedIt() {
    follower.add(incident("2026-12-24T01:00:00Z."));
    follower.leaderIsRetrying();
    follower.add(incident("2026-12-24T02:00:00Z."));
    leader.add(incident("2026-12-24T02:00:01Z."));
    sendAll();
    follower.leaderIsIdle(leader.settled(), 1);
    assertEquals(1, follower.size());
    assertEquals("2026-12-24T01:00:00Z.", follower.next().orElseThrow().event().incident());
  }

  @Test
  void onlyTheLeaderCountsAnOverflow() {
    int dropped = 0;
    for (int step = 0; step < 3 * EventQueue.MAX_SIZE; step++) {
      assertEquals(List.of(), add(follower, step));
      dropped += add(leader, step).size();
      if (step % 100 == 0) {
        follower.merge(leader.settled());
      }
    }
    assertEquals(2 * EventQueue.MAX_SIZE, dropped);
  }

  @Test
  void sendsTheEndOfAnIncidentThatOutlastsALaterOne() {
    leader.add(incident("2026-12-24T02:00:00Z"));
    leader.add(incident("2026-12-24T03:00:00Z."));
    sendAll();
    leader.add(incident("2026-12-24T02:00:00Z."));
    leader.merge(leader.settled());
    assertEquals(1, leader.size());
  }
}
