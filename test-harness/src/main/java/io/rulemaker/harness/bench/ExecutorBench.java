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
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Benchmarks one leader with hundreds of executors in real time, using the real member, scheduler
 * and executors. Agents are no-ops.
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
  public boolean runOnBroker(String classPath)
      throws IOException, InterruptedException, LinkException {
    return run(new BrokerFleet(size.executors(), size.lost(), classPath));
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
      if (!awaitAllMonitored(fleet.network(), Set.of(), startup)) {
        return false;
      }
      startup.report(
          "cluster of " + size.executors() + " executors started, all monitors reported");

      ResourceUsage idle = new ResourceUsage(fleet, out);
      Thread.sleep(idleMs);
      idle.report(idleMs / 1000 + " s idle");

      ResourceUsage recovery = new ResourceUsage(fleet, out);
      fleet.killSome();
      Set<String> killed = Set.copyOf(ExecutorFleet.names(0, size.lost()));
      boolean recovered = awaitAllMonitored(fleet.network(), killed, recovery);
      recovery.report(size.lost() + " executors lost, all their resources monitored elsewhere");
      return recovered;
    }
  }

  static MemberSettings settings(String node, long leaseMs) {
    QuorumCounter.Settings votes =
        new QuorumCounter.Settings(Set.of(LEADER), false, false, false, null);
    return new MemberSettings(node, "bench", votes, leaseMs, "run-1");
  }

  /** Waits until the leader is idle and every resource is monitored on a surviving executor. */
  private boolean awaitAllMonitored(BenchNetwork network, Set<String> killed, ResourceUsage phase)
      throws InterruptedException {
    Predicate<Reply.State> done =
        state ->
            state.settled() && ExecutorCluster.monitored(state.cib(), killed) == size.executors();
    while (network.state(LEADER, timeoutMs).filter(done).isEmpty()) {
      if (phase.elapsedMs() > timeoutMs) {
        phase.report("TIMED OUT waiting until all resources are monitored");
        network.notes().forEach(note -> out.accept("  notice from " + note));
        return false;
      }
      Thread.sleep(POLL_INTERVAL_MS);
    }
    return true;
  }
}
