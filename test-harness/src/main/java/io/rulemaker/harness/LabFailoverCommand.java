package io.rulemaker.harness;

import io.rulemaker.cli.console.Console;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.harness.lab.GuestImage;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabRequirements;
import io.rulemaker.harness.lab.failover.FailoverResult;
import io.rulemaker.harness.lab.failover.FailoverSetup;
import io.rulemaker.harness.lab.failover.FailoverTestRun;
import io.rulemaker.harness.lab.failover.Fault;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Tests the failover of storage clusters whose hosts run User-Mode Linux. */
@Command(
    name = "failover",
    mixinStandardHelpOptions = true,
    description =
        "Inject faults into storage clusters while clients write data. Each host runs its"
            + " own guest kernel. Checks that no acknowledged write is lost, that there are"
            + " never two writers, and that the service recovers.",
    exitCodeList = {
      "0:all checks passed",
      "1:a check failed",
      "64:invalid option or argument",
      "69:this machine cannot run guest kernels",
      "105:the packages have not been built"
    })
final class LabFailoverCommand extends TemporaryLabCommand {

  @Parameters(
      arity = "0..*",
      paramLabel = "SETUP",
      description = "Test only these storage setups (default: all): ${COMPLETION-CANDIDATES}.")
  private List<FailoverSetup> setups = List.of(FailoverSetup.values());

  @Option(
      names = "--fault",
      split = ",",
      paramLabel = "FAULT",
      description = "Inject only these faults (default: all): ${COMPLETION-CANDIDATES}.")
  private List<Fault> faults = List.of(Fault.values());

  @Option(
      names = "--runs",
      paramLabel = "COUNT",
      description = "Inject each fault this many times (default: ${DEFAULT-VALUE}).")
  private int runs = 1;

  @Option(
      names = "--without-fencing",
      description = "Disable fencing, to demonstrate that the checks can fail.")
  private boolean withoutFencing;

  @Option(
      names = "--packages",
      paramLabel = "DIR",
      description =
          "Install Rulemaker on the guests from the .deb files in this directory (default: "
              + GuestImage.DEFAULT_PACKAGES
              + ").")
  private Path packages;

  @Option(
      names = "--evidence",
      paramLabel = "DIR",
      description =
          "Directory in which to keep the logs of a failed setup (default: ${DEFAULT-VALUE}).")
  private Path evidence = DEFAULT_EVIDENCE;

  @Mixin private RangeChecks checks;

  LabFailoverCommand(Console console) {
    super(console);
  }

  @Override
  int execute() throws CommandFailure {
    checks.atLeast(1, "--runs");
    checkEvidence(evidence);
    if (setups.contains(FailoverSetup.DRBD) && !LabRequirements.has("mariadb")) {
      throw new CommandFailure(
          ExitCodes.UNAVAILABLE, "The drbd setup requires the package mariadb-client: install it.");
    }
    FailoverTestRun.Options options =
        new FailoverTestRun.Options(
            guestImage(packages),
            List.of(launcher()),
            Collections.nCopies(runs, faults).stream().flatMap(List::stream).toList(),
            !withoutFencing,
            evidence);
    Lab.removeAbandoned();
    boolean passed = true;
    for (FailoverSetup setup : setups) {
      FailoverResult result = FailoverTestRun.run(setup, options, this::print);
      result.lines().forEach(this::print);
      passed &= result.violations().isEmpty();
    }
    return exitCode(passed);
  }
}
