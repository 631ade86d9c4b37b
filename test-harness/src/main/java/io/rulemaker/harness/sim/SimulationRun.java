package io.rulemaker.harness.sim;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.NameValueBlocks;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.StatusFault;
import io.rulemaker.simulator.VirtualCluster;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * One simulation run: a cluster starts, faults are injected and cleared, and the cluster converges.
 * A run is fully determined by its seed.
 */
public final class SimulationRun {
  private static final int MAX_CONFIGURE_ATTEMPTS = 10;

  /** The virtual time at which simulations start: 2026-01-01, in ms since the epoch. */
  static final long START_MS = 1_767_225_600_000L;

  /** How long after the fault phase a scheduled repair can still boot a machine, in ms. */
  private static final long PENDING_REPAIRS_MS = 60_000;

  private final RunOptions options;
  private final Element cib;
  private final VirtualCluster cluster;
  private final SafetyChecker safety;
  private final ServiceTruth truth;
  private final CommitChecker commits;
  private final DowntimeChecker downtime;
  private final SimulatedOperator operator;
  private final RandomFaults randomFaults;
  private final OperatorSession session;
  private final MembershipChanger membership;
  private final DiskLossFaults diskLosses;
  private final RemedyDrill remedies;

  /** The heartbeats of the Kafka bus; null unless its production failure detector runs. */
  private PresenceTopic brokers;

  private SimulationRun(long seed, ClusterShape shape, Consumer<String> trace) {
    this.options = new RunOptions(seed, shape);
    this.cib = options.cib();
    PolicySet policies =
        options.has(RunOption.POLICY)
            ? LibraryPolicies.named(options.get(RunOption.POLICY))
            : PolicySet.builtIn();
    this.cluster =
        new VirtualCluster(
            options.quorum(), policies, cib, START_MS, options.random("cluster"), trace);
    this.safety = SafetyChecker.watch(cluster, options.guaranteesExclusion());
    this.commits = new CommitChecker(cluster);
    this.operator = new SimulatedOperator(cluster, options.random("operator"));
    this.truth = new ServiceTruth(cluster);
    this.randomFaults = new RandomFaults(cluster, operator, truth, options.random("faults"));
    this.session = new OperatorSession(cluster, operator, randomFaults, options.random("session"));
    this.membership = new MembershipChanger(cluster, options.random("membership"));
    this.remedies = new RemedyDrill(cluster, operator, options);
    this.diskLosses =
        new DiskLossFaults(cluster, operator, safety, randomFaults, options.random("disks"));
    this.downtime =
        new DowntimeChecker(
            cluster,
            truth,
            options.random("observer").pick(cluster.machines()),
            options.guaranteesExclusion());
    buildEnvironment(options.random("environment"));
    startCheckers();
  }

  private void buildEnvironment(RandomChoices random) {
    cluster.setDeciderFactory(MirroredDecider::new);
    cluster.addExecutors(options.executors(), random.between(5_000, 60_000), random);
    if ("kafka".equals(options.get(RunOption.BUS))) {
      cluster.network().useBrokers();
    }
    if (options.has(RunOption.FAILURE_DETECTOR)) {
      brokers = ProductionDetectors.install(cluster, random.split());
      randomFaults.useBrokers(brokers);
    }
    SlowFencing.install(cluster, options.fenceLatency());

    if (options.fencesStorage()) {
      cluster.fencer().disablePowerSwitching();
      // A resource with another prerequisite than the default starts before the unfencing.
      List<String> independent =
          cib.descendants("primitive").stream()
              .filter(each -> NameValueBlocks.get(each, "meta_attributes", "requires") != null)
              .map(Element::id)
              .toList();
      cluster.actualState().requireStorage(resource -> !independent.contains(resource));
      cluster.watch(new FencedHosts(cluster, random));
    }
    cluster
        .machines()
        .forEach(each -> each.disk().setNormalLatency(options.number(RunOption.DISK_LATENCY_MS)));
    cluster.watch(new UntrackedServices(cluster, truth));
    if (!options.has(RunOption.MIGRATION)) {
      cluster.watch(new PushMigrations(cluster, truth));
    }
  }

