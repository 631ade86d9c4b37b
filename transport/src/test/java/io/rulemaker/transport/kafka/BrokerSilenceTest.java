package io.rulemaker.transport.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.controller.port.NearMiss;
import io.rulemaker.controller.port.PeerLink;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BrokerSilenceTest {
  private static final int LOSS_DETECTION_MS = 7_000;

  private long nowMs;
  private final BrokerSilence silence = new BrokerSilence(() -> nowMs);

  private void run(long ms) {
    for (long endMs = nowMs + ms; nowMs < endMs; silence.tick()) {
      nowMs += BrokerSilence.TICK_MS;
    }
  }

  @Test
  void doesNotAttributeLocalPauseToBrokers() {
    run(1_000);
    nowMs += 60_000;

    assertEquals(1_000 + BrokerSilence.TICK_MS, silence.ms());
  }

  @Test
  void reportsNearMissOnceWithLocalStall() {
    run(2_000);
    nowMs += 3_100;

    assertEquals(
        Optional.of(new NearMiss(PeerLink.BROKERS, 5_100, 3_000)), silence.end(LOSS_DETECTION_MS));
    assertEquals(Optional.empty(), silence.end(LOSS_DETECTION_MS));
  }

  @Test
  void reportsNeitherShortNorExpiredSilence() {
    run(3_500);
    assertEquals(Optional.empty(), silence.end(LOSS_DETECTION_MS));
    run(8_400);
    assertEquals(Optional.empty(), silence.end(LOSS_DETECTION_MS));
  }
}
