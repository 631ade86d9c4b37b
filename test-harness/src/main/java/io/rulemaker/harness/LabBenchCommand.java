package io.rulemaker.harness;

import io.rulemaker.cli.console.Console;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.trial.ClusterStack;
import io.rulemaker.harness.lab.trial.CpuLoadTestRun;
import io.rulemaker.harness.lab.trial.DurationStatistics;
import io.rulemaker.harness.lab.trial.Evidence;
import io.rulemaker.harness.lab.trial.OutageBenchmark;
import io.rulemaker.harness.lab.trial.PacemakerStack;
import io.rulemaker.harness.lab.trial.RulemakerStack;
import io.rulemaker.harness.lab.trial.SafetyFault;
import io.rulemaker.harness.lab.trial.SafetyTestRun;
import io.rulemaker.harness.lab.trial.WebCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** Benchmarks a cluster in a dedicated lab. */
@Command(
    name = "bench",
    mixinStandardHelpOptions = true,
    description = {
      "Benchmark a real cluster in a dedicated lab. The cluster serves a web page at"
          + " a virtual IP address, using the real IPaddr2 and apache agents."
    },
    exitCodeList = {
      "0:no safety violation was found",
      "1:a safety violation was found, or the cluster misbehaved",
      "64:invalid option or argument",
      "69:this machine cannot run a lab"
    })
final class LabBenchCommand implements Callable<Integer> {
  private final Console console;

  /** The available benchmarks. */
  enum BenchmarkKind {
    OUTAGE,
    FENCED_OUTAGE,
    MOVE,
    LOAD,
    SAFETY
  }

  /** The cluster stack to benchmark. */
  enum Stack {
    RULEMAKER,
    RULEMAKER_KAFKA,
    RULEMAKER_WATCHDOG,
    RULEMAKER_WITNESS,
    PACEMAKER
  }

  @Parameters(
      arity = "1..*",
      paramLabel = "TRIAL",
      converter = BenchmarkConverter.class,
      description = {
        "outage: measure downtime when the active node loses power, without fencing (a"
            + " client polls every 10 ms).",
        "fenced-outage: the same with fencing. move: measure downtime during a planned"
            + " move of the address.",
        "load: verify that saturating all CPUs causes no failover or fencing.",
        "safety: inject kills, freezes, partitions and power failures, and check invariants.",
        "Executor faults are injected in a cluster with two executors."
      })
  private List<BenchmarkKind> trials;

