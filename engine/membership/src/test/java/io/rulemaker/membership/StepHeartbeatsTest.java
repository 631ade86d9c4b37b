package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.port.SelfFencing;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that a leader keeps sending heartbeats while a step takes longer than the lease period. */
class StepHeartbeatsTest {
  private final StepHeartbeats stepHeartbeats = new StepHeartbeats();

  private static MemberMessage.Heartbeat heartbeatIn(long term) {
    return new MemberMessage.Heartbeat(
        term,
        1_000,
        List.of("a", "b"),
        /* quorate= */ true,
        /* allMembersSeen= */ true,
        new ConfigurationVersion(0, term, 1, 0),
        7,
        List.of("d"),
        1_000,
        /* watchdogsReleased= */ true,
        Map.of("b-1", 900L),
        null,
        false);
  }

  @Test
  void sendsHeartbeatsDuringLongStep() {
    stepHeartbeats.saw(new MemberOutput.Broadcast(heartbeatIn(64)));
    assertNull(stepHeartbeats.due(1_100), "it sends its own heartbeats between steps");
    stepHeartbeats.recordStepStart(1_200, SelfFencing.Mode.OFF);
    MemberMessage.Heartbeat heartbeat =
        assertInstanceOf(MemberMessage.Heartbeat.class, stepHeartbeats.due(1_700));
    assertEquals(64, heartbeat.term());
    assertTrue(heartbeat.quorate());
    assertEquals(1_700, heartbeat.sentMs(), "the response reflects the current state");
    assertEquals(List.of("a", "b"), heartbeat.followers());
    assertEquals(List.of("d"), heartbeat.fencingTargets());
    stepHeartbeats.ended();
    assertNull(stepHeartbeats.due(1_800));
  }

  @Test
  void doesNotKeepWatchdogsOfFollowersFed() {
    stepHeartbeats.saw(new MemberOutput.Broadcast(heartbeatIn(64)));
    stepHeartbeats.recordStepStart(1_200, SelfFencing.Mode.ENDING);

    MemberMessage.Heartbeat copy = (MemberMessage.Heartbeat) stepHeartbeats.due(1_700);

    assertEquals(heartbeatIn(64).validUntilMs("b-1"), copy.validUntilMs("b-1"));
  }

  @Test
  void letsFollowersElectAnotherLeaderBeforeTheirWatchdogsExpire() {
    stepHeartbeats.saw(new MemberOutput.Broadcast(heartbeatIn(64)));
    stepHeartbeats.recordStepStart(1_200, SelfFencing.Mode.REQUIRED);

    assertNull(stepHeartbeats.due(1_700));
  }

  @Test
  void includesFollowerThatJoinedSinceLastBroadcast() {
    stepHeartbeats.saw(new MemberOutput.Broadcast(heartbeatIn(64)));
    MemberMessage.Heartbeat toJoiner =
        new MemberMessage.Heartbeat(
            64,
            1_100,
            List.of("a", "b", "c"),
            /* quorate= */ true,
            /* allMembersSeen= */ true,
            new ConfigurationVersion(0, 64, 1, 0),
            7,
            List.of(),
            1_000,
            /* watchdogsReleased= */ false,
            Map.of(),
            null,
            false);
    stepHeartbeats.saw(new MemberOutput.Send("c", toJoiner));
    stepHeartbeats.recordStepStart(1_200, SelfFencing.Mode.OFF);
    assertEquals(
        List.of("a", "b", "c"), ((MemberMessage.Heartbeat) stepHeartbeats.due(1_700)).followers());
  }

  @Test
  void sendsNoHeartbeatsUnlessLeader() {
    stepHeartbeats.recordStepStart(1_000, SelfFencing.Mode.OFF);
    assertNull(stepHeartbeats.due(1_500));
    stepHeartbeats.saw(new MemberOutput.Broadcast(heartbeatIn(64)));
    // Cancelling the heartbeat timer means that the member has stepped down.
    stepHeartbeats.saw(new MemberOutput.CancelTimer(Timers.HEARTBEAT));
    assertNull(stepHeartbeats.due(1_500));
  }

  @Test
  void stopsHeartbeatsWhenStepHangs() {
    stepHeartbeats.saw(new MemberOutput.Broadcast(heartbeatIn(64)));
    stepHeartbeats.recordStepStart(1_000, SelfFencing.Mode.OFF);
    assertNull(stepHeartbeats.due(1_001 + StepHeartbeats.MAX_STEP_DURATION_MS));
  }
}
