package io.rulemaker.harness.sim;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.port.Message;
import io.rulemaker.harness.generate.SmallClusters;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Checks the promise of {@code loss-detection}: a disturbance of up to {@link
 * LossDetection#toleratedMs} stops, moves, fences and resets nothing. Some disturbances coincide
 * with an election, and some clusters have already lost a member. A run is fully determined by its
 * seed.
 */
public final class DisturbanceRun implements Watcher {
  private enum Kind {
    HOST_PAUSE,
    SERVICE_PAUSE,
    /** Only the member's thread stops, while the bus keeps responding. */
    THREAD_STALL,
    BLACKOUT,
    /** The hosts can send but not receive. */
    ONE_WAY_LOSS,
    SWITCH_FAILURE,
    WITNESS_OUTAGE,
    /** No message is lost, but all of them wait for new connections. */
    CONNECTION_RESET;

    boolean isPause() {
      return compareTo(THREAD_STALL) <= 0;
    }
  }

  private final RandomChoices random;
  private final LossDetection timeout;
  private final VirtualCluster cluster;
  private final List<String> history = new ArrayList<>();
  private boolean hasElected;

  private DisturbanceRun(long seed, ClusterShape shape, Consumer<String> trace) {
    this.random = new RandomChoices(seed);
    int size = shape.witness() ? 2 : random.pick(List.of(1, 2, 2, 2, 3, 3, 3, 3, 4, 5));
    List<String> nodes = IntStream.rangeClosed(1, size).mapToObj(i -> "n" + i).toList();
    boolean kafka = shape.usesKafka(random);
    boolean executors = shape.executors() || random.percent(25);
    boolean witness = shape.witness() || (size == 2 && random.percent(70));
    boolean fencing = random.percent(85);
    boolean watchdogs =
        fencing && !executors && (size > 2 || witness) && (random.percent(60) || shape.watchdogs());
    this.timeout =
        random.percent(50)
            ? LossDetection.DEFAULT
            : new LossDetection(
                random.pick(List.of(kafka ? 1_000 : 300, 1_000, 2_500, 3_000, 20_000)));

    Element cib = SmallClusters.independent(seed, nodes, fencing);
    SmallClusters.set(cib, LossDetection.PROPERTY, timeout.toString());
    shape.drawPowerQueries(seed, cib);
    if (watchdogs) {
      SmallClusters.set(cib, "stonith-watchdog-timeout", "-1");
      SmallClusters.removeFenceDevice(cib);
    }
    if (witness) {
      SmallClusters.set(cib, "witness", "w");
    }
    QuorumCounter.Settings votes =
        new QuorumCounter.Settings(Set.copyOf(nodes), size == 2, size == 2, false, null);
    this.cluster =
        new VirtualCluster(
            votes, PolicySet.builtIn(), cib, SimulationRun.START_MS, random.split(), trace);
    if (kafka) {
      cluster.network().useBrokers();
    }
    if (seed % 2 == 0) {
      ProductionDetectors.install(cluster, new RandomChoices(~seed));
    }
    if (executors) {
      cluster.addExecutors(List.of("x1", "x2"), random.between(1_000, 60_000), random.split());
    }
  }

  /** Runs the simulation for one seed. {@code trace} receives each event; null disables tracing. */
  public static SimulationVerdict run(long seed, ClusterShape shape, Consumer<String> trace) {
    DisturbanceRun run = new DisturbanceRun(seed, shape, trace);
    return SimulationVerdict.of(
        seed, "faults --disturbances" + shape.options(), run.cluster, run::simulate, run::summary);
  }

  private void simulate() {
    SafetyChecker.watch(cluster);
    cluster.all().forEach(cluster::boot);
    SimulatedOperator operator = new SimulatedOperator(cluster, random);
    ConvergenceChecker.await(cluster, operator, "at the start", () -> {});
    cluster.pass(5 * timeout.ms()); // Let the members arm watchdogs and register with the witness.
    boolean degraded = cluster.machines().size() > 1 && random.percent(25);
    if (degraded) {
      SimulatedMachine lost = random.pick(cluster.machines());
      history.add(lost.name() + " is lost");
      lost.setBroken(true);
      cluster.pass(60_000 + 5 * timeout.ms());
    }
    cluster.watch(this);
    DisruptionChecker.run(
        cluster, "a brief disturbance", () -> disturbRepeatedly(operator, degraded));
  }

  private void disturbRepeatedly(SimulatedOperator operator, boolean degraded) {
    for (int left = random.between(2, 6); left > 0; left--) {
      boolean elects = random.percent(20);
      disturb(elects);
      // Disturbances without time to recover between them would be one long disturbance.
      cluster.pass(
          (elects ? 4 * timeout.ms() : 0) + timeout.leaseMs() + random.between(1_000, 5_000));
    }
    cluster.pass(30_000 + 3 * timeout.ms());
    if (!degraded) {
      ConvergenceChecker.await(cluster, operator, "after the disturbances", () -> {});
    }
  }

  /** A leader keeps its term through a disturbance, until the run makes it hand over. */
  @Override
  public void sent(SimulatedService service, Message message) {
    if (message instanceof MemberMessage.Resign resignation && !hasElected) {
      throw new InvariantViolation(service.node() + " resigned (" + resignation.reason() + ")");
    }
  }

  /** Runs one disturbance, just before or during which the leader may hand over. */
  private void disturb(boolean elects) {
    Kind kind = random.pick(List.of(Kind.values()));
    List<SimulatedMachine> up = cluster.all().stream().filter(SimulatedMachine::serves).toList();
    SimulatedMachine first = random.pick(up);
    List<SimulatedMachine> hosts =
        up.stream()
            .filter(host -> host == first || kind == Kind.SWITCH_FAILURE || random.percent(15))
            .toList();
    long longestMs = longestMs(kind, hosts);
    long forMs = random.percent(60) ? longestMs : random.between(1, (int) longestMs);
    String what =
        "%s of %s for %d ms%s"
            .formatted(
                kind,
                hosts.stream().map(SimulatedMachine::name).toList(),
                forMs,
                elects ? " during an election" : "");
    history.add(what);
    if (elects) {
      hasElected = true;
      up.forEach(host -> host.service().take(new MemberInput.DeciderUnavailable("simulated")));
      cluster.pass(random.skewedLow(0, 100));
    }
    cluster.trace().log("network", () -> "disturbance: " + what);
    hosts.forEach(host -> set(kind, host, true));
    cluster.pass(forMs);
    hosts.forEach(host -> set(kind, host, false));
  }

  /** Returns the longest tolerated duration, in ms. A pause must not outlast a watchdog. */
  private long longestMs(Kind kind, List<SimulatedMachine> hosts) {
    if (kind == Kind.CONNECTION_RESET) {
      return 5;
    }
    long longestMs = timeout.toleratedMs();
    if (cluster.hasWatchdogs() && kind.isPause()) {
      for (SimulatedMachine host : hosts) {
        // The host's clock may run 0.5% fast, and the last feed was up to one interval ago.
        long countdownMs = host.watchdog().armedTimeoutMs() * 995 / 1_000;
        longestMs = Math.min(longestMs, countdownMs - LossDetection.WATCHDOG_FEED_INTERVAL_MS - 10);
      }
    }
    return longestMs;
  }

  private void set(Kind kind, SimulatedMachine host, boolean disturbed) {
    switch (kind) {
      case HOST_PAUSE, SERVICE_PAUSE -> host.freeze(disturbed, kind == Kind.HOST_PAUSE);
      case THREAD_STALL -> host.service().stall(disturbed);
      case BLACKOUT, SWITCH_FAILURE, CONNECTION_RESET -> {
        if (disturbed) {
          cluster.network().isolate(host.name());
        } else {
          cluster.network().reconnect(host.name());
        }
        cutWitness(host, disturbed);
      }
      case ONE_WAY_LOSS -> {
        for (SimulatedMachine other : cluster.all()) {
          if (other != host && disturbed) {
            cluster.network().cut(other.name(), host.name());
          } else if (other != host) {
            cluster.network().heal(other.name(), host.name());
          }
        }
      }
      case WITNESS_OUTAGE -> cluster.machines().forEach(member -> cutWitness(member, disturbed));
    }
  }

  private void cutWitness(SimulatedMachine member, boolean cut) {
    if (cluster.witness() != null && cut) {
      cluster.witness().cut(member.name(), /* receives= */ false, /* answers= */ false);
    } else if (cluster.witness() != null) {
      cluster.witness().heal(member.name());
    }
  }

  private String summary() {
    return "%d members%s%s, %d executors, %s, loss detection time %s: %s"
        .formatted(
            cluster.machines().size(),
            cluster.witness() == null ? "" : " and a witness",
            cluster.network().usesBrokers() ? " on Kafka" : "",
            cluster.executors().size(),
            cluster.hasWatchdogs() ? "watchdogs" : cluster.fences() ? "fencing" : "no fencing",
            timeout,
            String.join(", ", history));
  }
}
