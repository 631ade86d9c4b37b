package io.rulemaker.cli;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_CONFIGURATION;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.analysis.simulate.Simulation;
import io.rulemaker.analysis.simulate.SimulationListener;
import io.rulemaker.analysis.simulate.SimulationPrinter;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader.Status;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.console.OptionChecks;
import io.rulemaker.cli.console.Output;
import io.rulemaker.cli.console.Program;
import io.rulemaker.common.OutputFile;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.tools.simulate.OutputFiles;
import io.rulemaker.tools.simulate.SimulateOptions;
import io.rulemaker.tools.simulate.Simulator;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Simulates the cluster's response to a recorded or hypothetical state (SO-1, SO-38). */
@Command(
    name = "simulate",
    description =
        "Simulate the scheduler on a CIB, like crm_simulate. Shows the current status and, on"
            + " request, the planned actions and the resulting status.",
    exitCodeList = {
      "0:success",
      "1:the transition is invalid: its actions have a dependency cycle",
      "64:invalid option or argument",
      "65:the input cannot be read",
      "74:a file cannot be written",
      "78:unknown configuration schema, or invalid configuration or policy",
      "102:no file is given, and no cluster member is reachable",
      "105:the directory to profile does not exist"
    })
final class SimulateCommand implements Callable<Integer> {
  @Option(
      names = {"-?", "-h", "--help"},
      usageHelp = true,
      description = "Show this help message and exit.")
  private boolean help;

  @Option(
      names = {"-$", "--version"},
      versionHelp = true,
      description = "Print version information and exit.")
  private boolean version;

  @Mixin private ClusterInput input;

  @Option(
      names = {"-p", "--xml-pipe"},
      description = "Read the CIB from standard input.")
  private boolean pipe;

  @Option(
      names = {"-t", "--set-datetime"},
      paramLabel = "DATETIME",
      description = "Simulate at this ISO 8601 time (default: the time in the CIB, or now).")
  private String time;

  @ArgGroup(validate = false, heading = "%nOperations (default: show the status):%n")
  private SimulateOptions.StageOptions stages = new SimulateOptions.StageOptions();

  @ArgGroup(validate = false, heading = "%nOutput:%n")
  private SimulateOptions.DisplayOptions shown = new SimulateOptions.DisplayOptions();

  @ArgGroup(validate = false, heading = "%nChanges to inject before scheduling:%n")
  private SimulateOptions.Changes changes = new SimulateOptions.Changes();

  @ArgGroup(validate = false, heading = "%nOutput files:%n")
  private SimulateOptions.Files files = new SimulateOptions.Files();

  @Mixin private OptionChecks checks;

  @Override
  public Integer call() throws CibException {
    Output output = input.output;
    Console console = output.console;
    output.rejectXml();
    output.rejectJsonIf(shown.attributes || shown.failCounts || shown.utilization, "-A, -c and -U");
    if (shown.verbose.length > 1) {
      Program.enableStackTraces();
    }
    checks.exclusive("--xml-file", "--xml-pipe", "--live");
    checks.onlyIf(stages.profile != null, "with --profile", "--repeat");
    Simulator simulator = new Simulator(stages, shown, changes, files, time);
    if (stages.profile != null) {
      checks.alone("--profile", "--repeat", "--policy", "--verbose", "--output-as", "--json");
      output.show(
          simulator.profile(
              input.policies(), Path.of(""), Comparator.naturalOrder(), output::progress));
      return ExitCodes.OK;
    }
    if (stages.inPlace && (pipe || input.isLive())) {
      throw INVALID_ARGUMENT.exception(
          "--in-place requires an input file; specify it with --xml-file");
    }
    if (pipe) {
      input.useStandardInput();
    }
    Element cib = input.readOriginal(Status.NODES_UP);
    OutputFiles outputs = simulator.outputs(OutputFile::write);
    SimulationJson json = new SimulationJson(shown.scores, console::error);
    SimulationListener report =
        output.isText()
            ? new SimulationPrinter(console::line, console::error, shown.printed())
            : json;
    Simulation simulation =
        simulator.simulation(
            input.policies(), Cibs.nowSeconds(), new PolicyAdvice(console), outputs, report);
    try {
      Simulation.Result result = simulation.run(cib);
      output.show(json.document());
      outputs.finished(result.cib(), stages.inPlace ? input.source() : null);
      return result.valid() ? ExitCodes.OK : ExitCodes.PROBLEM_FOUND;
    } catch (CibException e) {
      throw INVALID_CONFIGURATION.exception(e);
    }
  }
}
