package io.rulemaker.harness;

import io.rulemaker.cli.console.Console;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.compare.Comparison;
import io.rulemaker.harness.lab.compare.Comparison.SaveMode;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures Rulemaker beside its peers, and updates the performance page. */
@Command(
    name = "compare",
    mixinStandardHelpOptions = true,
    description = {
      "Compare the failover times, tolerated disturbances and scalability of Rulemaker, Pacemaker"
          + " and keepalived.",
      "The results replace those of the same benchmarks in docs/design/performance/results.json,"
          + " from which the tables and plots of the performance page are generated. Use an idle"
          + " machine; all benchmarks together take several hours."
    },
    exitCodeList = {
      "0:all runs completed",
      "1:a run failed or exceeded its time limit",
      "64:invalid option or argument",
      "69:this machine cannot run a lab, or a peer is not installed"
    })
final class LabCompareCommand extends TemporaryLabCommand {
  @Option(
      names = "--only",
      split = ",",
      paramLabel = "PATTERN",
      defaultValue = "*",
      description =
          "Run only the benchmarks that match SECTION[/CASE[/STACK]], such as scale,"
              + " failover/leader or 'failover/*/rulemaker*' (default: all).")
  private List<String> only;

  @Option(names = "--list", description = "Print the names of the benchmarks without running them.")
  private boolean list;

  @Option(
      names = "--runs",
      paramLabel = "N",
      defaultValue = "5",
      description = "Number of runs of each failover, recovery and scale benchmark (default: 5).")
  private int runs;

  @Option(names = "--no-save", description = "Print the results without changing any file.")
  private boolean noSave;

  @Option(
      names = "--append",
      description =
          "Add the runs to the recorded ones instead of replacing them, to measure a slow"
              + " benchmark in parts. All parts must run on the same kind of machine.")
  private boolean append;

  @Option(
      names = "--show-logs",
      description = "Print the log lines and agent calls of each failover in order of time.")
  private boolean showLogs;

  @Mixin private RangeChecks checks;

  LabCompareCommand(Console console) {
    super(console);
  }

  @Override
  int execute() throws CommandFailure {
    Comparison comparison = Comparison.select(only);
    checks.onlyIf(!list, "without --list", "--runs", "--no-save", "--append", "--show-logs");
    checks.exclusive("--no-save", "--append");
    checks.onlyIf(comparison.hasFailovers(), "to the failover benchmarks", "--show-logs");
    checks.atLeast(1, "--runs");
    if (list) {
      comparison.ids().forEach(this::print);
      return ExitCodes.OK;
    }
    requireLab(false);
    failIfPresent(comparison.unmetRequirement());
    Lab.removeAbandoned();
    return exitCode(comparison.run(launcher(), runs, showLogs, saveMode(), this::print));
  }

  private SaveMode saveMode() {
    if (noSave) {
      return SaveMode.NONE;
    }
    return append ? SaveMode.APPEND : SaveMode.REPLACE;
  }
}
