package io.rulemaker.harness;

import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.cib.CibException;
import io.rulemaker.cli.console.Console;
import io.rulemaker.common.PrivateFiles;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.harness.bench.BusBench;
import io.rulemaker.harness.bench.SchedulerBench;
import io.rulemaker.harness.bench.SchedulerBench.Size;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Benchmarks decisions on large clusters. */
@Command(
    name = "bench",
    mixinStandardHelpOptions = true,
    description = {
      "Benchmark the scheduler on large generated clusters, and print median times."
          + " Measures one decision in a new Rulemaker process, and in crm_simulate if it is"
          + " installed. In a warm JVM, it also measures a full decision, and an incremental"
          + " decision after a monitor failure. The largest clusters need a larger heap:"
          + " RULEMAKER_JAVA_OPTS=-Xmx8g."
    },
    exitCodeList = {
      "0:success",
      "1:a measured process failed",
      "64:invalid option or argument",
      "78:a policy is invalid"
    })
final class BenchCommand extends HarnessCommand implements Callable<Integer> {
  private enum Measurement {
    PROCESSES,
    WARM
  }

  @Mixin private RangeChecks checks;
  @Spec private CommandSpec spec;

  @Option(
      names = "--runs",
      defaultValue = "5",
      description = "Number of measured runs per benchmark (default: 5).")
  private int runs;

  @Option(
      names = "--limit",
      defaultValue = "300",
      paramLabel = "SECONDS",
      description = "Kill a measured process after this many seconds (default: 300).")
  private int limitSeconds;

  @Option(
      names = "--only",
      paramLabel = "processes|warm",
      description = "Measure only new processes, or only the warm JVM (default: both).")
  private Measurement only;

  @Option(
      names = "--policy",
      paramLabel = "FILE|DIR",
      description = "Use these custom policies in the warm JVM (default: ten sample rules).")
  private List<Path> policies = new ArrayList<>();

  @Parameters(
      arity = "0..*",
      paramLabel = "CLUSTER",
      description = {
        "Clusters to generate: start-NODESxRESOURCES (no resource is running yet) or"
            + " running-NODESxRESOURCES (default: start-32x500 running-32x500"
            + " running-64x1000)."
      })
  private List<String> clusters = List.of("start-32x500", "running-32x500", "running-64x1000");

  BenchCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() throws CommandFailure, CibException, IOException, InterruptedException {
    checks.onlyIf(only != Measurement.PROCESSES, "to the warm JVM", "--policy");
    checks.atLeast(1, "--runs", "--limit");
    List<Size> sizes = sizes();
    List<PolicySource> samples =
        policies.isEmpty() ? List.of(SchedulerBench.sampleUserRules()) : List.of();
    PolicySet custom =
        only == Measurement.PROCESSES ? null : EffectivePolicies.of(samples, policies);
    SchedulerBench bench =
        new SchedulerBench(
            List.of(launcher(), "simulate"), console.out(), runs, Duration.ofSeconds(limitSeconds));
    if (only != Measurement.WARM) {
      Path directory = Files.createTempDirectory("rulemaker-bench");
      try {
        bench.processes(sizes, directory);
      } catch (IOException e) {
        throw new CommandFailure(ExitCodes.PROBLEM_FOUND, e.getMessage(), e);
      } finally {
        PrivateFiles.delete(directory);
      }
    }
    if (only != Measurement.PROCESSES) {
      bench.warm(sizes, PolicySet.builtIn());
      bench.warm(sizes, custom);
    }
    return ExitCodes.OK;
  }

  @Command(
      name = "bus",
      mixinStandardHelpOptions = true,
      description = {
        "Measure the latency and throughput of events sent to a follower in a three-member"
            + " cluster, over direct connections and over a Kafka broker."
      },
      exitCodeList = {
        "0:success",
        "64:invalid option or argument",
        "69:the cluster or the broker cannot be started"
      })
  void bus(
      @Mixin RangeChecks busChecks,
      @Option(
              names = "--events",
              defaultValue = "5000",
              description =
                  "Number of events, sent first sequentially and then concurrently (default: 5000).")
          int events,
      @Option(
              names = "--at-once",
              defaultValue = "32",
              description = "Number of events in flight in the concurrent phase (default: 32).")
          int concurrency)
      throws CommandFailure, InterruptedException {
    if (!spec.commandLine().getParseResult().matchedArgs().isEmpty()) {
      throw new CommandFailure(
          ExitCodes.USAGE, "The options and clusters of 'bench' do not apply to 'bench bus'.");
    }
    busChecks.atLeast(1, "--events", "--at-once");
    try {
      new BusBench(events, concurrency, this::print).run(brokerClassPath());
    } catch (IOException | LinkException e) {
      throw new CommandFailure(ExitCodes.UNAVAILABLE, e.getMessage(), e);
    }
  }

  private List<Size> sizes() throws CommandFailure {
    try {
      return clusters.stream().map(Size::parse).toList();
    } catch (IllegalArgumentException e) {
      throw new CommandFailure(ExitCodes.USAGE, e.getMessage(), e);
    }
  }
}
