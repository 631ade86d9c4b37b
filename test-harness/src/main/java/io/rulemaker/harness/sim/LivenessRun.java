package io.rulemaker.harness.sim;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.harness.generate.SmallClusters;
import io.rulemaker.harness.sim.HostFault.Kind;
import io.rulemaker.membership.Command;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.simulator.CibQueries;
import io.rulemaker.simulator.FenceLatency;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.transport.kafka.KafkaSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks that a healthy quorum, the <i>core</i>, provides service without operator intervention
 * while all other members have permanent faults. A run is fully determined by its seed.
 *
 * <p>In a <i>stability</i> run the core is healthy from the start, so no core member may be fenced
 * or stop a resource. In a <i>recovery</i> run all members suffer faults first, and only the core
 * members are repaired. In some runs, disk writes on the core members take about as long as the
 * loss detection time; the core must still provide service, but its members may be disrupted. The
 * safety checkers are always active.
 */
public final class LivenessRun {

  private enum Fencing {
    DEVICE,
    WATCHDOG,
    DISABLED
  }

  /** A resource on which nothing depends. Its restart outlasts the run. */
  private static final String SLOW = "slow";

  /** The faults that leave a leader with a quorum, but unable to commit. */
  private static final List<Kind> STALLING = List.of(Kind.FAILING_DISK, Kind.BROKEN_PATH);

  private static final long RETRY_MS = 5_000;
  private static final long PEER_WAIT_MS = 95_000;

  /** Nearly half of the runs have a device, so a quarter of all runs has a slow one. */
  private static final int SLOW_DEVICE_PERCENT = 55;

  private final long seed;

  /** The choices that only runs with a slow device make. They do not affect the other runs. */
  private final RandomChoices slowFencing;

  private final FenceLatency fenceLatency;
  private final RandomChoices random;
  private final Fencing fencing;
  private final boolean recovery;
  private final LossDetection timeout;
  private final Element cib;
  private final VirtualCluster cluster;
  private final List<String> resources;
  private final List<SimulatedMachine> core = new ArrayList<>();
  private final List<SimulatedMachine> faulty = new ArrayList<>();
  private final List<String> history = new ArrayList<>();

  private LivenessRun(long seed, ClusterShape shape, Consumer<String> trace) {
    this.seed = seed;
    this.random = new RandomChoices(seed);
    int size = random.pick(List.of(2, 2, 3, 3, 3, 4, 5, 5, 5));
    List<String> nodes = IntStream.rangeClosed(1, size).mapToObj(i -> "n" + i).toList();
    this.fencing =
        random.percent(10)
            ? Fencing.DISABLED
            : (random.percent(50) && !shape.watchdogs()) || shape.executors()
                ? Fencing.DEVICE
                : Fencing.WATCHDOG;
    // Skip recovery runs with two members: the survivor may have missed configuration changes.
    this.recovery = size > 2 && random.percent(40);
    this.timeout = RandomSettings.initialTimeout(random);
    this.cib = configuration(nodes);
    this.resources = CibQueries.services(cib);
    shape.drawPowerQueries(seed, cib);
    addSlowResource();
    // As 'cluster setup' does. With wait_for_all, a survivor that is reset would wait for its peer.
    QuorumCounter.Settings votes =
        new QuorumCounter.Settings(Set.copyOf(nodes), size == 2, false, false, null);
    this.cluster =
        new VirtualCluster(
            votes, PolicySet.builtIn(), cib, SimulationRun.START_MS, random.split(), trace);
    this.slowFencing = new RandomChoices(~seed).split();
    this.fenceLatency =
        fencing == Fencing.DEVICE
            ? SlowFencing.draw(shape, SLOW_DEVICE_PERCENT, slowFencing)
            : FenceLatency.NONE;
    SlowFencing.install(cluster, fenceLatency);
    if (shape.usesKafka(random)) {
      cluster.network().useBrokers();
    }
    if (seed % 2 == 0 && timeout.ms() >= KafkaSettings.MIN_LOSS_DETECTION_MS) {
      ProductionDetectors.install(cluster, new RandomChoices(~seed));
    }
    core.addAll(cluster.machines());
    while (core.size() > (size == 2 ? 1 : size / 2 + 1)) {
      faulty.add(core.remove(random.between(0, core.size() - 1)));
    }
    if (shape.executors()) {
      addExecutors();
    }
  }

