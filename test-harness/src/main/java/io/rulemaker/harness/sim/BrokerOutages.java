package io.rulemaker.harness.sim;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.port.Message;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.simulator.CibQueries;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Injects outages of the Kafka brokers, and checks that they get no healthy node fenced.
 *
 * <p>A node cannot tell an outage from its own isolation. If the outage outlasts the loss detection
 * time, its watchdog or {@code no-quorum-policy=suicide} may therefore reset it. Only then may a
 * quorum fence it.
 */
final class BrokerOutages implements Watcher {
  private static final int MAX_OUTAGE_MS = 90_000;

  private final VirtualCluster cluster;
  private final RandomChoices random;

  /** The nodes that have reset themselves or exited since the last outage began. */
  private final Set<String> down = new TreeSet<>();

  /** The terms whose last heartbeat announced quorum. */
  private final Set<Long> quorateTerms = new HashSet<>();

  /** The fencings under {@code no-quorum-policy=suicide} that have not taken effect yet. */
  private final List<PendingFencing> pending = new ArrayList<>();

  private boolean onlyBrokersFail;
  private boolean fencesWithoutQuorum;

  /** Whether a machine lost the brokers for long enough to consider itself isolated. */
  private boolean outlastsTimeout;

  private record PendingFencing(String target, long deadlineMs) {}

  BrokerOutages(VirtualCluster cluster, RandomChoices random) {
    this.cluster = cluster;
    this.random = random;
  }

  /**
   * Runs one or two outages on a healthy cluster, which must converge after each. Does nothing
   * without brokers.
   *
   * @param awaitConvergence receives the only permitted intervention, which starts the nodes that
   *     have fenced themselves
   */
  void runOnHealthyCluster(Element cib, Consumer<Runnable> awaitConvergence) {
    if (!cluster.network().usesBrokers()) {
      return;
    }
    cluster.watch(this);
    fencesWithoutQuorum = "suicide".equals(CibQueries.property(cib, "no-quorum-policy"));
    onlyBrokersFail = true;
    for (int left = random.between(1, 2); left > 0; left--) {
      cluster.pass(random.between(0, 5_000));
      inject();
      while (cluster.network().isCut()) {
        cluster.pass(cluster.lossDetectionMs());
      }
      cluster.pass(2 * cluster.lossDetectionMs());
      Runnable restart = () -> down.forEach(node -> cluster.boot(cluster.machine(node)));
      awaitConvergence.accept(restart);
      // A node can rejoin before a slow device executes its request, which cannot be canceled.
      while (isFencingPending()) {
        cluster.pass(cluster.lossDetectionMs());
        awaitConvergence.accept(restart);
      }
      down.clear();
    }
    onlyBrokersFail = false;
  }

  private boolean isFencingPending() {
    pending.removeIf(fencing -> fencing.deadlineMs() < cluster.time().nowMs());
    return !pending.isEmpty();
  }

  /** Begins an outage of a random length, after which the machines reconnect one by one. */
  void inject() {
    LossDetection timeout = new LossDetection(cluster.lossDetectionMs());
    // Most of a member's timers expire within the first few multiples of the loss detection time.
    int outageMs = random.between(100, random.percent(60) ? 5 * (int) timeout.ms() : MAX_OUTAGE_MS);
    boolean brief = outageMs <= timeout.ms() / 2;
    boolean losesData = !brief && random.percent(30);
    long slowestMs = brief ? timeout.ms() / 8 : timeout.reconnectMs() / 2;
    SortedMap<String, Long> durationsMs = new TreeMap<>();
    for (SimulatedMachine machine : cluster.all()) {
      durationsMs.put(machine.name(), outageMs + random.skewedLow(0, slowestMs));
    }
    outlastsTimeout = Collections.max(durationsMs.values()) >= timeout.ms();
    String what = losesData ? "the brokers lose their data" : "the brokers are unavailable";
    cluster.trace().log("network", () -> what + "; ms until reconnection: " + durationsMs);
    cluster.network().interruptBrokers(durationsMs, losesData);
  }

  @Override
  public void sent(SimulatedService service, Message message) {
    if (message instanceof MemberMessage.Heartbeat heartbeat) {
      if (heartbeat.quorate()) {
        quorateTerms.add(heartbeat.term());
      } else {
        quorateTerms.remove(heartbeat.term());
      }
    }
  }

  @Override
  public void fencing(SimulatedService service, Effect.FenceNode action) {
    String target = action.request().target();
    if (!onlyBrokersFail || action.request().unfences()) {
      return;
    }
    if (fencesWithoutQuorum) {
      long longestMs = action.request().timeoutMs() + cluster.fencer().normalLatency().totalMs();
      pending.add(new PendingFencing(target, cluster.time().nowMs() + longestMs));
    }
    if (down.contains(target)) {
      return;
    }
    if (!fencesWithoutQuorum || quorateTerms.contains(action.term())) {
      throw new InvariantViolation(target + " was fenced although only the brokers had failed");
    }
    recordSelfFencing(target, true);
  }

  @Override
  public void fenced(String node) {
    pending.stream()
        .filter(each -> each.target().equals(node))
        .findFirst()
        .ifPresent(pending::remove);
  }

  @Override
  public void poweredOff(String node) {
    recordSelfFencing(node, cluster.hasWatchdogs());
  }

  @Override
  public void left(String node, MemberOutput.Leave leave) {
    recordSelfFencing(node, fencesWithoutQuorum);
  }

  private void recordSelfFencing(String node, boolean configured) {
    if (onlyBrokersFail && down.add(node) && !(configured && outlastsTimeout)) {
      throw new InvariantViolation(node + " fenced itself needlessly during a broker outage");
    }
  }
}
