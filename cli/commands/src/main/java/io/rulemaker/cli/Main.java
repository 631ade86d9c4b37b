package io.rulemaker.cli;

import io.rulemaker.cli.console.CommandErrorHandling;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.live.CommandFactory;
import io.rulemaker.cli.live.LiveConnector;
import io.rulemaker.cli.live.MemberOptions;
import io.rulemaker.cli.node.ToolCommand;
import io.rulemaker.common.Version;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.common.process.ConfinedPolicyCompiler;
import io.rulemaker.tools.common.LocalProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ScopeType;

/** The entry point. All commands inherit the help settings that are declared here. */
@Command(
    name = "rulemaker",
    description = "A high-availability cluster resource manager with rule-based policies.",
    scope = ScopeType.INHERIT,
    mixinStandardHelpOptions = true,
    sortOptions = false,
    synopsisSubcommandLabel = "COMMAND")
public final class Main {
  private Main() {}

  /** Runs a command and exits with one of the {@link ExitCodes}. */
  public static void main(String[] args) {
    runAndExit(args, Map.of());
  }

  /** Runs a built-in or additional command as the only task of this process. */
  public static void runAndExit(String[] args, Map<String, Class<?>> extraCommands) {
    Console console = Console.standard();
    startEarly(List.of(args), ConfinedPolicyCompiler.install(console::warn));
    if (args.length > 0 && args[0].equals(ToolCommand.NAME)) {
      System.exit(ToolCommand.run(List.of(args).subList(1, args.length), LocalProcess.current()));
    }
    int exitCode = run(args, console, extraCommands);
    if (exitCode == ExitCodes.OK && console.out().checkError() && !writesToPipe()) {
      console.warn("Cannot write to standard output: the output is incomplete.");
      exitCode = ExitCodes.CANNOT_WRITE;
    }
    System.exit(exitCode);
  }

  /** Starts the slowest part of a command on another core, before its arguments are parsed. */
  private static void startEarly(List<String> args, ConfinedPolicyCompiler compiler) {
    if (args.indexOf("replay") == 0) {
      Preloader.start();
    } else if (args.indexOf("policy") == 0 && args.indexOf("check") == 1) {
      compiler.startEarly();
    }
  }

  /** Returns whether standard output is a pipe, whose reader may stop early without an error. */
  private static boolean writesToPipe() {
    try {
      return Files.readSymbolicLink(Path.of("/proc/self/fd/1")).toString().startsWith("pipe:");
    } catch (IOException e) {
      return false;
    }
  }

  /** Runs a command and returns its exit code. */
  public static int run(String[] args, Console console) {
    return run(args, console, Map.of());
  }

  /** Runs a command against the given cluster and returns its exit code. */
  public static int run(String[] args, Console console, LiveConnector live) {
    return run(args, console, live, Map.of());
  }

  /**
   * Runs a built-in or additional command.
   *
   * @param extraCommands the classes of additional commands by name; their constructors receive a
   *     {@link Console}
   * @return the exit code
   */
  public static int run(String[] args, Console console, Map<String, Class<?>> extraCommands) {
    return run(args, console, MemberOptions::connect, extraCommands);
  }

  private static int run(
      String[] args, Console console, LiveConnector live, Map<String, Class<?>> extraCommands) {
    int exitCode;
    try {
      exitCode = execute(args, console, live, extraCommands);
    } catch (OutOfMemoryError e) {
      exitCode = ExitCodes.UNAVAILABLE;
      console.warn(
          "The input does not fit in the Java heap of %s MB. Set RULEMAKER_JAVA_OPTS=-Xmx8g."
              .formatted(Runtime.getRuntime().maxMemory() >> 20));
    }
    console.flush();
    return exitCode;
  }

  /**
   * Executes a command line. A leading {@code -f FILE} makes it operate on that file instead of the
   * running cluster.
   */
  private static int execute(
      String[] args, Console console, LiveConnector live, Map<String, Class<?>> extraCommands) {
    if (args.length == 1 && args[0].matches("(--)?version")) {
      console.line(Version.text()); // Initializing picocli would triple the time.
      return ExitCodes.OK;
    }
    boolean onFile = args.length > 1 && args[0].equals("-f");
    String[] words = onFile ? Arrays.copyOfRange(args, 2, args.length) : args;
    words = withHelpAsOption(words);
    LiveConnector source = onFile ? LiveConnector.onFile(Path.of(args[1])) : live;
    CommandLine commandLine = commandLine(words, console, source, extraCommands);
    return commandLine.execute(CommandRegistry.withDefaultSubcommand(commandLine, words));
  }

  /** Rewrites {@code help COMMAND} as {@code COMMAND --help}. */
  static String[] withHelpAsOption(String[] words) {
    return words.length > 0 && words[0].equals("help")
        ? Stream.concat(Stream.of(words).skip(1), Stream.of("--help")).toArray(String[]::new)
        : words;
  }

  /** Returns the model of all commands, from which the man pages are generated. */
  public static CommandLine allCommands(Console console) {
    return commandLine(new String[0], console, MemberOptions::connect, Map.of());
  }

  static CommandLine commandLine(
      String[] args, Console console, LiveConnector live, Map<String, Class<?>> extraCommands) {
    CommandFactory factory = new CommandFactory(console, live);
    CommandLine commandLine = new CommandLine(new Main(), factory);
    CommandRegistry.addTo(commandLine, args, extraCommands, factory);
    CommandOverview.install(commandLine, extraCommands.keySet());
    return CommandErrorHandling.prepare(commandLine, console);
  }
}
