package io.rulemaker.harness;

import io.rulemaker.cib.CibException;
import io.rulemaker.cli.console.Console;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.harness.bench.ExecutorBench;
import io.rulemaker.harness.differential.DifferentialRun;
import io.rulemaker.harness.fuzz.FuzzRun;
import io.rulemaker.harness.sim.ClusterShape;
import io.rulemaker.harness.sim.DisturbanceRun;
import io.rulemaker.harness.sim.InputFuzzer;
import io.rulemaker.harness.sim.InterleavingExplorer;
import io.rulemaker.harness.sim.InterleavingExplorer.ExplorationCase;
import io.rulemaker.harness.sim.LivenessRun;
import io.rulemaker.harness.sim.PlanRun;
import io.rulemaker.harness.sim.SimulationRun;
import io.rulemaker.harness.sim.SimulationVerdict;
import io.rulemaker.harness.sim.SoakRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** Tests the scheduler and whole clusters with seeded random input. */
@Command(
    name = "try",
    scope = ScopeType.INHERIT,
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    subcommands = TryMutantsCommand.class,
    description = "Run randomized scheduler and cluster tests (for developers).")
final class TryCommand extends HarnessCommand {

  private static final long NOW = 1_700_000_000L;
  private static final long IDLE_PERIOD_MS = 10_000;

  TryCommand(Console console) {
    super(console);
  }

  @Command(
      name = "peer",
      description = {
        "Compare decisions on random clusters with those of crm_simulate, and across input"
            + " paths. For each new difference, saves a minimal cluster that reproduces it."
      },
      exitCodeList = {
        "0:the decisions match, apart from known differences",
        "1:a new difference was found",
        "65:an input file is not a CIB",
        "74:a file cannot be written",
        "105:crm_simulate is not installed"
      })
  int peer(
      @Mixin RangeChecks checks,
      @Option(
              names = "--first",
              defaultValue = "1",
              description =
                  "First of the consecutive random seeds to test (default: ${DEFAULT-VALUE}).")
          long first,
      @Option(
              names = "--count",
              defaultValue = "100",
              description =
                  "Number of seeds to test, one cluster each (default: ${DEFAULT-VALUE}).")
          long count,
      @Option(
              names = "--out",
              required = true,
              description = "Directory in which to save the clusters whose decisions differ.")
          Path directory,
      @Option(
              names = "--no-minimize",
              description =
                  "Report differences without reducing each cluster to a minimal example.")
          boolean noMinimize,
      @Option(
              names = "--changed",
              paramLabel = "NUMBER",
              description =
                  "Generate this many random variants of each FILE, and compare those instead.")
          Integer mutations,
      @Parameters(
              arity = "0..*",
              paramLabel = "FILE",
              description = "CIB files to use as input instead of randomly generated CIBs.")
          List<Path> files)
      throws CommandFailure, CibException, IOException {
    checks.onlyIf(files != null, "with FILE", "--changed");
    checks.onlyIf(files == null, "without FILE", "--first", "--count");
    checks.atLeast(1, "--count", "--changed");
    if (!DifferentialRun.isPeerInstalled()) {
      throw new CommandFailure(
          ExitCodes.NO_SUCH_THING,
          "crm_simulate is not installed: install the package pacemaker-cli-utils");
    }
    DifferentialRun run = new DifferentialRun(directory, this::print, !noMinimize, NOW);
    DifferentialRun.Result result =
        files == null
            ? run.run(first, first + count)
            : mutations == null ? run.run(files) : run.runMutated(files, mutations);
    print(
        "%s clusters scheduled by both, %s identical, %s rejected by crm_simulate, "
                .formatted(result.decided(), result.equal(), result.rejected())
            + "known differences %s, unexplained %s, dependent on the input path %s"
                .formatted(result.known(), result.unexplained(), result.pathDependent()));
    return exitCode(result.unexplained() == 0 && result.pathDependent() == 0);
  }

