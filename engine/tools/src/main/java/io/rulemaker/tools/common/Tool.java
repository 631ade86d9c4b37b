package io.rulemaker.tools.common;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.PacemakerRelease;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * A command-line tool. A subclass declares its commands in {@link #commands} and its other options
 * with picocli annotations, and implements {@link #run}. An instance serves one call.
 */
public abstract class Tool {
  /** The Pacemaker release that the tools emulate. Clients such as crmsh parse it. */
  public static final String PACEMAKER_VERSION = PacemakerRelease.EMULATED.version();

  @Option(
      names = {"-?", "--help", "--help-all"},
      usageHelp = true,
      description = "Print this help.")
  private boolean help;

  @Option(
      names = {"-$", "--version"},
      versionHelp = true,
      description = "Print the version.")
  private boolean version;

  /** The options that select a command; a subclass adds them in its constructor. */
  protected final CommandOptions commands = new CommandOptions();

  /** The current call; set before {@link #run}. */
  protected Invocation call;

  /** The output in the requested format; set before {@link #run}. */
  protected ToolOutput output;

  /**
   * Performs the operation that the options describe.
   *
   * @throws ToolException or {@link AdminException} to fail with a message
   */
  protected abstract ExitStatus run();

  /** Opens the output that the tool's {@link OutputOptions} select, or else standard output. */
  protected ToolOutput openOutput(CommandLine parser) {
    for (Object mixin : parser.getMixins().values()) {
      if (mixin instanceof OutputOptions options) {
        return options.open(call);
      }
    }
    return ToolOutput.text(call);
  }

  /** Returns the error message as Pacemaker's tool prints it. */
  protected String errorText(ToolException failure) {
    return call.tool() + ": " + failure.getMessage();
  }

  /** Parses the arguments, runs the tool and reports its failure. */
  public final ExitStatus execute(Invocation invocation) {
    call = invocation;
    output = ToolOutput.text(call);
    ExitStatus status;
    try {
      status = parseAndRun();
    } catch (ToolException e) {
      status = report(e);
    } catch (AdminException e) {
      ExitStatus equivalent =
          e.kind() == AdminException.Kind.DENIED
              ? ExitStatus.INSUFFICIENT_PRIV
              : ExitStatus.of(e.kind().exitCode()).orElse(ExitStatus.ERROR);
      status = report(equivalent.exception(e.getMessage()));
    }
    return output.finish(status);
  }

  private ExitStatus report(ToolException failure) {
    if (failure.getMessage() != null) {
      output.error(errorText(failure));
    }
    return failure.status();
  }

  private ExitStatus parseAndRun() {
    CommandLine parser = parser();
    commands.addTo(parser.getCommandSpec());
    // Pacemaker's tools have an option for each help section, such as --help-output.
    Stream.concat(
            Stream.of("-h"),
            call.arguments().stream().filter(word -> word.matches("--help-[a-z]+")))
        .distinct()
        .filter(name -> parser.getCommandSpec().findOption(name) == null)
        .forEach(
            name ->
                parser
                    .getCommandSpec()
                    .addOption(
                        CommandLine.Model.OptionSpec.builder(name)
                            .usageHelp(true)
                            .hidden(true)
                            .build()));
    try {
      commands.select(parser.parseArgs(call.arguments().toArray(new String[0])));
    } catch (ParameterException e) {
      output.error(call.tool() + ": " + describe(e));
      return ExitStatus.USAGE;
    }
    if (help || parser.isUsageHelpRequested()) {
      call.process().print(parser.getUsageMessage(CommandLine.Help.Ansi.OFF));
      return ExitStatus.OK;
    }
    output = openOutput(parser);
    if (version) {
      output.version();
      return ExitStatus.OK;
    }
    return run();
  }

  /** Returns a parser that follows the conventions of Pacemaker's tools. */
  protected CommandLine parser() {
    return new CommandLine(this)
        .setCommandName(call.tool())
        .setExpandAtFiles(false) // would read files with the privileges of the node service
        .setOverwrittenOptionsAllowed(true)
        .setAllowOptionsAsOptionParameters(true);
  }

  private static String describe(ParameterException e) {
    if (e instanceof UnmatchedArgumentException unmatched && unmatched.isUnknownOption()) {
      return "Unknown option " + unmatched.getUnmatched().get(0);
    }
    if (e instanceof MissingParameterException missing
        && missing.getMissing().get(0) instanceof CommandLine.Model.OptionSpec option) {
      return "Missing argument for " + option.shortestName();
    }
    return e.getMessage();
  }
}
