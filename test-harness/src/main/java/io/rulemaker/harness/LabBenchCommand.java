package io.rulemaker.harness;

import io.rulemaker.cli.console.Console;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.cluster.ClusterStack;
import io.rulemaker.harness.lab.cluster.CommandsBenchmark;
import io.rulemaker.harness.lab.cluster.CpuLoadTestRun;
import io.rulemaker.harness.lab.cluster.Evidence;
import io.rulemaker.harness.lab.cluster.PacemakerStack;
import io.rulemaker.harness.lab.cluster.RulemakerStack;
import io.rulemaker.harness.lab.cluster.SafetyFault;
import io.rulemaker.harness.lab.cluster.SafetyTestRun;
import io.rulemaker.harness.lab.cluster.WebCluster;
import io.rulemaker.scheduler.config.LossDetection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Benchmarks a cluster in a dedicated lab. */
@Command(
    name = "bench",
    mixinStandardHelpOptions = true,
    description = {
      "Benchmark a real cluster in a dedicated lab. The cluster serves a web page at"
          + " a virtual IP address, using the real IPaddr2 and apache agents.",
      "To measure failover times, use 'lab compare'."
    },
    exitCodeList = {
      "0:no safety violation was found",
      "1:a safety violation, an unexpected failover or a timeout occurred",
      "64:invalid option or argument",
      "69:this machine cannot run a lab"
    })
final class LabBenchCommand extends TemporaryLabCommand {

  enum BenchmarkKind {
    LOAD,
    SAFETY,
    COMMANDS;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The cluster stack to benchmark. */
  enum Stack {
    RULEMAKER,
    RULEMAKER_KAFKA,
    RULEMAKER_WATCHDOG,
    RULEMAKER_WITNESS,
    PACEMAKER;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  @Parameters(
      arity = "1..*",
      paramLabel = "BENCHMARK",
      description = {
        "load: verify that saturating all CPUs causes no failover or fencing.",
        "safety: inject kills, freezes, partitions and power failures, and check invariants.",
        "For faults that target executors, the lab includes two executor hosts.",
        "commands: time the commands, API requests and low-level tools beside pcs and Pacemaker."
      })
  private List<BenchmarkKind> benchmarks;

  @Option(
      names = "--runs",
      defaultValue = "10",
      description = "Number of times to repeat each fault or call (default: 10).")
  private int runs;

  @Option(
      names = "--seconds",
      defaultValue = "120",
      description = "Duration of the load benchmark, in seconds (default: 120).")
  private int seconds;

  @Option(
      names = "--busy",
      paramLabel = "N",
      defaultValue = "8",
      description =
          "Number of busy processes per CPU on each host in the load benchmark (default: 8).")
  private int busy;

  @Option(
      names = "--stack",
      paramLabel = "STACK",
      defaultValue = "rulemaker",
      description = {
        "Cluster stack to benchmark: rulemaker (default), rulemaker-kafka (with a broker in the"
            + " lab), rulemaker-watchdog (no fence device), rulemaker-witness (two hosts and a"
            + " witness, no fence device), or pacemaker (the distribution's packages)."
      })
  private Stack stackName;

  @Option(
      names = "--loss-detection",
      paramLabel = "MS",
      description =
          "Set loss-detection, or Corosync's token timeout, in milliseconds (default: that of the"
              + " stack; the safety benchmark uses 1000 for Rulemaker, or 3000 with Kafka).")
  private Long lossDetectionMs;

  @Option(
      names = "--brokers",
      paramLabel = "N",
      defaultValue = "1",
      description = "Number of Kafka brokers for --stack rulemaker-kafka (default: 1).")
  private int brokers;

  @Option(
      names = {"--fault", "--disaster"},
      split = ",",
      paramLabel = "NAME",
      description =
          "In the safety benchmark, inject only these faults, such as kill-leader,partition"
              + " (default: all that the stack supports).")
  private List<SafetyFault> requestedFaults;

  @Option(
      names = "--seed",
      defaultValue = "0",
      description =
          "Seed for the random timing of faults (default: 0, which derives a seed from the clock).")
  private long seed;

  @Option(
      names = "--evidence",
      paramLabel = "DIR",
      description = {
        "Directory in which the safety benchmark saves the state of all hosts after a"
            + " failed check (default: ${DEFAULT-VALUE})."
      })
  private Path evidence = DEFAULT_EVIDENCE;

  @Option(
      names = "--resources",
      split = ",",
      paramLabel = "N",
      defaultValue = "10,100,1000",
      description =
          "Cluster sizes in the commands benchmark, as increasing multiples of 10 (default: ${DEFAULT-VALUE}).")
  private List<Integer> sizes;

  @Option(
      names = "--tasks",
      split = ",",
      paramLabel = "KIND",
      description = "In the commands benchmark, run only these: ${COMPLETION-CANDIDATES}.")
  private List<CommandsBenchmark.Section> sections = List.of();

  @Option(names = "--without-peer", description = "In the commands benchmark, omit Pacemaker.")
  private boolean withoutPeer;

  @Mixin private RangeChecks checks;

  LabBenchCommand(Console console) {
    super(console);
  }