  private void startCheckers() {
    operator.checkAcknowledgements(commits::checkAcknowledged);
    List.of(
            truth,
            commits,
            new ElectionChecker(cluster),
            new DispatchChecker(cluster),
            new DeliveryChecker(cluster),
            new FencingChecker(cluster),
            new RepetitionChecker())
        .forEach(cluster::watch);
    RepeatedFencingChecker.watch(cluster);
    if (options.guaranteesExclusion() && cluster.hasWatchdogs()) {
      cluster.watch(new WatchdogChecker(cluster));
    }
    downtime.start();
    LongSupplier reconnectDeadlineMs =
        brokers == null ? cluster.network()::reconnectDeadlineMs : brokers::reconnectDeadlineMs;
    new StatusChecker(cluster, truth, reconnectDeadlineMs, options.random("status")).start();
  }

  /** Runs the simulation for one seed. {@code trace} receives each event; null disables tracing. */
  public static SimulationVerdict run(long seed, Consumer<String> trace) {
    return run(seed, ClusterShape.ANY, trace);
  }

  /** Like {@link #run(long, Consumer)}, but always with a cluster of the given shape. */
  public static SimulationVerdict run(long seed, ClusterShape shape, Consumer<String> trace) {
    SimulationRun run = new SimulationRun(seed, shape, trace);
    String arguments = "faults" + shape.options();
    return SimulationVerdict.of(seed, arguments, run.cluster, run::simulate, run::summary);
  }

  /**
   * Runs a simulation, and returns the names of the admin operations that the cluster accepted.
   *
   * @param preferred the names of the operations that the operator chooses from at random
   */
  static Set<String> acceptedOperations(
      long seed, ClusterShape shape, Set<String> preferred, Consumer<VirtualCluster> prepare) {
    SimulationRun run = new SimulationRun(seed, shape, null);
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
    start();
    if (cluster.network().usesBrokers()) {
      randomFaults.record("broker outages");
    }
    new BrokerOutages(cluster, options.random("outages"))
        .runOnHealthyCluster(cib, this::awaitRecoveryFromBrokerOutage);
    TicketFaults tickets = new TicketFaults(cluster, randomFaults, options.random("tickets"));
    cluster.fencer().setStatusFault(options.statusFault());
    injectFaults(tickets, options.random("plan"));
    cluster.fencer().setStatusFault(StatusFault.NONE);
    operator.beginRepair(new ConfigurationRepair(cluster, cib));
    membership.finish(this::intervene);
    cluster.pass(5_000);
    operator.reenableAllResources();
    awaitConvergence("after the faults ended");
    tickets.inspect();
    downtime.inspect();
    runRaces(options.random("race"));
    runDrill(options.random("drill"));
  }

  /** The resources of a node fail if it fences itself from its storage, and need a cleanup. */
  private void awaitRecoveryFromBrokerOutage(Runnable restart) {
    awaitConvergence(
        "after a broker outage",
        () -> {
          restart.run();
          if (options.fencesStorage() && safety.counts().fencings > 0) {
            operator.followStatus();
          }
        });
  }

  private void start() {
    if (options.has(RunOption.EMPTY_DISKS)) {
      cluster.machines().forEach(machine -> machine.disk().replace(null));
    }
    if (options.has(RunOption.START)) {
      randomFaults.startStaggered(options.random("start"));
    } else {
      cluster.all().forEach(cluster::boot);
    }
    awaitConvergence("at the start");
    if (options.has(RunOption.EMPTY_DISKS)) {
      loadConfiguration();
    }
  }

  /**
   * Runs the fault phase. Each source of faults is absent from some runs, because it hides others.
   */
  private void injectFaults(TicketFaults tickets, RandomChoices random) {
    long phaseMs = random.between(20_000, 100_000);
    cluster.network().delivery().loses(options.number(RunOption.MESSAGE_LOSS_PERMILLE));
    cluster.network().delivery().setDuplicateRate(options.number(RunOption.DUPLICATES_PERMILLE));
    String slow = Collections.max(options.members());
    cluster.faultRates().extraMs =
        request ->
            request.node().equals(slow) && !request.recurring()
                ? options.number(RunOption.AGENT_LATENCY_MS)
                : 0;
    if (random.percent(15)) {
      randomFaults.record("random decision failures");
      cluster
          .simulatedPolicies()
          .injectRandomFailures((int) random.skewedLow(1, 80), random.split());
    }
    // With many faults, the cluster often lacks quorum and rejects the operator's commands.
    boolean calm = random.percent(35);
    randomFaults.plan(calm ? 1 : random.between(2, 12), phaseMs);
    randomFaults.planQuorumChanges(phaseMs, options.random("quorum changes"));
    if (options.fenceLatency().isSlow()) {
      randomFaults.planCrashes(phaseMs, options.random("crashes"));
    }
    boolean aimed = random.percent(75);
    if (aimed) {
      new AimedFaults(cluster, operator, randomFaults, random.split())
          .plan(Math.max(0, random.between(-1, 6)), phaseMs);
    }
    if (random.percent(50)) {
      tickets.plan(phaseMs);
    }
    if (!options.ignoresQuorum()) {
      new SafetySettingChanges(cluster, operator, randomFaults, random.split()).plan(phaseMs);
    }
    changeMembers(random, phaseMs);
    if (!aimed || random.percent(55)) {
      session.run(phaseMs, calm);
    } else {
      cluster.pass(phaseMs);
    }
    randomFaults.end();
  }