  /** Adds executors, which outlast any acceptable outage. The first is healthy, like the core. */
  private void addExecutors() {
    List<String> names =
        IntStream.rangeClosed(1, random.between(1, 3)).mapToObj(i -> "x" + i).toList();
    cluster.addExecutors(names, maxOutageMs(), random.split());
    for (SimulatedMachine executor : cluster.executors()) {
      (executor.name().equals("x1") || random.percent(50) ? core : faulty).add(executor);
    }
  }

  /**
   * Generates a CIB whose resources are sticky and independent, so that a resource stops only if
   * its own host fails.
   */
  private Element configuration(List<String> nodes) {
    Element cib = SmallClusters.independent(seed, nodes, fencing != Fencing.DISABLED);
    if (fencing == Fencing.WATCHDOG) {
      SmallClusters.set(cib, "stonith-watchdog-timeout", "-1");
      SmallClusters.removeFenceDevice(cib);
    }
    if (nodes.size() == 2 && (fencing == Fencing.WATCHDOG || random.percent(50))) {
      SmallClusters.set(cib, "witness", "w");
    }
    if (!timeout.equals(LossDetection.DEFAULT)) {
      SmallClusters.set(cib, LossDetection.PROPERTY, timeout.toString());
    }
    return cib;
  }

  /** Runs the simulation for one seed. {@code trace} receives each event; null disables tracing. */
  public static SimulationVerdict run(long seed, Consumer<String> trace) {
    return run(seed, ClusterShape.ANY, trace);
  }

  /** Like {@link #run(long, Consumer)}, but with the executors and the bus of the given shape. */
  public static SimulationVerdict run(long seed, ClusterShape shape, Consumer<String> trace) {
    LivenessRun run = new LivenessRun(seed, shape, trace);
    return SimulationVerdict.of(
        seed, "faults --liveness" + shape.options(), run.cluster, run::simulate, run::summary);
  }

  private void simulate() {
    SafetyChecker.watch(cluster);
    RepeatedFencingChecker.watch(cluster);
    cluster.all().forEach(cluster::boot);
    SimulatedOperator operator = new SimulatedOperator(cluster, random);
    ConvergenceChecker.await(cluster, operator, "at the start", () -> {});
    new BrokerOutages(cluster, random)
        .runOnHealthyCluster(
            cib,
            restart ->
                ConvergenceChecker.await(cluster, operator, "after a broker outage", restart));
    cluster.pass(5 * timeout.ms()); // Let the members arm watchdogs and register with the witness.
    if (recovery) {
      injectTransientFaults();
    }
    if (random.percent(50)) {
      restartSlowResource();
    }
    boolean slowCore = !recovery && random.percent(25);
    if (slowCore) {
      long writeMs = timeout.ms() * random.between(50, 150) / 100;
      core.forEach(machine -> machine.disk().setExtraLatency(writeMs));
      history.add("core writes take " + writeMs + " ms");
    }
    LivenessChecker liveness = new LivenessChecker(cluster, core, resources, maxOutageMs());
    cluster.watch(liveness);
    if (!recovery && !slowCore) {
      liveness.forbidDisruption();
    }
    int withinMs = 20 * (int) timeout.ms();
    boolean stalled = false;
    for (SimulatedMachine machine : faulty) {
      if (fenceLatency.isSlow() && slowFencing.percent(50)) {
        history.add(machine.name() + " crashes and boots");
        cluster.time().after(slowFencing.between(0, withinMs), () -> cluster.crash(machine));
        continue;
      }
      List<Kind> kinds = pickFaults(machine, permanentFaults(slowCore));
      stalled |= kinds.equals(STALLING);
      for (Kind kind : kinds) {
        history.add(machine.name() + " " + kind);
        Runnable inject =
            () -> liveness.recordInjectedFault(HostFault.inject(kind, machine, random));
        cluster.time().after(random.between(0, withinMs), inject);
      }
    }
    liveness.observe(withinMs + maxOutageMs() + maxOutageMs() / 2);
    if (stalled) {
      requireCommit(operator, liveness);
    }
  }

  /** A failover needs no commit, so only a configuration change shows a stalled leader. */
  private void requireCommit(SimulatedOperator operator, LivenessChecker liveness) {
    Deadline deadline = new Deadline(cluster, maxOutageMs());
    while (operator.acknowledged().isEmpty()) {
      if (deadline.hasPassed()) {
        throw new InvariantViolation("no change was committed although a quorum is healthy");
      }
      operator.submitMarkerChange(() -> {});
      liveness.observe(RETRY_MS);
    }
  }

