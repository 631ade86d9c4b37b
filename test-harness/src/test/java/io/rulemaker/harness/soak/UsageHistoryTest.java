package io.rulemaker.harness.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.harness.soak.UsageHistory.Gauge;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

class UsageHistoryTest {
  private final UsageHistory history = new UsageHistory(90);

  private void record(String name, long untilMs, LongUnaryOperator value) {
    for (long ms = 0; ms < untilMs; ms++) {
      history.record(new Gauge(name, 5, 2), ms, value.applyAsLong(ms));
    }
  }

  @Test
  void acceptsWarmUpNoiseAndSpikes() {
    record("cache", 90, ms -> 1_000 * Math.min(ms, 30));
    record("noise", 90, ms -> 1_000 + ms % 7 * 100);
    record("spike", 90, ms -> ms > 85 ? 9_000 : 1_000);
    record("two more threads", 90, ms -> ms < 60 ? 10 : 12);

    assertEquals(List.of(), history.failures());
  }

  @Test
  void rejectsSteadyGrowthAndMissingSamples() {
    record("leak", 90, ms -> 1_000 + 2 * ms);
    record("three more threads", 90, ms -> ms < 60 ? 10 : 13);
    record("ended early", 60, ms -> 1_000);

    assertEquals(
        List.of(
            "'leak' does not level off",
            "'three more threads' does not level off",
            "'ended early' has too few samples; run a longer test"),
        history.failures());
  }
}
