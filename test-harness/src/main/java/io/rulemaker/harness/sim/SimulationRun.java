package io.rulemaker.harness.sim;

import io.rulemaker.cib.Element;
import io.rulemaker.harness.generate.SmallClusters;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.simulator.CibQueries;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.VirtualCluster;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * One simulation run: a cluster starts, faults are injected and cleared, and the cluster converges.
 * A run is fully determined by its seed.
 */
public final class SimulationRun {
  private static final int MAX_CONFIGURE_ATTEMPTS = 10;

  /** The virtual time at which simulations start: 2026-01-01, in ms since the epoch. */
  static final long START_MS = 1_767_225_600_000L;

  // These salts give each feature its own random sequence, independent of the other features.
  private static final long WATCHDOG_SALT = 0x5eed;
  private static final long WITNESS_SALT = 0x317e55;
  private static final long DECISION_SALT = 0xdec1de;
  private static final long STARTUP_SALT = 0x57a27;
  private static final long MEMBERSHIP_SALT = 0x3e3be5;
  private static final long TICKET_SALT = 0x71c4e7;
  private static final long TIMEOUT_SALT = 0x1ea5e;
  private static final long DISK_SALT = 0xd15c;

  private static final long OBSERVER_SALT = 0x0b5e;
  private static final long MIGRATION_SALT = 0x316a;
  private static final long SESSION_SALT = 0x09e4;
  private static final long OUTAGE_SALT = 0xb40c;
  private static final long REMEDY_SALT = 0x4e3ed;

  private final long seed;
  private final List<String> nodes;
  private final boolean fencing;
  private final Element cib;
  private final int faults;
  private final long faultPhaseMs;
  private final VirtualCluster cluster;
  private final SafetyChecker safety;
  private final DowntimeChecker downtime;
  private final SimulatedOperator operator;
  private final RandomFaults randomFaults;
  private final OperatorSession session;
  private final MembershipChanger membership;
  private final DiskLossFaults diskLosses;
  private final RemedyDrill remedies;

  private SimulationRun(
      long seed, ClusterShape shape, boolean checkReports, Consumer<String> trace) {
    this.seed = seed;
    boolean forceWitness = shape.witness();
    RandomChoices random = new RandomChoices(seed);
    int size = random.percent(60) ? 3 : random.between(1, 5);
    size = forceWitness ? 2 : size;
    this.nodes = IntStream.rangeClosed(1, size).mapToObj(i -> "n" + i).toList();
    this.fencing = random.percent(85) || forceWitness;
    this.faults = random.between(1, 14);
    this.faultPhaseMs = random.between(10_000, 90_000);
    this.cib = SmallClusters.cib(seed, nodes, fencing);
    if (checkReports && new RandomChoices(seed ^ MIGRATION_SALT).percent(20)) {
      SmallClusters.allowMigration(cib, "p1");
    }
    boolean witness =
        forceWitness
            || (fencing && size == 2 && new RandomChoices(seed ^ WITNESS_SALT).percent(60));
    boolean watchdogs =
        fencing
            && !shape.executors()
            && new RandomChoices(seed ^ WATCHDOG_SALT).percent(witness ? 70 : 25);
    if (watchdogs) {
      SmallClusters.set(cib, "stonith-watchdog-timeout", "-1");
      boolean watchdogsFence = size > 2 || witness;
      if (watchdogsFence && new RandomChoices(~seed ^ WATCHDOG_SALT).percent(75)) {
        SmallClusters.removeFenceDevice(cib);
      }
    }
    if (witness) {
      SmallClusters.set(cib, "witness", "w");
    }
    LossDetection timeout = RandomSettings.initialTimeout(new RandomChoices(seed ^ TIMEOUT_SALT));
    if (!timeout.equals(LossDetection.DEFAULT)) {
      SmallClusters.set(cib, LossDetection.PROPERTY, timeout.toString());
    }
    RandomChoices options = random.split();
    if (!watchdogs && options.percent(30)) {
      SmallClusters.set(
          cib, "no-quorum-policy", options.pick(List.of("freeze", "demote", "suicide", "ignore")));
    }
    RandomChoices clusterRandom = random.split();
    this.cluster =
        new VirtualCluster(
            RandomSettings.quorum(nodes, clusterRandom.split()),
            PolicySet.builtIn(),
            cib,
            START_MS,
            clusterRandom,
            trace);
    cluster.setDeciderFactory(MirroredDecider::new);
    if (shape.usesKafka(options)) {
      cluster.network().useBrokers();
    }
    this.safety = SafetyChecker.watch(cluster);
    if (!watchdogs) {
      attachExecutors(shape, new RandomChoices(~seed)); // Executors cannot use a watchdog.
    }
    this.operator = new SimulatedOperator(cluster, random.split());
    ServiceTruth truth = new ServiceTruth(cluster);
    cluster.watch(new UntrackedServices(cluster, truth));
    if (seed % 4 != 0) {
      cluster.watch(new PushMigrations(cluster, truth));
    }
    RandomChoices observers = new RandomChoices(seed ^ OBSERVER_SALT);
    this.downtime =
        new DowntimeChecker(cluster, truth, observers.pick(cluster.machines()), fencing);
    if (checkReports) {
      cluster.watch(truth);
      downtime.start();
      new StatusChecker(cluster, truth, observers).start();
    }
    this.randomFaults = new RandomFaults(cluster, operator, truth, random.split());
    this.session =
        new OperatorSession(
            cluster, operator, randomFaults, new RandomChoices(seed ^ SESSION_SALT));
    this.membership = new MembershipChanger(cluster, new RandomChoices(seed ^ MEMBERSHIP_SALT));
    this.remedies = new RemedyDrill(cluster, operator, new RandomChoices(seed ^ REMEDY_SALT));
    this.diskLosses =
        new DiskLossFaults(cluster, operator, safety, new RandomChoices(seed ^ DISK_SALT));
  }