  @Command(
      name = "damage",
      description =
          "Fuzz the scheduler with corrupted CIBs. Each CIB must either be rejected with"
              + " a one-line error or produce a decision.",
      exitCodeList = {
        "0:every input was rejected or scheduled in time",
        "1:an input caused a crash or took too long",
        "65:an input file is not a CIB",
        "74:a file cannot be written"
      })
  int damage(
      @Mixin RangeChecks checks,
      @Option(
              names = "--first",
              defaultValue = "1",
              description =
                  "First of the consecutive random seeds to test (default: ${DEFAULT-VALUE}).")
          long first,
      @Option(
              names = "--count",
              defaultValue = "1000",
              description =
                  "Number of seeds to test, one cluster each (default: ${DEFAULT-VALUE}).")
          long count,
      @Option(
              names = "--out",
              required = true,
              description = "Directory in which to save inputs that cause a crash.")
          Path directory,
      @Parameters(
              arity = "0..*",
              paramLabel = "FILE",
              description = "CIB files to corrupt, in addition to randomly generated CIBs.")
          List<Path> files)
      throws CommandFailure, CibException, IOException {
    checks.atLeast(1, "--count");
    FuzzRun run = new FuzzRun(directory, this::print, files == null ? List.of() : files);
    FuzzRun.Result result = run.run(first, first + count);
    console.line(
        "%s scheduled, %s rejected, %s crashed, %s too slow; slowest %s ms"
            .formatted(
                result.decided(),
                result.rejected(),
                result.crashed(),
                result.tooSlow(),
                result.slowestMs()));
    return exitCode(result.crashed() + result.tooSlow() == 0);
  }

  @Command(
      name = "faults",
      description = {
        "Simulate whole clusters under random faults. Networks, disks and clocks are"
            + " virtual, and invariants are checked at every step. The same seed reproduces"
            + " the same run."
      },
      exitCodeList = {
        "0:all seeds passed",
        "1:an invariant was violated, or a cluster did not converge"
      })
  int faults(
      @Mixin RangeChecks checks,
      @Mixin Seeds seeds,
      @Option(
              names = "--witness",
              description = "Simulate only clusters with two members and a witness.")
          boolean witness,
      @Option(names = "--executors", description = "Simulate only clusters with executors.")
          boolean executors,
      @Option(names = "--watchdogs", description = "Simulate only clusters with watchdog fencing.")
          boolean watchdogs,
      @Option(
              names = "--no-power-queries",
              description = "Simulate only fence devices that are not asked about silent nodes.")
          boolean noPowerQueries,
      @Option(
              names = "--bus",
              paramLabel = "BUS",
              description = "Simulate only clusters on this bus: jgroups or kafka (default: both).")
          ClusterShape.Bus bus,
      @Option(
              names = "--fence-speed",
              paramLabel = "SPEED",
              description =
                  "Simulate only fence devices of this speed: fast or slow (default: both).")
          ClusterShape.FenceSpeed fenceSpeed,
      @Option(
              names = "--liveness",
              description =
                  "Keep a quorum of members healthy, inject permanent faults into the others, and"
                      + " check that the resources recover within a time limit.")
          boolean liveness,
      @Option(
              names = "--disturbances",
              description =
                  "Inject only disturbances that loss-detection must tolerate, and check that"
                      + " nothing is stopped, moved, fenced or reset.")
          boolean disturbances,
      @Option(
              names = "--plans",
              description =
                  "Overlap slow operations with changes, crashes and elections, and check the agents' calls"
                      + " against the constraints and a dry run.")
          boolean plans)
      throws CommandFailure {
    checks.atLeast(1, "--count");
    if (liveness && witness) {
      throw new CommandFailure(
          ExitCodes.USAGE,
          "--witness cannot be combined with --liveness, which includes clusters with a witness.");
    }
    if (Stream.of(liveness, disturbances, plans).filter(Boolean::booleanValue).count() > 1) {
      throw new CommandFailure(
          ExitCodes.USAGE, "Specify only one of --liveness, --disturbances and --plans.");
    }
    if (plans && (witness || executors || bus != null || fenceSpeed != null)) {
      throw new CommandFailure(
          ExitCodes.USAGE,
          "--plans generates its own clusters; omit --witness, --executors, --bus and --fence-speed.");
    }
    if (plans) {
      return simulate(seeds, PlanRun::run);
    }
    ClusterShape shape =
        new ClusterShape(witness, executors, bus, fenceSpeed, watchdogs, !noPowerQueries);
    if (disturbances) {
      return simulate(seeds, (seed, trace) -> DisturbanceRun.run(seed, shape, trace));
    }
    if (liveness) {
      return simulate(seeds, (seed, trace) -> LivenessRun.run(seed, shape, trace));
    }
    return simulate(seeds, (seed, trace) -> SimulationRun.run(seed, shape, trace));
  }