  /** Picks one fault or, for some leaders, those of {@link #STALLING}. */
  private List<Kind> pickFaults(SimulatedMachine machine, List<Kind> possible) {
    Kind kind = random.pick(possible);
    boolean leads = machine.serves() && machine.service().leads();
    return leads && possible.containsAll(STALLING) && random.percent(40) ? STALLING : List.of(kind);
  }

  private void addSlowResource() {
    cib.child("configuration")
        .child("resources")
        .add("primitive", SLOW)
        .set("class", "ocf")
        .set("provider", "sim")
        .set("type", "Dummy")
        .getOrCreateChild("operations")
        .add("op", "slow-start")
        .set("name", "start")
        .set("interval", "0")
        .set("timeout", "2h");
  }

  /** A recovery that waits for this unrelated start exceeds the acceptable outage. */
  private void restartSlowResource() {
    history.add("an unrelated start takes an hour");
    cluster.faultRates().extraMs =
        request -> request.resource().equals(SLOW) && request.is(Task.START) ? 3_600_000 : 0;
    for (String node : cluster.actualState().nodesOf(SLOW)) {
      if (core.get(0).serves()) {
        core.get(0)
            .service()
            .ask(new Command.SubmitEvent(new Event.FailureReported(SLOW, node)), reply -> {});
      }
    }
  }

  /** Injects faults into random members, and then repairs the faults of the core members. */
  private void injectTransientFaults() {
    int periodMs = random.between(10, 40) * (int) timeout.ms();
    List<HostFault> coreFaults = new ArrayList<>();
    for (int i = random.between(2, 8); i > 0; i--) {
      SimulatedMachine machine = random.pick(cluster.all());
      Kind kind = random.pick(List.of(Kind.values()));
      long forMs = random.skewedLow(200, periodMs);
      Runnable inject =
          () -> {
            HostFault fault = HostFault.inject(kind, machine, random);
            if (core.contains(machine)) {
              coreFaults.add(fault);
              cluster.time().after(forMs, fault::repair);
            }
          };
      cluster.time().after(random.between(0, periodMs), inject);
    }
    cluster.pass(periodMs);
    coreFaults.forEach(HostFault::repair);
    core.forEach(cluster::boot);
  }

  /**
   * Returns the fault kinds that may be permanent in this run. With two members, a network fault
   * leaves both quorate and neither clearly faulty, so it is included only if it also disconnects
   * the faulty member from a witness.
   */
  private List<Kind> permanentFaults(boolean slowCore) {
    boolean two = cluster.machines().size() == 2;
    Set<Kind> decidedByWitness =
        cluster.witness() == null ? Set.of() : Set.of(Kind.ISOLATED, Kind.FLAPPING_LINK);
    return Stream.of(Kind.values())
        .filter(kind -> !two || !kind.affectsNetwork() || decidedByWitness.contains(kind))
        // With slow disks, crash loops and network faults could interrupt every election.
        .filter(kind -> !slowCore || !(kind == Kind.CRASH_LOOP || kind.affectsNetwork()))
        .toList();
  }

  /**
   * Returns the longest acceptable outage, in ms. It is the sum of 60 s for rebooting, startup and
   * agents, 20 times the loss detection time for elections, and twice the watchdog fencing delay,
   * because a new leader restarts that delay. With {@code two_node}, it includes {@link
   * #peerWaitMs}.
   */
  private long maxOutageMs() {
    long deviceMs =
        cluster.machines().stream()
            .mapToLong(machine -> machine.watchdog().armedTimeoutMs())
            .max()
            .orElseThrow();
    long watchdogMs = cluster.hasWatchdogs() ? timeout.watchdogWaitMs(deviceMs, false) : 0;
    return 60_000 + 20 * timeout.ms() + 2 * watchdogMs + peerWaitMs();
  }

  /** Returns how long one of two members may wait for its peer's device before it fences, in ms. */
  private long peerWaitMs() {
    boolean waits =
        fencing == Fencing.DEVICE
            && cluster.machines().size() == 2
            && cluster.witness() == null
            && CibQueries.property(cib, "priority-fencing-delay") == null;
    return waits ? PEER_WAIT_MS : 0;
  }

  private String summary() {
    return "%s run, %d members%s%s, fencing %s, loss detection time %s, core %s, %s"
        .formatted(
            recovery ? "recovery" : "stability",
            cluster.machines().size(),
            cluster.witness() == null ? "" : " and a witness",
            cluster.network().usesBrokers() ? " on Kafka" : "",
            fenceLatency.isSlow() ? fencing + " with latency " + fenceLatency : fencing,
            timeout,
            core.stream().map(SimulatedMachine::name).toList(),
            String.join(", ", history));
  }
}