  @Option(
      names = "--runs",
      defaultValue = "10",
      description = "Number of repetitions (default: 10).")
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
      converter = StackName.class,
      description = {
        "Cluster stack to benchmark: rulemaker, rulemaker-kafka (with a broker in the"
            + " lab), rulemaker-watchdog (no fence device), rulemaker-witness (two hosts and a"
            + " witness, no fence device), or pacemaker (the distribution's packages)."
      })
  private Stack stackName;

  @Option(
      names = "--brokers",
      paramLabel = "N",
      defaultValue = "1",
      description = "Number of brokers for rulemaker-kafka (default: 1).")
  private int brokers;

  @Option(
      names = "--disaster",
      split = ",",
      converter = FaultConverter.class,
      paramLabel = "NAME",
      description = "Inject only these faults, such as kill-leader,partition.")
  private List<SafetyFault> disasters = List.of(SafetyFault.values());

  @Option(
      names = "--seed",
      defaultValue = "0",
      description = "Seed for random timing; 0 derives the seed from the clock.")
  private long seed;

  @Option(
      names = "--evidence",
      paramLabel = "DIR",
      description = {
        "Directory in which the safety benchmark saves the state of all hosts after a"
            + " failed check (default: ${DEFAULT-VALUE})."
      })
  private Path evidence = Path.of(System.getProperty("java.io.tmpdir"), "rulemaker-evidence");

  /** Parses a benchmark name such as {@code fenced-outage}. */
  static final class BenchmarkConverter implements ITypeConverter<BenchmarkKind> {
    @Override
    public BenchmarkKind convert(String word) {
      return constant(BenchmarkKind.class, word);
    }
  }

  /** Parses a stack name such as {@code rulemaker-kafka}. */
  static final class StackName implements ITypeConverter<Stack> {
    @Override
    public Stack convert(String word) {
      return constant(Stack.class, word);
    }
  }

  /** Parses a fault name such as {@code kill-leader}. */
  static final class FaultConverter implements ITypeConverter<SafetyFault> {
    @Override
    public SafetyFault convert(String word) {
      return constant(SafetyFault.class, word);
    }
  }

  private static <E extends Enum<E>> E constant(Class<E> type, String word) {
    for (E constant : type.getEnumConstants()) {
      if (toOptionValue(constant).equals(word)) {
        return constant;
      }
    }
    throw new TypeConversionException(
        "invalid value ["
            + word
            + "]; expected one of "
            + Arrays.stream(type.getEnumConstants())
                .map(LabBenchCommand::toOptionValue)
                .collect(Collectors.joining(", ")));
  }

  private static String toOptionValue(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  LabBenchCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws CommandFailure {
    LabCommand.demand(stackName == Stack.PACEMAKER);
    Random random = new Random(seed == 0 ? System.nanoTime() : seed);
    Lab.removeAbandoned();
    boolean inOrder = true;
    for (BenchmarkKind benchmark : trials) {
      inOrder &= run(benchmark, random);
    }
    return inOrder ? ExitCodes.OK : ExitCodes.PROBLEM_FOUND;
  }

  private boolean run(BenchmarkKind benchmark, Random random) throws CommandFailure {
    if (benchmark == BenchmarkKind.SAFETY) {
      int hosts = stackName == Stack.RULEMAKER_WITNESS ? 2 : 3;
      return safety(WebCluster.hosts(hosts), false, random)
          & safety(WebCluster.hosts(3, 2), true, random);
    }
    try (WebCluster cluster =
        start(WebCluster.hosts(benchmark == BenchmarkKind.LOAD ? 3 : 2), benchmark)) {
      OutageBenchmark outages = new OutageBenchmark(cluster, this::printLine, random);
      return switch (benchmark) {
        case OUTAGE -> printResult("outage", outages.powerOff(runs, false));
        case FENCED_OUTAGE -> printResult("outage", outages.powerOff(runs, true));
        case MOVE -> printResult("outage", outages.measurePlannedMove(runs));
        case LOAD -> load(cluster);
        case SAFETY ->
            throw new IllegalStateException("the safety benchmark creates its own clusters");
      };
    }
  }

  private WebCluster start(List<LabHost> hosts, BenchmarkKind benchmark) throws CommandFailure {
    long process = ProcessHandle.current().pid();
    List<String> program = List.of(LabCommand.launcher());
    LabPlan plan = new LabPlan("bench" + process, hosts, 256, program, process);
    WebCluster cluster = WebCluster.start(plan, stack(), 26);
    int executors = plan.executors().size();
    printLine(
        toOptionValue(benchmark)
            + ", "
            + cluster.stack().name()
            + ", "
            + plan.members().size()
            + " hosts"
            + (executors == 0 ? "" : " and " + executors + " executors"));
    return cluster;
  }

  private boolean printResult(String what, DurationStatistics figures) {
    printLine(what + ": " + figures);
    return true;
  }

  private boolean load(WebCluster cluster) throws LabException {
    int failovers = new CpuLoadTestRun(cluster, this::printLine).run(seconds, busy);
    printLine("failovers and fencings in " + seconds + " s of full load: " + failovers);
    return failovers == 0;
  }

  /**
   * Injects either the faults that need executors or those that do not, and returns whether all
   * runs were safe.
   */
  private boolean safety(List<LabHost> hosts, boolean onExecutors, Random random)
      throws CommandFailure {
    ClusterStack stack = stack();
    List<SafetyFault> suitable =
        disasters.stream()
            .filter(fault -> fault.needsExecutors() == onExecutors)
            .filter(fault -> fault.isSupportedBy(stack))
            .toList();
    if (suitable.isEmpty()) {
      return true;
    }
    try (WebCluster cluster = start(hosts, BenchmarkKind.SAFETY)) {
      Evidence collector = new Evidence(cluster, evidence);
      SafetyTestRun testRun = new SafetyTestRun(cluster, this::printLine, random, collector);
      testRun.prepare();
      List<SafetyTestRun.Result> results = new ArrayList<>();
      for (SafetyFault fault : suitable) {
        results.add(testRun.run(fault, runs));
      }
      results.forEach(result -> printLine(result.toString()));
      return results.stream().allMatch(SafetyTestRun.Result::isSafe);
    }
  }

  private ClusterStack stack() throws CommandFailure {
    return switch (stackName) {
      case RULEMAKER -> new RulemakerStack();
      case RULEMAKER_KAFKA -> new RulemakerStack(BrokerJars.classPath(), brokers);
      case RULEMAKER_WATCHDOG -> RulemakerStack.withWatchdogs();
      case RULEMAKER_WITNESS -> RulemakerStack.withWitness();
      case PACEMAKER -> new PacemakerStack();
    };
  }

  private void printLine(String line) {
    console.line(line);
    console.flush();
  }
}