  @Override
  int execute() throws CommandFailure {
    boolean safety = benchmarks.contains(BenchmarkKind.SAFETY);
    boolean load = benchmarks.contains(BenchmarkKind.LOAD);
    boolean tools = benchmarks.contains(BenchmarkKind.COMMANDS);
    checks.onlyIf(tools, "to the commands benchmark", "--resources", "--tasks", "--without-peer");
    if (!sizes.equals(
        sizes.stream()
            .filter(n -> n > 0 && n % CommandsBenchmark.UNIT == 0)
            .sorted()
            .distinct()
            .toList())) {
      throw new CommandFailure(
          ExitCodes.USAGE,
          "Invalid --resources " + sizes + ": expected increasing multiples of 10.");
    }
    checks.onlyIf(safety, "to the safety benchmark", "--fault", "--seed", "--evidence");
    checks.onlyIf(load, "to the load benchmark", "--seconds", "--busy");
    checks.onlyIf(safety || tools, "to the safety benchmark and the timings", "--runs");
    checks.onlyIf(stackName == Stack.RULEMAKER_KAFKA, "with --stack rulemaker-kafka", "--brokers");
    checks.atLeast(1, "--runs", "--seconds", "--busy", "--brokers");
    checks.between(LossDetection.MIN_MS, LossDetection.MAX_MS, "--loss-detection");
    checkEvidence(evidence);
    List<SafetyFault> faults = faults();
    checks.onlyIf(!tools, "to benchmarks other than commands", "--stack", "--loss-detection");
    requireLab((tools && !withoutPeer) || stackName == Stack.PACEMAKER);
    Random random = new Random(seed == 0 ? System.nanoTime() : seed);
    Lab.removeAbandoned();
    boolean passed = true;
    for (BenchmarkKind benchmark : benchmarks) {
      passed &= run(benchmark, faults, random);
    }
    return exitCode(passed);
  }

  /** Returns the faults to inject, and fails if the stack does not support a requested one. */
  private List<SafetyFault> faults() throws CommandFailure {
    ClusterStack stack = stack();
    if (requestedFaults == null) {
      return Stream.of(SafetyFault.values()).filter(fault -> fault.isSupportedBy(stack)).toList();
    }
    for (SafetyFault fault : requestedFaults) {
      if (!fault.isSupportedBy(stack)) {
        throw new CommandFailure(
            ExitCodes.USAGE,
            "Stack '%s' does not support fault '%s'. Check --stack and --brokers."
                .formatted(stackName, fault));
      }
    }
    return requestedFaults;
  }

  private boolean run(BenchmarkKind benchmark, List<SafetyFault> faults, Random random)
      throws CommandFailure {
    int hosts = stackName == Stack.RULEMAKER_WITNESS ? 2 : 3;
    if (benchmark == BenchmarkKind.SAFETY) {
      return safety(WebCluster.hosts(hosts), faults, false, random)
          & safety(WebCluster.hosts(3, 2), faults, true, random);
    }
    try (WebCluster cluster = start(WebCluster.hosts(hosts), benchmark)) {
      if (benchmark == BenchmarkKind.COMMANDS) {
        var plan = new CommandsBenchmark.Plan(sizes, sections, runs, !withoutPeer);
        print(new CommandsBenchmark(cluster).run(plan, this::print));
        return true;
      }
      return load(cluster);
    }
  }

  private WebCluster start(List<LabHost> hosts, BenchmarkKind benchmark) throws CommandFailure {
    LabPlan plan = LabPlan.temporary("bench", hosts, 256, List.of(launcher()));
    ClusterStack stack = stack();
    String timeouts = "loss detection time " + lossDetectionMs + " ms";
    if (lossDetectionMs == null
        && benchmark == BenchmarkKind.SAFETY
        && stack instanceof RulemakerStack ours) {
      ours.withShortTimeout(); // The faults must outlast it.
      timeouts = "short loss detection time";
    } else if (lossDetectionMs == null) {
      timeouts = "default timeouts";
    }
    WebCluster cluster = WebCluster.start(plan, stack, 26);
    int executors = plan.executors().size();
    print(
        "%s, %s, %s, %s hosts%s"
            .formatted(
                benchmark,
                cluster.stack().name(),
                timeouts,
                plan.members().size(),
                executors == 0 ? "" : " and " + executors + " executors"));
    return cluster;
  }

  private boolean load(WebCluster cluster) throws LabException {
    int failovers = new CpuLoadTestRun(cluster, this::print).run(seconds, busy);
    print("failovers and fencings in " + seconds + " s of full load: " + failovers);
    return failovers == 0;
  }

  /**
   * Runs the safety benchmark with the executor faults if {@code onExecutors} is true, or with all
   * other faults if it is false. Returns true if no safety violation occurred.
   */
  private boolean safety(
      List<LabHost> hosts, List<SafetyFault> faults, boolean onExecutors, Random random)
      throws CommandFailure {
    List<SafetyFault> suitable =
        faults.stream().filter(fault -> fault.needsExecutors() == onExecutors).toList();
    if (suitable.isEmpty()) {
      return true;
    }
    try (WebCluster cluster = start(hosts, BenchmarkKind.SAFETY)) {
      Evidence collector = new Evidence(cluster, evidence);
      SafetyTestRun testRun = new SafetyTestRun(cluster, this::print, random, collector);
      testRun.prepare();
      List<SafetyTestRun.Result> results = new ArrayList<>();
      for (SafetyFault fault : suitable) {
        results.add(testRun.run(fault, runs));
      }
      results.forEach(result -> print(result.toString()));
      return results.stream().allMatch(SafetyTestRun.Result::isSafe);
    }
  }

  private ClusterStack stack() throws CommandFailure {
    ClusterStack stack = defaultStack();
    return lossDetectionMs == null
        ? stack
        : stack.lossDetection(Duration.ofMillis(lossDetectionMs));
  }

  private ClusterStack defaultStack() throws CommandFailure {
    return switch (stackName) {
      case RULEMAKER -> new RulemakerStack();
      case RULEMAKER_KAFKA -> new RulemakerStack(brokerClassPath(), brokers);
      case RULEMAKER_WATCHDOG -> RulemakerStack.withWatchdogs();
      case RULEMAKER_WITNESS -> RulemakerStack.withWitness();
      case PACEMAKER -> new PacemakerStack();
    };
  }
}
