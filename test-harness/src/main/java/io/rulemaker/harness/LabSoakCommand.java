package io.rulemaker.harness;

import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.live.Arguments;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.cluster.Evidence;
import io.rulemaker.harness.lab.cluster.RulemakerStack;
import io.rulemaker.harness.lab.cluster.WebCluster;
import io.rulemaker.harness.soak.LabSoak;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs a soak test in a dedicated lab. */
@Command(
    name = "soak",
    mixinStandardHelpOptions = true,
    description =
        "Run three hosts under continuous faults and changes, and check that the memory, threads,"
            + " file descriptors and disk usage of a service that is never restarted level off.",
    exitCodeList = {
      "0:no safety violation was found, and the usage levels off",
      "1:a safety violation or a timeout occurred, a fault was not tested, or the usage keeps"
          + " growing",
      "64:invalid option or argument",
      "69:this machine cannot run a lab"
    })
final class LabSoakCommand extends TemporaryLabCommand {
  @Option(
      names = "--duration",
      paramLabel = "DURATION",
      defaultValue = "90m",
      description = "Duration of the test. Its first third is the warm-up (default: 90m).")
  private String duration;

  @Option(names = "--kafka", description = "Connect the members through a Kafka broker.")
  private boolean kafka;

  @Option(
      names = "--seed",
      defaultValue = "1",
      description = "Seed for the timing of faults (default: 1).")
  private long seed;

  @Option(
      names = "--evidence",
      paramLabel = "DIR",
      description =
          "Directory in which to save the state of all hosts after a failed check (default:"
              + " ${DEFAULT-VALUE}).")
  private Path evidence = DEFAULT_EVIDENCE;

  LabSoakCommand(Console console) {
    super(console);
  }

  @Override
  int execute() throws CommandFailure {
    long durationMs = Arguments.durationMs("--duration", duration);
    checkEvidence(evidence);
    requireLab(false);
    Lab.removeAbandoned();
    RulemakerStack stack = kafka ? new RulemakerStack(brokerClassPath(), 1) : new RulemakerStack();
    stack.lossDetection(Duration.ofMillis(LabSoak.LOSS_DETECTION_MS));
    LabPlan plan = LabPlan.temporary("soak", WebCluster.hosts(3), 512, List.of(launcher()));
    try (WebCluster cluster = WebCluster.start(plan, stack, 26)) {
      Evidence collector = new Evidence(cluster, evidence);
      return exitCode(
          new LabSoak(cluster, this::print, new Random(seed), collector).run(durationMs));
    }
  }
}