  @Command(
      name = "inputs",
      description = {
        "Fuzz simulated clusters with malformed commands, messages, configurations, attributes"
            + " and agent results. No input may crash a service, stall the cluster or cause split"
            + " brain."
      },
      exitCodeList = {"0:all seeds passed", "1:a service failed, or a cluster did not converge"})
  int inputs(
      @Mixin RangeChecks checks,
      @Mixin Seeds seeds,
      @Option(
              names = "--length",
              defaultValue = "200",
              description = "Number of fuzzed inputs to send to each cluster (default: 200).")
          int length) {
    checks.atLeast(1, "--count", "--length");
    return simulate(seeds, (seed, trace) -> InputFuzzer.run(seed, length, trace));
  }

  @Command(
      name = "orders",
      description = {
        "Explore message orderings in clusters of two and three members. Injects one power"
            + " failure, partition or restart, then tries every way of delaying up to --late"
            + " messages. Checks the same invariants as 'try faults'."
      },
      exitCodeList = {
        "0:all orderings passed",
        "1:an invariant was violated, or a cluster did not converge"
      })
  int orders(
      @Mixin RangeChecks checks,
      @Option(
              names = "--members",
              split = ",",
              defaultValue = "2,3",
              description = "Numbers of members to test, comma-separated (default: 2,3).")
          List<Integer> sizes,
      @Option(
              names = "--late",
              defaultValue = "1",
              description = "Maximum number of delayed messages in each run (default: 1).")
          int late) {
    checks.atLeast(0, "--late");
    long failed = 0;
    for (int size : sizes) {
      for (ExplorationCase explorationCase : ExplorationCase.of(size)) {
        long beginNs = System.nanoTime();
        InterleavingExplorer.Result result =
            InterleavingExplorer.run(explorationCase, late, console::line);
        failed += result.failed();
        print(
            String.format(
                Locale.ROOT,
                "%s: %d orderings, %d distinct, %d failed, %.1f s",
                explorationCase,
                result.orderings(),
                result.distinct(),
                result.failed(),
                (System.nanoTime() - beginNs) / 1e9));
      }
    }
    return exitCode(failed == 0);
  }

  @Command(
      name = "soak",
      description =
          "Simulate one cluster for a long time, with recurring faults and configuration changes."
              + " Checks that the heap, the CIB and the disk usage of a member that is never"
              + " restarted level off.",
      exitCodeList = {
        "0:the usage levels off",
        "1:the usage keeps growing, an invariant was violated, or the cluster did not converge",
        "64:invalid option or argument"
      })
  int soak(
      @Mixin RangeChecks checks,
      @Option(
              names = "--days",
              defaultValue = "365",
              description = "Simulated duration. Its first third is the warm-up (default: 365).")
          int days,
      @Option(names = "--kafka", description = "Simulate a Kafka bus instead of JGroups.")
          boolean kafka,
      @Option(
              names = "--stable-leader",
              description = "Keep the measured member the leader for the whole duration.")
          boolean stableLeader,
      @Option(names = "--seed", defaultValue = "1", description = "Random seed (default: 1).")
          long seed,
      @Option(names = "--trace", description = "Print every event.") boolean trace) {
    checks.atLeast(1, "--days");
    SoakRun.Options options = new SoakRun.Options(seed, days, kafka, stableLeader);
    SoakRun run = new SoakRun(options, trace ? console::line : null);
    SimulationVerdict verdict = run.run();
    run.usage().print(this::print);
    print(verdict.line());
    return exitCode(verdict.clean());
  }

  /** The options of the commands that simulate a range of seeds. */
  static final class Seeds {
    @Option(
        names = "--seed",
        paramLabel = "<seed>",
        defaultValue = "1",
        description = "First of the consecutive random seeds to test (default: ${DEFAULT-VALUE}).")
    long first;