  /** Adds executors to about a third of the clusters. */
  private void attachExecutors(ClusterShape shape, RandomChoices random) {
    if (random.percent(34) || shape.executors()) {
      List<String> names =
          IntStream.rangeClosed(1, random.between(1, 3)).mapToObj(i -> "x" + i).toList();
      cluster.addExecutors(names, random.between(5_000, 60_000), random.split());
    }
  }

  /** Runs the simulation for one seed. {@code trace} receives each event; null disables tracing. */
  public static SimulationVerdict run(long seed, Consumer<String> trace) {
    return run(seed, ClusterShape.ANY, trace);
  }

  /** Like {@link #run(long, Consumer)}, but always with a cluster of the given shape. */
  public static SimulationVerdict run(long seed, ClusterShape shape, Consumer<String> trace) {
    return run(seed, shape, true, trace);
  }

  /** Runs a simulation; {@code checkReports} adds the checks of status and downtime reports. */
  static SimulationVerdict run(
      long seed, ClusterShape shape, boolean checkReports, Consumer<String> trace) {
    SimulationRun run = new SimulationRun(seed, shape, checkReports, trace);
    String arguments = "faults" + shape.options();
    return SimulationVerdict.of(seed, arguments, run.cluster, run::simulate, run::summary);
  }

  /**
   * Runs a simulation, and returns the names of the admin operations that the cluster accepted.
   *
   * @param preferred the names of the operations that the operator chooses from at random
   */
  static Set<String> acceptedOperations(
      long seed, boolean forceWitness, Set<String> preferred, Consumer<VirtualCluster> prepare) {
    SimulationRun run =
        new SimulationRun(seed, new ClusterShape(forceWitness, false, null), false, null);
    prepare.accept(run.cluster);
    run.session.focusOn(preferred);
    run.simulate();
    Set<String> accepted = new TreeSet<>(run.session.accepted());
    accepted.addAll(run.remedies.accepted());
    return accepted;
  }

  /** Configures a new cluster. The simulated network may lose the request or its response. */
  private void loadConfiguration() {
    for (int attempt = 0; !operator.hasConfigured(); attempt++) {
      if (attempt == MAX_CONFIGURE_ATTEMPTS) {
        throw new InvariantViolation("the new cluster did not accept its configuration");
      }
      operator.configure(cib.child("configuration"));
      cluster.pass(5_000);
      awaitConvergence("after it was configured");
    }
  }

