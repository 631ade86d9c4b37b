package io.rulemaker.cli.node;

import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.cli.console.CommandErrorHandling;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.live.CommandFactory;
import io.rulemaker.cli.live.StatusCommand;
import io.rulemaker.node.tools.HostedCommands;
import io.rulemaker.tools.common.CallingProcess;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import picocli.CommandLine;

/**
 * Runs {@link StatusCommand} inside the node service, which saves the caller the start of a JVM.
 * Other commands, other options and all errors are left to the caller's own process.
 */
final class HostedStatus implements HostedCommands {
  /**
   * The options that do not wait, and use neither files nor the environment, which would be those
   * of the service. The client has already applied {@code --socket}.
   */
  private static final Set<String> OPTIONS =
      Set.of(
          "--show-attrs",
          "--failcounts",
          "--by-node",
          "--operations",
          "--simple",
          "--notes",
          "--output-as",
          "--json",
          "--socket");

  @Override
  public int run(List<String> arguments, CallingProcess process, LiveConnection member) {
    StringWriter output = new StringWriter();
    OptionalInt exitCode = tryRun(arguments, output, member);
    if (exitCode.isEmpty()) {
      process.requireOwnProcess();
    }
    process.print(output.toString());
    return exitCode.orElseThrow();
  }

  private static OptionalInt tryRun(List<String> arguments, Writer output, LiveConnection member) {
    if (arguments.isEmpty() || !arguments.get(0).equals("status")) {
      return OptionalInt.empty();
    }
    Console console = new Console(new PrintWriter(output), new PrintWriter(Writer.nullWriter()));
    CommandLine parser =
        CommandErrorHandling.prepare(
            new CommandLine(StatusCommand.class, new CommandFactory(console, options -> member)),
            console);
    try {
      boolean supported =
          parser
              .parseArgs(arguments.stream().skip(1).toArray(String[]::new))
              .matchedOptions()
              .stream()
              .allMatch(option -> OPTIONS.contains(option.longestName()));
      StatusCommand status = parser.getCommand();
      return supported ? OptionalInt.of(status.call()) : OptionalInt.empty();
    } catch (RuntimeException e) {
      return OptionalInt.empty(); // The caller's process repeats the query, and reports the error.
    }
  }
}