    @Option(
        names = "--count",
        defaultValue = "1",
        description = "Number of seeds to test, one cluster each (default: ${DEFAULT-VALUE}).")
    long count;

    @Option(names = "--trace", description = "Print every event of each simulation run.")
    boolean trace;

    @Option(names = "--all", description = "Also print a line for each seed that passes.")
    boolean all;
  }

  /**
   * Runs a simulation for each seed. The simulation receives the seed and a trace consumer, which
   * is null if tracing is disabled.
   */
  private int simulate(
      Seeds seeds, BiFunction<Long, Consumer<String>, SimulationVerdict> simulation) {
    AtomicLong failed = new AtomicLong();
    AtomicLong next = new AtomicLong(seeds.first);
    Map<String, Integer> refusals = new TreeMap<>();
    LongStream runs = LongStream.range(0, seeds.count);
    // The seeds begin in ascending order, however the stream divides its work.
    (seeds.trace ? runs : runs.parallel())
        .mapToObj(
            run -> simulation.apply(next.getAndIncrement(), seeds.trace ? console::line : null))
        .forEach(
            verdict -> {
              synchronized (refusals) {
                report(verdict, seeds);
                verdict
                    .refusals()
                    .forEach((cause, count) -> refusals.merge(cause, count, Integer::sum));
                failed.addAndGet(verdict.clean() ? 0 : 1);
              }
            });
    if (!seeds.trace) {
      refusals.forEach((cause, count) -> print(count + " refused: " + cause));
      print(seeds.count + " seeds, " + failed + " failed");
    }
    return exitCode(failed.get() == 0);
  }

  private void report(SimulationVerdict verdict, Seeds seeds) {
    if (seeds.trace && verdict.defect() != null) {
      verdict.defect().printStackTrace(console.out());
    }
    if (seeds.trace || seeds.all || seeds.count == 1 || !verdict.clean()) {
      print(verdict.line());
    }
  }

  @Command(
      name = "executors",
      description = {
        "Benchmark one leader with many non-voting executors. Runs in real time, makes"
            + " many executors fail at once, and reports timings, CPU and memory usage."
      },
      exitCodeList = {
        "0:all phases completed",
        "1:a phase timed out",
        "64:invalid option or argument",
        "69:the broker cannot be started"
      })
  int executors(
      @Mixin RangeChecks checks,
      @Option(
              names = "--count",
              defaultValue = "300",
              description = "Number of executors (default: 300).")
          int count,
      @Option(
              names = "--lost",
              defaultValue = "100",
              description = "Number of executors that fail at once (default: 100).")
          int lost,
      @Option(
              names = "--places",
              defaultValue = "3",
              description = {
                "Number of executors on which each resource is allowed to run and is probed; 0"
                    + " means all executors (default: 3)."
              })
          int places,
      @Option(
              names = "--limit",
              defaultValue = "180",
              paramLabel = "SECONDS",
              description = "Timeout for each phase, in seconds (default: 180).")
          int limitSeconds,
      @Option(
              names = "--loss-detection",
              defaultValue = "7",
              paramLabel = "SECONDS",
              description = "Loss detection time with --kafka, in seconds (default: 7).")
          int lossDetectionSeconds,
      @Option(
              names = "--kafka",
              description =
                  "Connect all nodes through a real Kafka broker. The executors run in two"
                      + " additional processes; the failure is injected by killing one of these"
                      + " processes.")
          boolean kafka)
      throws InterruptedException, CommandFailure {
    checks.atLeast(2, "--count");
    checks.between(1, count - 1L, "--lost");
    checks.between(0, count, "--places");
    checks.atLeast(1, "--limit");
    checks.between(1, 600, "--loss-detection");
    ExecutorBench.Size size = new ExecutorBench.Size(count, lost, places);
    ExecutorBench bench =
        new ExecutorBench(size, limitSeconds * 1000L, IDLE_PERIOD_MS, this::print);
    try {
      return exitCode(
          kafka
              ? bench.runOnBroker(brokerClassPath(), lossDetectionSeconds * 1000)
              : bench.runInProcess());
    } catch (IOException | LinkException e) {
      throw new CommandFailure(ExitCodes.UNAVAILABLE, e.getMessage(), e);
    }
  }
}