  private void simulate() {
    RandomChoices start = new RandomChoices(seed ^ STARTUP_SALT);
    // A leader may reject a configuration that ignores quorum, so that must exist from the start.
    boolean isNew = start.percent(15) && !(fencing && ignoresQuorum());
    if (isNew) {
      cluster.machines().forEach(machine -> machine.disk().replace(null));
    }
    if (start.percent(50)) {
      cluster.all().forEach(cluster::boot);
    } else {
      randomFaults.startStaggered(start);
    }
    awaitConvergence("at the start");
    if (isNew) {
      loadConfiguration();
    }
    new BrokerOutages(cluster, new RandomChoices(seed ^ OUTAGE_SALT))
        .runOnHealthyCluster(cib, restart -> awaitConvergence("after a broker outage", restart));
    if (start.percent(10)) {
      cluster
          .network()
          .delivery()
          .loses(start.between(1, 50)); // Loss continues until randomFaults.end().
    }
    if (start.percent(15)) {
      cluster.network().delivery().setDuplicateRate(start.between(1, 100));
    }
    enableDecisionFaults(new RandomChoices(seed ^ DECISION_SALT));
    // With many faults, the cluster often lacks quorum and rejects the operator's commands.
    boolean calm = new RandomChoices(~seed ^ SESSION_SALT).percent(25);
    randomFaults.plan(calm ? 1 : faults, faultPhaseMs);
    TicketFaults tickets = new TicketFaults(cluster, new RandomChoices(seed ^ TICKET_SALT));
    tickets.plan(faultPhaseMs);
    if (!ignoresQuorum()) {
      new SafetySettingChanges(cluster, operator, new RandomChoices(~seed ^ REMEDY_SALT))
          .plan(faultPhaseMs);
    }
    changeMembers(new RandomChoices(~seed ^ MEMBERSHIP_SALT));
    session.run(faultPhaseMs, calm);
    randomFaults.end();
    operator.beginRepair(new ConfigurationRepair(cluster, cib));
    membership.finish(this::intervene);
    cluster.pass(5_000);
    operator.reenableAllResources();
    awaitConvergence("after the faults ended");
    tickets.check();
    downtime.inspect();
    if (remedies.maybeRun()) {
      intervene();
      awaitConvergence("after the remedy drill");
    }
    new BackupRestoreDrill(
            cluster, operator, safety, new RandomChoices(~seed ^ DISK_SALT), this::awaitConvergence)
        .maybeRun();
  }

  /**
   * Schedules either membership changes or disk losses. Membership changes are skipped if
   * no-quorum-policy is {@code ignore}, with which the leader may reject new members.
   */
  private void changeMembers(RandomChoices random) {
    if (!ignoresQuorum() && random.percent(50)) {
      membership.plan(random.between(1, 4), faultPhaseMs);
    } else {
      diskLosses.plan(faultPhaseMs);
    }
  }

  private boolean ignoresQuorum() {
    return "ignore".equals(CibQueries.property(cib, "no-quorum-policy"));
  }

  /** Makes decisions randomly fail, hang or crash the service in about a third of the runs. */
  private void enableDecisionFaults(RandomChoices random) {
    if (random.percent(34)) {
      cluster.simulatedPolicies().injectRandomFailures((int) random.skewedLow(1, 80), random);
    }
  }

  private void awaitConvergence(String when) {
    awaitConvergence(when, this::intervene);
  }

  private void awaitConvergence(String when, Runnable intervention) {
    ConvergenceChecker.await(cluster, operator, when, intervention).inspect();
  }

  /** Intervenes as an operator would while the cluster fails to converge. */
  private void intervene() {
    randomFaults.restartStoppedNodes();
    diskLosses.recoverIfStuck();
    operator.followStatus();
  }

  private String summary() {
    SafetyChecker.Counts counts = safety.counts();
    return String.format(
        Locale.ROOT,
        "%d nodes%s, %d executors, %s, %d faults, %d leaders, %d operations, %d"
            + " fencings, %d changes acknowledged, %d membership changes, %d decisions"
            + " and %d injected decision failures, %d steps, %d s",
        nodes.size(),
        (cluster.witness() == null ? "" : " and a witness")
            + (cluster.network().usesBrokers() ? " on Kafka" : ""),
        cluster.executors().size(),
        fencing ? (cluster.hasWatchdogs() ? "watchdogs" : "fencing") : "no fencing",
        randomFaults.faults(),
        counts.leaders,
        counts.operations,
        counts.fencings,
        operator.acknowledged().size(),
        membership.changes(),
        counts.decisions,
        cluster.simulatedPolicies().failedDecisionCount(),
        counts.steps,
        cluster.trace().sinceStartMs() / 1000);
  }
}
