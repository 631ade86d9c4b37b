package io.rulemaker.cli.console;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.value.Require;
import io.rulemaker.common.Version;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.common.yaml.YamlException;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.scenarios.ScenarioException;
import java.io.IOException;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;

/** Configures command execution so that every error becomes a one-line message and an exit code. */
public final class CommandErrorHandling {
  private CommandErrorHandling() {}

  /** Makes a command line write to the console and exit with the codes in {@link ExitCodes}. */
  public static CommandLine prepare(CommandLine commandLine, Console console) {
    describe(commandLine);
    commandLine.setOut(console.out());
    commandLine.setErr(console.err());
    commandLine.setCaseInsensitiveEnumValuesAllowed(true);
    commandLine.setExpandAtFiles(false); // In crmsh syntax, '@NAME' is a template, not a file.
    commandLine.setParameterExceptionHandler(
        (exception, arguments) -> usageError(exception, console));
    commandLine.setExecutionExceptionHandler(
        (exception, line, result) -> report(exception, console));
    commandLine.setExecutionStrategy(
        result -> {
          if (!result.hasSubcommand()
              && !result.isUsageHelpRequested()
              && !result.isVersionHelpRequested()) {
            throw new ParameterException(result.commandSpec().commandLine(), "Missing command");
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
    CommandSpec command = exception.getCommandLine().getCommandSpec();
    String name = command.qualifiedName();
    String problem = firstLine(exception.getMessage());
    if (problem.matches("Unknown options?: '--(json|output-as).*")
        && command.subcommands().isEmpty()) {
      problem = "This command has no result to format, so --output-as and --json do not apply";
    }
    console.warn(problem + " (see '" + name + " --help')");
    return ExitCodes.USAGE;
  }

  /** Prints the message of an error, and returns its exit code. */
  public static int report(Exception exception, Console console) {
    int exitCode = exitCode(exception);
    boolean expected = exception instanceof CommandFailure || exception instanceof AdminException;
    if (exitCode == ExitCodes.INTERNAL && !expected) {
      console.warn(
          "internal error: %s: %s (set RULEMAKER_DEBUG=1 for a stack trace)"
              .formatted(
                  exception.getClass().getSimpleName(),
                  firstLine(String.valueOf(exception.getMessage()))));
    } else {
      console.warn(exception.getMessage());
    }
    if (Program.debugging()) {
      exception.printStackTrace(console.err());
    }
    return exitCode;
  }

  private static int exitCode(Exception exception) {
    if (exception instanceof CommandFailure failure) {
      return failure.exitCode();
    } else if (exception instanceof AdminException failure) {
      return failure.kind().exitCode();
    } else if (exception instanceof PolicyFailure
        || (exception instanceof ScenarioException
            && exception.getCause() instanceof PolicyException)) {
      return ExitCodes.BAD_CONFIGURATION;
    } else if (exception instanceof Require.InvalidFieldException) {
      return ExitCodes.USAGE;
    } else if (exception instanceof CibException
        || exception instanceof YamlException
        || exception instanceof ScenarioException) {
      return ExitCodes.BAD_INPUT;
    }
    return exception instanceof IOException ? ExitCodes.CANNOT_WRITE : ExitCodes.INTERNAL;
  }

  private static String firstLine(String text) {
    return text.lines().findFirst().orElse("");
  }
}
