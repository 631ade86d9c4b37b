package io.rulemaker.cli;

import static io.rulemaker.admin.common.AdminException.Kind.INTERNAL;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.admin.recipe.Recipe;
import io.rulemaker.cli.console.CommandErrorHandling;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.live.DefineCommand;
import io.rulemaker.cli.live.LiveConnector;
import io.rulemaker.cli.live.MemberOptions;
import io.rulemaker.common.BundledFiles;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.tools.CommandParser;
import io.rulemaker.node.tools.HostedCommands;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * One line from the command field of the web console. A query runs inside the node service, and a
 * change is returned, so that the console can preview it.
 */
@NullMarked
final class TypedCommand implements LiveConnector {
  /** The commands that may be typed, besides the configuration statements. */
  static final List<String> COMMANDS = BundledFiles.rows(TypedCommand.class, "typed-commands");

  /** Where the console shows the result of a command that may not be typed, by command. */
  static final Map<String, String> PAGES =
      BundledFiles.rows(TypedCommand.class, "console-pages").stream()
          .map(row -> row.split(": ", 2))
          .collect(Collectors.toUnmodifiableMap(row -> row[0], row -> row[1]));

  private final LiveConnection member;
  private final Caller caller;
  private final Analyzer analyzer;
  private CommandParser.@Nullable Requested requested;

  TypedCommand(LiveConnection member, Caller caller, Analyzer analyzer) {
    this.member = member;
    this.caller = caller;
    this.analyzer = analyzer;
  }

  CommandParser.Outcome parse(String line) {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output);
    Console console = new Console(writer, writer);
    int exitCode;
    try {
      exitCode = execute(ShellWords.split(line), console);
    } catch (AdminException e) {
      exitCode = CommandErrorHandling.report(e, console);
    }
    return requested != null && exitCode == 0
        ? requested
        : new CommandParser.Printed(output.toString(), exitCode);
  }

  private int execute(List<String> typed, Console console) {
    int program = typed.indexOf(HostedCommands.PROGRAM) == 0 ? 1 : 0;
    String[] words = Main.withHelpAsOption(typed.stream().skip(program).toArray(String[]::new));
    CommandLine commandLine = Main.commandLine(words, console, this, Map.of());
    commandLine.setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF));
    CommandLine.IExecutionStrategy strategy = commandLine.getExecutionStrategy();
    commandLine.setExecutionStrategy(
        result -> {
          Integer help = CommandLine.executeHelpRequest(result);
          if (help != null) {
            return help;
          }
          try {
            requireSupported(result, typed);
          } catch (AdminException e) {
            return CommandErrorHandling.report(e, console);
          }
          return strategy.execute(result);
        });
    // The arguments of a command that is not available do not matter.
    CommandLine.IParameterExceptionHandler usage = commandLine.getParameterExceptionHandler();
    commandLine.setParameterExceptionHandler(
        (error, arguments) -> {
          CommandSpec command = error.getCommandLine().getCommandSpec();
          return isRefused(command) && command.subcommands().isEmpty()
              ? CommandErrorHandling.report(refusal(command, typed), console)
              : usage.handleParseException(error, arguments);
        });
    return commandLine.execute(CommandRegistry.withDefaultSubcommand(commandLine, words));
  }

  private static void requireSupported(ParseResult root, List<String> typed) {
    ParseResult result = root;
    while (result.hasSubcommand()) {
      result = result.subcommand();
    }
    CommandSpec command = result.commandSpec();
    if (command.parent() == null) {
      return; // The command line reports that the command is missing.
    }
    if (isRefused(command)) {
      throw refusal(command, typed);
    }
    for (OptionSpec option : result.matchedOptions()) {
      String flag = option.longestName();
      if (ServiceCommands.LOCAL_OPTIONS.contains(flag) || flag.equals("--socket")) {
        throw unsupported("The option " + flag);
      }
    }
    if (name(command).startsWith("recipe ") && result.hasMatchedPositional(0)) {
      String recipe = result.matchedPositionalValue(0, "");
      if (Recipe.isFile(recipe)) {
        throw unsupported("A recipe file");
      }
    }
  }

  private static String name(CommandSpec command) {
    return command.qualifiedName().substring(HostedCommands.PROGRAM.length() + 1);
  }

  private static boolean isRefused(CommandSpec command) {
    return command.parent() != null
        && !COMMANDS.contains(name(command))
        && !(command.userObject() instanceof DefineCommand);
  }

  /** Names a command with the aliases that were typed, and the page that replaces it. */
  private static AdminException refusal(CommandSpec command, List<String> typed) {
    Deque<String> words = new ArrayDeque<>();
    for (CommandSpec each = command; each.parent() != null; each = each.parent()) {
      words.push(typed.stream().filter(each.names()::contains).findFirst().orElse(each.name()));
    }
    String what = "'" + String.join(" ", words) + "'";
    String page = PAGES.get(name(command));
    return page == null
        ? unsupported(what)
        : INVALID_ARGUMENT.exception(
            "%s is not available in the console. %s Or run the command in a shell.", what, page);
  }

  private static AdminException unsupported(String what) {
    return INVALID_ARGUMENT.exception(
        "%s is not available in the console. Run the command in a shell.", what);
  }

  @Override
  public boolean takeOver(Change change, ChangeOptions options) {
    requested = new CommandParser.Requested(change, options);
    return true;
  }

  @Override
  public LiveConnection open(MemberOptions options) {
    return this::query;
  }

  /** Keeps a command that bypasses {@link #takeOver} from changing anything without a preview. */
  private Reply query(Command command) {
    if (command instanceof Command.Query
        || command instanceof Command.GetVersions
        || command instanceof Command.GetIncidents) {
      return member.ask(command);
    }
    throw INTERNAL.exception("This command cannot be previewed. Run it in a shell.");
  }

  @Override
  public Admin admin(LiveConnection connection) {
    return new Admin(connection, caller, analyzer);
  }
}
