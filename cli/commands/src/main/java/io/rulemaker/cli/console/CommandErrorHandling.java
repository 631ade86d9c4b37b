package io.rulemaker.cli.console;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.value.Require;
import io.rulemaker.common.Version;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.rules.PolicyFailure;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;

/** Configures command execution so that every error becomes a one-line message and an exit code. */
public final class CommandErrorHandling {
  private CommandErrorHandling() {}

  /**
   * Configures a command line to write to the console and to exit with the codes in {@link
   * ExitCodes}, and returns it.
   */
  public static CommandLine prepare(CommandLine commandLine, Console console) {
    describe(commandLine);
    commandLine.setOut(console.out());
    commandLine.setErr(console.err());
    commandLine.setCaseInsensitiveEnumValuesAllowed(true);
    commandLine.setExpandAtFiles(false); // '@NAME' refers to a template in crmsh syntax
    commandLine.setParameterExceptionHandler(
        (exception, arguments) -> usageError(exception, console));
    commandLine.setExecutionExceptionHandler(
        (exception, line, result) -> failure(exception, console));
    commandLine.setExecutionStrategy(
        result -> {
          if (!result.hasSubcommand()
              && !result.isUsageHelpRequested()
              && !result.isVersionHelpRequested()) {
            throw new ParameterException(result.commandSpec().commandLine(), "no command given");
          }
          return new CommandLine.RunLast().execute(result);
        });
    return commandLine;
  }

  /** Applies the help settings common to all commands, recursively. */
  private static void describe(CommandLine commandLine) {
    CommandSpec spec =
        commandLine.getCommandSpec().versionProvider(() -> new String[] {Version.text()});
    UsageMessageSpec help = spec.usageMessage();
    if (!help.exitCodeList().isEmpty() && help.exitCodeListHeading().isEmpty()) {
      help.exitCodeListHeading("%nExit codes:%n");
    }
    commandLine.getSubcommands().values().forEach(CommandErrorHandling::describe);
  }

  private static int usageError(ParameterException exception, Console console) {
    CommandLine command = exception.getCommandLine();
    String help =
        Program.isEmulating("crm_simulate")
            ? Program.name()
            : command.getCommandSpec().qualifiedName();
    console.error(
        Program.name() + ": " + firstLine(exception.getMessage()) + " (see '" + help + " --help')");
    return ExitCodes.USAGE;
  }

  private static int failure(Exception exception, Console console) {
    int exitCode = exitCode(exception);
    boolean defect =
        exitCode == ExitCodes.INTERNAL
            && !(exception instanceof CommandFailure || exception instanceof AdminException);
    console.error(
        Program.name()
            + ": "
            + (defect
                ? "internal error: %s: %s (set RULEMAKER_DEBUG=1 for a stack trace)"
                    .formatted(
                        exception.getClass().getSimpleName(),
                        firstLine(String.valueOf(exception.getMessage())))
                : exception.getMessage()));
    printDetails(exception, console);
    return exitCode;
  }

  private static int exitCode(Exception exception) {
    if (exception instanceof CommandFailure failure) {
      return failure.exitCode();
    } else if (exception instanceof AdminException failure) {
      return failure.kind().exitCode();
    } else if (exception instanceof PolicyFailure) {
      return ExitCodes.BAD_CONFIGURATION;
    } else if (exception instanceof Require.InvalidFieldException) {
      return ExitCodes.USAGE;
    } else if (exception instanceof CibException) {
      return ExitCodes.BAD_INPUT;
    }
    return exception instanceof IOException ? ExitCodes.CANNOT_WRITE : ExitCodes.INTERNAL;
  }

  private static void printDetails(Exception exception, Console console) {
    if (Program.debugging()) {
      StringWriter trace = new StringWriter();
      exception.printStackTrace(new PrintWriter(trace));
      console.error(trace.toString());
    }
  }

  private static String firstLine(String text) {
    return text.lines().findFirst().orElse("");
  }
}
