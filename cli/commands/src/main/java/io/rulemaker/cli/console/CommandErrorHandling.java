package io.rulemaker.cli.console;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.value.Require;
import io.rulemaker.common.BundledFiles;
import io.rulemaker.common.Version;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.common.yaml.YamlException;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.scenarios.ScenarioException;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Configures command execution so that every error becomes a one-line message and an exit code. */
public final class CommandErrorHandling {
  /** A name that more groups share, such as {@code show}, does not identify the intended one. */
  private static final int MAX_SUGGESTIONS = 2;

  private CommandErrorHandling() {}

  /** Makes a command line write to the console and exit with the codes in {@link ExitCodes}. */
  public static CommandLine prepare(CommandLine commandLine, Console console) {
    describe(commandLine);
    commandLine.setOut(console.out());
    commandLine.setErr(console.err());
    commandLine.setCaseInsensitiveEnumValuesAllowed(true);
    commandLine.setExpandAtFiles(false); // In crmsh syntax, '@NAME' is a template, not a file.
    commandLine.setParameterExceptionHandler(
        (exception, arguments) -> usageError(exception, List.of(arguments), console));
    commandLine.setExecutionExceptionHandler(
        (exception, line, result) -> {
          int exitCode = report(exception, console);
          new JsonError(message(exception), exitCode)
              .printIfRequested(result.originalArgs(), line.getCommandSpec(), console);
          return exitCode;
        });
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

  private static int usageError(
      ParameterException exception, List<String> arguments, Console console) {
    CommandSpec command = exception.getCommandLine().getCommandSpec();
    String name = command.qualifiedName();
    String problem = firstLine(exception.getMessage());
    if (problem.matches("Unknown options?: '--(json|output-as).*")
        && command.subcommands().isEmpty()) {
      problem = "This command has no result to format, so --output-as and --json do not apply";
    } else if (exception instanceof UnmatchedArgumentException unmatched
        && !unmatched.isUnknownOption()
        && !unmatched.getUnmatched().isEmpty()
        && !command.subcommands().isEmpty()) {
      problem = unknownCommand(command, unmatched.getUnmatched().get(0));
    }
    console.warn(problem + " (see '" + name + " --help')");
    new JsonError(problem, ExitCodes.USAGE).printIfRequested(arguments, command, console);
    return ExitCodes.USAGE;
  }

  /** Suggests an equivalent, or the commands of that name in other groups, or lists the names. */
  private static String unknownCommand(CommandSpec group, String word) {
    List<String> elsewhere =
        descendants(group.root())
            .filter(each -> each.name().equals(word))
            .map(each -> "'" + each.qualifiedName() + "'")
            .toList();
    String problem = "Unknown command '" + group.qualifiedName() + " " + word + "': ";
    String typed = (group.qualifiedName() + " " + word).split(" ", 2)[1] + " | ";
    for (String row : BundledFiles.rows(CommandErrorHandling.class, "equivalents.txt")) {
      if (row.startsWith(typed)) {
        return problem + row.substring(typed.length());
      }
    }
    if (!elsewhere.isEmpty() && elsewhere.size() <= MAX_SUGGESTIONS) {
      return problem + "did you mean " + String.join(" or ", elsewhere) + "?";
    }
    List<String> valid = visibleChildren(group).map(CommandSpec::name).sorted().toList();
    return problem + "expected one of " + String.join(", ", valid);
  }

  private static Stream<CommandSpec> descendants(CommandSpec command) {
    return visibleChildren(command)
        .flatMap(child -> Stream.concat(Stream.of(child), descendants(child)));
  }

  private static Stream<CommandSpec> visibleChildren(CommandSpec command) {
    return command.subcommands().values().stream()
        .distinct()
        .map(CommandLine::getCommandSpec)
        .filter(child -> !child.usageMessage().hidden());
  }

  /** Prints the message of an error, and returns its exit code. */
  public static int report(Exception exception, Console console) {
    console.warn(message(exception));
    if (Program.debugging()) {
      exception.printStackTrace(console.err());
    }
    return exitCode(exception);
  }

  private static String message(Exception exception) {
    boolean expected = exception instanceof CommandFailure || exception instanceof AdminException;
    return exitCode(exception) == ExitCodes.INTERNAL && !expected
        ? "internal error: %s: %s (set RULEMAKER_DEBUG=1 for a stack trace)"
            .formatted(
                exception.getClass().getSimpleName(),
                firstLine(String.valueOf(exception.getMessage())))
        : exception.getMessage();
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
