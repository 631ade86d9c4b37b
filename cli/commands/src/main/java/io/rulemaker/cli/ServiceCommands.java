package io.rulemaker.cli;

import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.cli.live.DefineCommand;
import io.rulemaker.common.BundledFiles;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.node.channel.LocalSockets;
import io.rulemaker.node.tools.HostedCommands;
import io.rulemaker.tools.common.CallingProcess;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Runs the daily commands inside the node service, which saves the caller the start of a JVM. All
 * other commands, help, usage errors and internal errors are left to the caller's own process.
 */
public final class ServiceCommands implements HostedCommands {
  private static final String STATUS = "status";

  /** The subcommands that use nothing but the admin API, by command. */
  static final Map<String, List<String>> SUBCOMMANDS = readSubcommands();

  /** The options that select another member, or that run until the user interrupts them. */
  static final Set<String> LOCAL_OPTIONS =
      Set.of("--server", "--trust", "--user", "--token-file", "--watch");

  @Override
  public int run(
      List<String> arguments,
      CallingProcess process,
      LiveConnection member,
      Caller caller,
      Analyzer analyzer) {
    String name = arguments.isEmpty() ? "" : arguments.get(0);
    // The arguments of a hostile user could be expensive to process, except those of 'status'.
    if (!name.equals(STATUS)
        && !(SUBCOMMANDS.containsKey(name) && caller.name().equals(LocalSockets.ROOT))) {
      process.requireOwnProcess();
    }
    ServiceCall call = new ServiceCall(process, member, caller, analyzer);
    String[] given = arguments.toArray(String[]::new);
    CommandLine commandLine = Main.commandLine(given, call.console(), call, Map.of());
    String[] words = CommandRegistry.withDefaultSubcommand(commandLine, given);
    if (!isHosted(commandLine, words)) {
      process.requireOwnProcess();
    }
    int exitCode = commandLine.execute(words);
    // A worker that is busy or broken must not block a repair.
    boolean serviceFailed =
        exitCode == ExitCodes.INTERNAL || exitCode == AdminException.Kind.TRY_AGAIN.exitCode();
    if (serviceFailed && call.isRepeatable()) {
      process.requireOwnProcess();
    }
    call.sendOutput();
    return exitCode;
  }

  @Override
  public Outcome parse(String line, LiveConnection member, Caller caller, Analyzer analyzer) {
    return new TypedCommand(member, caller, analyzer).parse(line);
  }

  private static Map<String, List<String>> readSubcommands() {
    return BundledFiles.rows(ServiceCommands.class, "hosted-commands").stream()
        .map(line -> List.of(line.split("[: ]+")))
        .collect(Collectors.toMap(line -> line.get(0), line -> line.subList(1, line.size())));
  }

  private static boolean isHosted(CommandLine commandLine, String[] words) {
    ParseResult result;
    try {
      result = commandLine.parseArgs(words);
    } catch (ParameterException e) {
      return false;
    }
    while (result.hasSubcommand() && result.matchedOptions().isEmpty()) {
      result = result.subcommand();
    }
    CommandSpec command = result.commandSpec();
    boolean listed =
        (SUBCOMMANDS.containsKey(words[0])
                && words[0].equals(command.name())
                && command.subcommands().isEmpty())
            || command.userObject() instanceof DefineCommand
            || SUBCOMMANDS.getOrDefault(words[0], List.of()).contains(command.name());
    return listed && result.matchedOptions().stream().noneMatch(ServiceCommands::isLocal);
  }

  private static boolean isLocal(OptionSpec option) {
    return option.usageHelp()
        || option.versionHelp()
        || LOCAL_OPTIONS.contains(option.longestName());
  }
}