  private void runRaces(RandomChoices random) {
    RaceDrill drill = new RaceDrill(cluster, operator, random);
    for (RaceDrill.Race race : drill.possible(options)) {
      if (random.percent(30)) {
        prepareDrill(race.toString());
        drill.run(race);
        intervene();
        awaitConvergence("after the " + race + " drill");
      }
    }
  }

  /** Ends most runs with one of the drills that apply to the cluster. */
  private void runDrill(RandomChoices random) {
    int members = cluster.machines().size();
    if (brokers != null && members > 1 && random.percent(20)) {
      prepareDrill("broker");
      disturbBrokers(random);
    } else if (random.percent(cluster.witness() != null && members == 2 ? 25 : 4)) {
      prepareDrill("restore");
      new BackupRestoreDrill(cluster, operator, safety, commits, random, this::awaitConvergence)
          .run();
    } else if (members >= 3 && StorageFencingDrill.appliesTo(options) && random.percent(50)) {
      prepareDrill("storage fencing");
      new StorageFencingDrill(cluster, operator, random).run();
      intervene();
      awaitConvergence("after the storage fencing drill");
    } else if (members >= 3 && RemedyDrill.appliesTo(options) && random.percent(60)) {
      prepareDrill("remedy");
      remedies.run();
      intervene();
      awaitConvergence("after the remedy drill");
    } else if (members > 1 && random.percent(30)) {
      prepareDrill("degraded");
      new DegradedDrill(cluster, operator, randomFaults, random).run();
    } else if (members >= 3 && FailingResourceDrill.appliesTo(options)) {
      prepareDrill("failing resource");
      new FailingResourceDrill(cluster, operator, truth, random)
          .run(() -> awaitConvergence("during the failing resource drill"));
      awaitConvergence("after the failing resource drill");
    } else if (TwoNodePartitionDrill.appliesTo(cluster, options)) {
      prepareDrill("two-node partition");
      new TwoNodePartitionDrill(cluster).run();
    }
  }

  private void prepareDrill(String name) {
    cluster.pass(PENDING_REPAIRS_MS);
    cluster.simulatedPolicies().recover();
    operator.cleanUp(/* failuresOnly= */ true);
    cluster.pass(5_000);
    awaitConvergence("before the " + name + " drill");
    randomFaults.record(name + " drill");
  }

  /** Checks that neither the broker's clock nor the copy of a member affects a healthy cluster. */
  private void disturbBrokers(RandomChoices random) {
    boolean stepsClock = random.percent(70);
    if (stepsClock) {
      brokers.stepClock(random);
    } else {
      random.pick(cluster.all()).bootCopy();
    }
    DisruptionChecker.run(
        cluster,
        stepsClock ? "a step of the broker's clock" : "a second host with a member's identity",
        () -> cluster.pass(90_000));
  }

  /**
   * Schedules either membership changes or disk losses. Membership changes are skipped if
   * no-quorum-policy is {@code ignore}, with which the leader may reject new members.
   */
  private void changeMembers(RandomChoices random, long withinMs) {
    if (!options.ignoresQuorum() && random.percent(options.has(RunOption.TWO_NODE) ? 55 : 35)) {
      membership.plan(random.between(1, 4), withinMs, randomFaults);
    } else {
      diskLosses.plan(withinMs);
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
    return "options: %s; faults: %s; ".formatted(options, String.join(", ", randomFaults.history()))
        + String.format(
            Locale.ROOT,
            "%d leaders, %d operations, %d fencings, %d changes acknowledged, %d membership changes,"
                + " %d decisions and %d injected decision failures, %d steps, %d s",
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
