package io.rulemaker.harness.sim;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.fixtures.RetainedSize;
import io.rulemaker.harness.soak.UsageHistory;
import io.rulemaker.harness.soak.UsageHistory.Gauge;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.core.DuplicateFilter;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.VirtualCluster;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Simulates one cluster for a long time, and checks that its memory, CIB and disk usage level off.
 * Each daily round creates resources with new names, injects faults, requires convergence, deletes
 * the resources, and stays idle until the next round. One member, the survivor, is never restarted.
 */
public final class SoakRun {
  private static final long ROUND_MS = Duration.ofDays(1).toMillis();
  private static final long FAULT_PHASE_MS = 60_000;
  private static final int FAULTS_PER_ROUND = 6;
  private static final long CLEAN_UP_MS = 60_000;
  private static final List<String> MEMBERS = List.of("n1", "n2", "n3");

  // A leader also holds the controller and the scheduler, so each role has its own gauge.
  private static final Gauge LEADER_HEAP = new Gauge("heap as leader, KiB", 3, 12);
  private static final Gauge FOLLOWER_HEAP = new Gauge("heap as follower, KiB", 3, 12);
  private static final Gauge CIB = new Gauge("CIB, KiB", 5, 3);
  private static final Gauge DISK = new Gauge("stored configurations, KiB", 10, 0);

  private final Options options;
  private final RandomChoices random;
  private final VirtualCluster cluster;
  private final SafetyChecker safety;
  private final SimulatedOperator operator;
  private final SimulatedMachine survivor;
  private final UsageHistory usage;
  private final Set<Long> sampledTerms = new HashSet<>();
  private SimulatedService survivingService;
  private RandomFaults faults;
  private int faultCount;
  private int rounds;

  /**
   * The parameters of a run.
   *
   * @param kafka whether the bus has the semantics of Kafka instead of JGroups
   * @param stableLeader whether the survivor leads throughout; otherwise the leader keeps changing
   */
  public record Options(long seed, int days, boolean kafka, boolean stableLeader) {
    long durationMs() {
      return Duration.ofDays(days).toMillis();
    }

    String arguments() {
      return "soak --days "
          + days
          + (kafka ? " --kafka" : "")
          + (stableLeader ? " --stable-leader" : "");
    }
  }

  /** Prepares a run. {@code trace} receives each event; null disables tracing. */
  public SoakRun(Options options, Consumer<String> trace) {
    this.options = options;
    this.random = new RandomChoices(options.seed());
    this.cluster =
        new VirtualCluster(
            QuorumCounter.Settings.majorityOf(Set.copyOf(MEMBERS)),
            PolicySet.builtIn(),
            SoakConfiguration.initial(MEMBERS),
            SimulationRun.START_MS,
            random.split(),
            trace);
    if (options.kafka()) {
      cluster.network().useBrokers();
    }
    cluster.addExecutors(List.of("x1"), SoakConfiguration.EXECUTOR_TIMEOUT_MS, random.split());
    this.safety = SafetyChecker.watch(cluster);
    this.operator = new SimulatedOperator(cluster, random.split());
    this.survivor = cluster.machines().get(0);
    this.usage = new UsageHistory(options.durationMs());
  }

  /** Runs the simulation. It fails on a violated invariant, or if a gauge does not level off. */
  public SimulationVerdict run() {
    return SimulationVerdict.of(
        options.seed(), options.arguments(), cluster, this::simulate, this::summary);
  }

  /** Returns the samples of the survivor's resource usage. */
  public UsageHistory usage() {
    return usage;
  }

  private void simulate() {
    cluster.boot(survivor);
    cluster.pass(5_000); // The most senior member becomes the leader.
    survivingService = survivor.service();
    operator.spare(survivor);
    endFaults();
    while (cluster.trace().sinceStartMs() < options.durationMs()) {
      runRound();
    }
    if (options.stableLeader() && (sampledTerms.size() > 1 || !survivingService.leads())) {
      throw new InvariantViolation("the leader changed; terms: " + sampledTerms);
    }
    if (!usage.failures().isEmpty()) {
      throw new InvariantViolation(String.join(", ", usage.failures()));
    }
  }

  private void runRound() {
    rounds++;
    reconfigure(SoakConfiguration.forRound(configuration(), rounds));
    injectFaults();
    endFaults();
    reconfigure(SoakConfiguration.idle(configuration()));
    cluster.pass(CLEAN_UP_MS);
    sample();
    safety.forgetOperations();
    // Correct the drift and the injected steps, as NTP would.
    cluster.all().forEach(machine -> machine.stepClock(cluster.time().nowMs() - machine.wallMs()));
    cluster.pass(rounds * ROUND_MS - cluster.trace().sinceStartMs());
  }

  private Element configuration() {
    return survivor.state().cib().child("configuration");
  }

  private void reconfigure(Element configuration) {
    operator.configure(configuration);
    cluster.pass(5_000);
    awaitConvergence("after a configuration change");
  }

  private void injectFaults() {
    if (options.stableLeader()) {
      // A member that has been alone returns with a higher term, which renews the leader's state.
      faults.planOnOneHost(cluster.executors().get(0), FAULT_PHASE_MS);
    } else {
      faults.plan(FAULTS_PER_ROUND, FAULT_PHASE_MS);
    }
    cluster.pass(FAULT_PHASE_MS);
    faultCount += faults.faults();
  }

  /** Repairs everything except the survivor's fence device, and prepares the next faults. */
  private void endFaults() {
    if (faults != null) {
      faults.end();
    }
    cluster.fencer().setBroken(survivor.name(), true);
    faults = new RandomFaults(cluster, operator, new ServiceTruth(cluster), random.split());
    faults.spare(survivor);
    faults.restartStoppedNodes();
    cluster.pass(FAULT_PHASE_MS);
    operator.reenableAllResources();
    awaitConvergence("after the faults ended");
  }

  private void awaitConvergence(String when) {
    ConvergenceChecker.await(cluster, operator, when + " in round " + rounds, this::intervene)
        .inspect();
    if (!survivingService.alive()) {
      throw new InvariantViolation("the service on " + survivor.name() + " was restarted");
    }
  }

  private void intervene() {
    faults.restartStoppedNodes();
    operator.reenableAllResources();
    operator.cleanUp(true);
  }

  private void sample() {
    long atMs = cluster.trace().sinceStartMs();
    Reply.State state = survivor.state();
    sampledTerms.add(state.term());
    long heap = RetainedSize.of(survivingService.productionObjects(), SoakRun::isUnmeasured);
    usage.record(survivingService.leads() ? LEADER_HEAP : FOLLOWER_HEAP, atMs, heap >> 10);
    usage.record(CIB, atMs, CibWriter.write(state.cib()).length() >> 10);
    usage.record(DISK, atMs, survivor.disk().usedBytes() >> 10);
  }

  /** Excludes the simulator, and a buffer of fixed capacity that takes most of a year to fill. */
  private static boolean isUnmeasured(Class<?> type) {
    return type == DuplicateFilter.class
        || type.getName().startsWith("io.rulemaker.simulator.")
        || type.getName().startsWith("io.rulemaker.harness.");
  }

  private String summary() {
    SafetyChecker.Counts counts = safety.counts();
    return ("%d days, %d rounds, %d faults, %d leaders, %d fencings, %d decisions, %d operations,"
            + " %d steps")
        .formatted(
            Duration.ofMillis(cluster.trace().sinceStartMs()).toDays(),
            rounds,
            faultCount,
            counts.leaders,
            counts.fencings,
            counts.decisions,
            counts.operations,
            counts.steps);
  }
}
