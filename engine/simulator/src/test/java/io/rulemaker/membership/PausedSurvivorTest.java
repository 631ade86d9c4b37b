package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.scheduler.config.LossDetection;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that member b, with the default timeouts, survives the longest pause that its watchdog
 * permits, at any time after its leader has lost power.
 */
class PausedSurvivorTest {
  private static final long DEVICE_MS = 5_000;
  private static final long PAUSE_MS = DEVICE_MS - LossDetection.WATCHDOG_FEED_INTERVAL_MS - 10;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void keepsResourceWheneverPauseBegins(boolean witness) {
    List<Long> harmfulDelaysMs = new ArrayList<>();
    for (long delayMs = 0; delayMs <= 8_000; delayMs += 200) {
      if (!survives(witness, delayMs)) {
        harmfulDelaysMs.add(delayMs);
      }
    }

    assertEquals(List.of(), harmfulDelaysMs);
  }

  private static boolean survives(boolean witness, long delayMs) {
    ScriptedCluster cluster =
        witness ? WatchdogClusters.twoWithWitness("b") : WatchdogClusters.three("b");
    cluster.virtual.machines().forEach(machine -> machine.watchdog().forceTimeout(DEVICE_MS));
    cluster
        .virtual
        .machines()
        .forEach(each -> each.setLocalLossDetection(LossDetection.DEFAULT.ms()));
    cluster.startAll();
    cluster.settle();
    cluster.run(20_000 + delayMs); // Also varies the phase of the heartbeats.
    assertEquals(LossDetection.DEFAULT, cluster.virtual.machine("b").service().lossDetection());
    assertEquals("a", cluster.virtual.machine("b").state().leader());

    cluster.machine("a").powerOff();
    cluster.run(delayMs);
    cluster.virtual.machine("b").service().pause(true);
    cluster.run(PAUSE_MS);
    if (!cluster.virtual.machine("b").isOn()) {
      return false;
    }
    cluster.virtual.machine("b").service().pause(false);
    cluster.run(40_000);

    assertEquals(List.of(), cluster.virtual.actualState().drainViolations());
    return cluster.virtual.machine("b").isOn() && cluster.machine("b").running().contains("db");
  }
}
