package io.rulemaker.transport.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.transport.MemberChannel.Arrival;
import io.rulemaker.transport.kafka.PresenceTracker.Presence;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;

class KafkaViewTrackerTest {
  /** The report advises a reset of the named host, and a clone usually keeps its host name. */
  @Test
  void distinguishesCloneFromOriginalWithSameHostName() {
    KafkaSettings settings =
        new KafkaSettings("a", "demo", "k:9092", Map.of(), 1, Path.of("key"), 7_000, false);
    List<Arrival> arrivals = new ArrayList<>();

    new KafkaViewTracker(() -> settings, "1@a/01", arrivals::add)
        .onMemberPresence(
            new Presence("a", "1@a/01", 0, false, false, 0, Map.of("2@a/02", "a")),
            new ConsumerRecord<>("presence", 0, 1, "", ""));

    assertEquals(List.of(new Arrival.Duplicate("a", "a second host, named a")), arrivals);
  }
}
