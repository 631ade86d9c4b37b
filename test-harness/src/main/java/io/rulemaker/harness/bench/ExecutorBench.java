package io.rulemaker.harness.bench;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.MemberSettings;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.voter.Member;
import io.rulemaker.rules.PolicySet;
import java.io.IOException;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Benchmarks one leader with hundreds of executors in real time, using the real member, scheduler
 * and executors. Agents are no-ops.
 *
 * <p>A phase ends when the last executor has completed it. The executors do not wait for each
 * other, so connecting includes the admission and the starts of the earlier ones.
 *
 * @param timeoutMs the timeout of each phase
 * @param idleMs how long to measure the idle cluster
 * @param out receives the result lines
 */
public record ExecutorBench(Size size, long timeoutMs, long idleMs, Consumer<String> out) {
  static final String LEADER = "v1";
  private static final long POLL_INTERVAL_MS = 250;

  /**
   * The benchmark size: {@code executors} in total, of which {@code lost} are killed. Each resource
   * may run on {@code places} executors, or on all executors if {@code places} is 0.
   */
  public record Size(int executors, int lost, int places) {}

  /**
   * Runs the benchmark in this process, encoding messages but using no network. Returns true if no
   * phase timed out.
   */
  public boolean runInProcess() throws IOException, InterruptedException, LinkException {
    return run(new ExecutorFleet.InProcess(new BenchNetwork(null), size.executors(), size.lost()));
  }

  /** Like {@link #runInProcess}, but over a Kafka broker started from the given class path. */
  public boolean runOnBroker(String classPath, int lossDetectionMs)
      throws IOException, InterruptedException, LinkException {
    return run(new BrokerFleet(size.executors(), size.lost(), classPath, lossDetectionMs));
  }

  private boolean run(ExecutorFleet fleet) throws IOException, InterruptedException, LinkException {
    try (fleet) {
      ResourceUsage startup = new ResourceUsage(fleet, out);
      Element cib = new ExecutorCluster(size.executors(), size.places()).cib();
      MemberSettings settings = settings(LEADER, fleet.leaseMs());
      fleet
          .network()
          .attach(LEADER, new Member(settings, PolicySet.builtIn(), new MemberDocument(0, 0, cib)));
      fleet.start();
      startup.report("leader started");

      ResourceUsage total = new ResourceUsage(fleet, out);
      LeaderProgress progress = fleet.network().progress();
      if (!measure(fleet, "connecting", () -> progress.connected() == size.executors())
          || !measure(fleet, "admission", () -> progress.admitted() == size.executors())
          || !measure(fleet, "starting", () -> areAllMonitored(fleet.network(), Set.of()))) {
        return false;
      }
      total.report("total for " + size.executors() + " executors");

      ResourceUsage idle = new ResourceUsage(fleet, out);
      Thread.sleep(idleMs);
      idle.report(idleMs / 1000 + " s idle");

      fleet.killSome();
      Set<String> killed = Set.copyOf(ExecutorFleet.names(0, size.lost()));
      String recovery = "recovery from " + size.lost() + " lost executors";
      return measure(fleet, recovery, () -> areAllMonitored(fleet.network(), killed));
    }
  }

  static MemberSettings settings(String node, long leaseMs) {
    QuorumCounter.Settings votes = QuorumCounter.Settings.majorityOf(Set.of(LEADER));
    return new MemberSettings(node, "bench", votes, leaseMs, "run-1");
  }

  /** Returns whether the leader is idle and every resource is monitored on a surviving executor. */
  private boolean areAllMonitored(BenchNetwork network, Set<String> killed) {
    return network.progress().monitored(killed) == size.executors()
        && network
            .state(LEADER, timeoutMs)
            .filter(Reply.State::settled)
            .filter(state -> ExecutorCluster.monitored(state.cib(), killed) == size.executors())
            .isPresent();
  }

  /** Waits for the end of a phase, and reports its usage. Returns false if it times out. */
  private boolean measure(ExecutorFleet fleet, String phase, BooleanSupplier done)
      throws InterruptedException {
    ResourceUsage usage = new ResourceUsage(fleet, out);
    while (!done.getAsBoolean()) {
      if (usage.elapsedMs() > timeoutMs) {
        usage.report(phase + " TIMED OUT");
        fleet.network().notes().forEach(note -> out.accept("  notice from " + note));
        return false;
      }
      Thread.sleep(POLL_INTERVAL_MS);
    }
    usage.report(phase);
    return true;
  }
}
