package io.rulemaker.harness.sim;

import io.rulemaker.controller.Effect;
import io.rulemaker.scenarios.virtual.InvariantViolation;
import io.rulemaker.scenarios.virtual.RandomChoices;
import io.rulemaker.scenarios.virtual.SimulatedMachine;
import io.rulemaker.scenarios.virtual.SimulatedService;
import io.rulemaker.scenarios.virtual.VirtualCluster;
import io.rulemaker.scenarios.virtual.Watcher;
import io.rulemaker.scheduler.config.FailureTimeout;
import java.util.SortedMap;
import java.util.TreeMap;

/** Injects outages of the Kafka brokers, and checks that they get no healthy node fenced. */
final class BrokerOutages implements Watcher {
  private static final int MAX_OUTAGE_MS = 90_000;

  private final VirtualCluster cluster;
  private final RandomChoices random;
  private boolean allHealthy;

  BrokerOutages(VirtualCluster cluster, RandomChoices random) {
    this.cluster = cluster;
    this.random = random;
  }

  /**
   * Runs one or two outages on a healthy cluster, which must converge after each without fencing.
   * Does nothing without brokers, or with watchdogs, which reset every member that loses quorum.
   */
  void runOnHealthyCluster(Runnable awaitConvergence) {
    if (!cluster.network().usesBrokers() || cluster.hasWatchdogs()) {
      return;
    }
    cluster.watch(this);
    allHealthy = true;
    for (int left = random.between(1, 2); left > 0; left--) {
      cluster.pass(random.between(0, 5_000));
      inject();
      while (cluster.network().isCut()) {
        cluster.pass(cluster.failureTimeoutMs());
      }
      cluster.pass(2 * cluster.failureTimeoutMs());
      awaitConvergence.run();
    }
    allHealthy = false;
  }

  /** Begins an outage of a random length, after which the machines reconnect one by one. */
  void inject() {
    FailureTimeout timeout = new FailureTimeout(cluster.failureTimeoutMs());
    // Most of a member's timers expire within the first few failure timeouts.
    int outageMs = random.between(100, random.percent(60) ? 5 * (int) timeout.ms() : MAX_OUTAGE_MS);
    boolean brief = outageMs <= timeout.ms() / 2;
    boolean losesData = !brief && random.percent(30);
    long slowestMs = brief ? timeout.ms() / 8 : timeout.reconnectMs() / 2;
    SortedMap<String, Long> durationsMs = new TreeMap<>();
    for (SimulatedMachine machine : cluster.all()) {
      durationsMs.put(machine.name(), outageMs + random.skewedLow(0, slowestMs));
    }
    String what = losesData ? "the brokers lose their data" : "the brokers are unavailable";
    cluster.trace().log("network", () -> what + "; ms until reconnection: " + durationsMs);
    cluster.network().interruptBrokers(durationsMs, losesData);
  }

  @Override
  public void fencing(SimulatedService service, Effect.FenceNode action) {
    if (allHealthy && !action.request().unfences()) {
      throw new InvariantViolation(
          action.request().target() + " was fenced although only the brokers had failed");
    }
  }
}
