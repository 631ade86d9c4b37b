package io.rulemaker.transport.kafka;

import io.rulemaker.transport.kafka.PresenceTracker.Presence;
import java.util.Map;

/** Creates the presence records of tests. */
final class Presences {
  private Presences() {}

  static Presence member(String node, String instance, long rank, long after) {
    return new Presence(
        node, instance, rank, /* leaving= */ false, /* executor= */ false, after, Map.of());
  }

  static Presence leavingMember(String node, String instance, long rank, long after) {
    return new Presence(
        node, instance, rank, /* leaving= */ true, /* executor= */ false, after, Map.of());
  }

  static Presence executor(String node, String instance, long rank, long after) {
    return new Presence(
        node, instance, rank, /* leaving= */ false, /* executor= */ true, after, Map.of());
  }
}
