package io.rulemaker.cli;

import io.rulemaker.cli.cluster.ClusterCommand;
import io.rulemaker.cli.live.LiveCommands;
import io.rulemaker.cli.live.MakePatchCommand;
import io.rulemaker.cli.node.NodeServiceCommands;
import io.rulemaker.cli.node.ToolCommand;
import io.rulemaker.cli.node.WitnessCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.IFactory;

/**
 * The registry of all commands. Only the requested command is instantiated, because reading the
 * annotations of all of them takes longer than most commands take to run.
 */
final class CommandRegistry {
  private static final List<String> OFFLINE =
      List.of(
          "simulate",
          "replay",
          "explain",
          "verify",
          "survive",
          "compare",
          "policy",
          "cluster",
          "witness",
          "completion",
          "make-patch",
          "tool",
          "warm-up");

  private CommandRegistry() {}

  /**
   * Registers the command named by the first argument. Registers all commands if that argument
   * names none, or names one that needs all of them, such as {@code completion}.
   *
   * @param extraCommands additional commands that are not in this table, by name
   */
  static void addTo(
      CommandLine root, String[] args, Map<String, Class<?>> extraCommands, IFactory factory) {
    String first = args.length == 0 ? "" : args[0];
    if (first.equals("--version") || first.equals("-V")) {
      return;
    }
    List<String> names = new ArrayList<>(LiveCommands.NAMES);
    names.addAll(OFFLINE);
    names.addAll(extraCommands.keySet());
    boolean singleCommand = names.contains(first) && !first.equals("completion");
    for (String name : singleCommand ? List.of(first) : names) {
      Class<?> extraCommand = extraCommands.get(name);
      root.addSubcommand(
          name,
          extraCommand == null ? make(name, factory) : new CommandLine(extraCommand, factory));
    }
  }

  private static CommandLine make(String name, IFactory factory) {
    CommandLine special = LiveCommands.make(name, factory);
    if (special != null) {
      return special;
    }
    CommandLine command = LiveCommands.assemble(classes(name), factory);
    command.setStopAtPositional(name.equals("tool")); // the remaining arguments belong to the tool
    return command;
  }

  private static List<Class<?>> parts(List<Class<?>> classes, List<Class<?>> extraCommands) {
    List<Class<?>> all = new ArrayList<>(classes);
    all.addAll(extraCommands);
    return all;
  }

  private static List<Class<?>> classes(String name) {
    return switch (name) {
      case "simulate" -> List.of(SimulateCommand.class);
      case "replay" -> List.of(ReplayCommand.class);
      case "explain" -> List.of(ExplainCommand.class);
      case "verify" -> List.of(VerifyCommand.class);
      case "survive" -> List.of(SurviveCommand.class);
      case "compare" -> List.of(CompareCommand.class);
      case "policy" -> parts(List.of(PolicyCommand.class), LiveCommands.classes(name));
      case "witness" -> List.of(WitnessCommand.class);
      case "cluster" -> List.of(ClusterCommand.class);
      case "completion" -> List.of(CompletionCommand.class);
      case "make-patch" -> List.of(MakePatchCommand.class);
      case "tool" -> List.of(ToolCommand.class);
      case "warm-up" -> List.of(WarmUpCommand.class);
      case "node" -> parts(LiveCommands.classes(name), List.of(NodeServiceCommands.class));
      default -> LiveCommands.classes(name);
    };
  }
}
