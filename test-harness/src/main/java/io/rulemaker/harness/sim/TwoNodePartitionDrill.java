package io.rulemaker.harness.sim;

import io.rulemaker.cib.Element;
import io.rulemaker.simulator.CibQueries;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.util.Set;
import java.util.TreeSet;

/** Partitions two members that have no fencing delay, and checks that only one is powered off. */
final class TwoNodePartitionDrill implements Watcher {
  private static final long TIMEOUT_MS = 300_000;

  /** The default of {@code stonith-timeout}, which is how long a member waits for its peer. */
  private static final long FENCING_TIMEOUT_MS = 60_000;

  private static final Set<String> DELAYS =
      Set.of("pcmk_delay_base", "pcmk_delay_max", "priority-fencing-delay");

  private final VirtualCluster cluster;
  private final Set<String> poweredOff = new TreeSet<>();

  TwoNodePartitionDrill(VirtualCluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Returns whether a converged cluster uses {@code two_node} and a power device that confirms in
   * time, and has nothing else that decides a partition.
   */
  static boolean appliesTo(VirtualCluster cluster, RunOptions options) {
    Element cib = cluster.machines().get(0).disk().durable().cib();
    return cluster.all().size() == 2
        && new QuorumOracle(cluster, node -> true).isTwoNode(cib)
        && options.fencesPower()
        && options.guaranteesExclusion()
        && !options.ignoresQuorum()
        && !options.has(RunOption.POLICY)
        && SlowFencing.confirmsWithin(options.fenceLatency(), FENCING_TIMEOUT_MS)
        && !cluster.network().usesBrokers()
        && CibQueries.property(cib, "witness") == null
        && cib.descendants("nvpair").stream().noneMatch(pair -> DELAYS.contains(pair.get("name")));
  }

  /** Runs the drill, and leaves the cluster partitioned. */
  void run() {
    cluster.watch(this);
    SimulatedMachine one = cluster.machines().get(0);
    SimulatedMachine other = cluster.machines().get(1);
    cluster.network().cut(one.name(), other.name());
    cluster.network().cut(other.name(), one.name());
    Deadline.await(
        cluster,
        TIMEOUT_MS,
        () -> !poweredOff.isEmpty(),
        () -> "neither of two partitioned members was fenced");
    cluster.pass(FENCING_TIMEOUT_MS); // A device may still act on a command of the fenced member.
    if (poweredOff.size() > 1) {
      throw new InvariantViolation("two partitioned members powered each other off: " + poweredOff);
    }
  }

  @Override
  public void poweredOff(String node) {
    poweredOff.add(node);
  }
}
