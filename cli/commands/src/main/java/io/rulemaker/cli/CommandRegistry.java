package io.rulemaker.cli;

import io.rulemaker.cli.cluster.ClusterCommand;
import io.rulemaker.cli.demo.DemoCommand;
import io.rulemaker.cli.live.AgentsCommand;
import io.rulemaker.cli.live.ClusterPolicies;
import io.rulemaker.cli.live.ConfigureCommand;
import io.rulemaker.cli.live.ConfigureHistory;
import io.rulemaker.cli.live.ConfigureIds;
import io.rulemaker.cli.live.DefineCommand;
import io.rulemaker.cli.live.FenceCommand;
import io.rulemaker.cli.live.IncidentCommand;
import io.rulemaker.cli.live.IntegrationCommand;
import io.rulemaker.cli.live.MemberCommands;
import io.rulemaker.cli.live.NodeCommand;
import io.rulemaker.cli.live.PropertyCommand;
import io.rulemaker.cli.live.QuorumCommand;
import io.rulemaker.cli.live.RecipeCommand;
import io.rulemaker.cli.live.RecordCommand;
import io.rulemaker.cli.live.ReportCommand;
import io.rulemaker.cli.live.ResourceCommand;
import io.rulemaker.cli.live.ResourcePlacement;
import io.rulemaker.cli.live.ResourceRequests;
import io.rulemaker.cli.live.StatusCommand;
import io.rulemaker.cli.live.TicketCommand;
import io.rulemaker.cli.node.NodeServiceCommands;
import io.rulemaker.cli.node.WitnessCommand;
import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IFactory;

/**
 * The registry of all commands. Only the requested command is instantiated, because reading the
 * annotations of all of them takes longer than most commands take to run.
 */
final class CommandRegistry {
  private static final List<String> NAMES =
      List.of(
          "status",
          "resource",
          "node",
          "property",
          "configure",
          "fence",
          "incident",
          "integration",
          "ticket",
          "agent",
          "recipe",
          "quorum",
          "record",
          "report",
          "simulate",
          "replay",
          "explore",
          "explain",
          "verify",
          "survive",
          "compare",
          "policy",
          "cluster",
          "witness",
          "demo",
          "completion",
          "warm-up");

  /** The subcommands that list the objects of a command group, in order of preference. */
  private static final List<String> LISTINGS = List.of("list", "show", "history");

  private CommandRegistry() {}

  /**
   * Registers the command named by the first argument. Registers all commands if the arguments name
   * an unknown command, so that the error can suggest one, and for {@code completion}.
   *
   * @param extraCommands additional commands that are not in this registry, by name
   */
  static void addTo(
      CommandLine root, String[] args, Map<String, Class<?>> extraCommands, IFactory factory) {
    String first = args.length == 0 ? "" : args[0];
    if (first.equals("--version") || first.equals("-V")) {
      return;
    }
    List<String> names = new ArrayList<>(NAMES);
    names.addAll(extraCommands.keySet());
    if (names.contains(first) && !first.equals("completion")) {
      add(root, first, args.length > 1 ? args[1] : "", extraCommands, factory);
      List<CommandLine> path = resolve(root, args);
      int depth = path.size() - 1;
      if (path.get(depth).getSubcommands().isEmpty()
          || depth == args.length
          || args[depth].startsWith("-")) {
        return;
      }
      names.remove(first);
    }
    names.forEach(name -> add(root, name, "", extraCommands, factory));
  }

  private static void add(
      CommandLine root,
      String name,
      String subcommand,
      Map<String, Class<?>> extraCommands,
      IFactory factory) {
    Class<?> extra = extraCommands.get(name);
    root.addSubcommand(
        name, extra == null ? create(name, subcommand, factory) : new CommandLine(extra, factory));
  }

  /** Returns the root, followed by each command that the leading arguments name. */
  private static List<CommandLine> resolve(CommandLine root, String[] args) {
    List<CommandLine> path = new ArrayList<>(List.of(root));
    for (String word : args) {
      CommandLine next = path.get(path.size() - 1).getSubcommands().get(word);
      if (next == null) {
        break;
      }
      path.add(next);
    }
    return path;
  }

  /**
   * Returns the arguments, with the subcommand that lists objects inserted if they name only a
   * command group. Requests for help are returned unchanged.
   */
  static String[] withDefaultSubcommand(CommandLine root, String[] args) {
    List<CommandLine> path = resolve(root, args);
    int depth = path.size() - 1;
    CommandLine command = path.get(depth);
    List<String> words = new ArrayList<>(List.of(args));
    Optional<String> listing =
        LISTINGS.stream().filter(command.getSubcommands()::containsKey).findFirst();
    // A group has no options of its own, except those for help.
    if (listing.isPresent()
        && (depth == args.length
            || (args[depth].startsWith("-")
                && !command.getCommandSpec().optionsMap().containsKey(args[depth])))) {
      words.add(depth, listing.get());
    }
    return words.toArray(String[]::new);
  }

  /**
   * Creates a command. A group that sets {@code addMethodSubcommands = false} gets only the
   * requested subcommand, or all of them if none has that name.
   */
  private static CommandLine create(String name, String subcommand, IFactory factory) {
    List<Class<?>> classes = classes(name);
    CommandLine command = new CommandLine(classes.get(0), factory);
    if (!classes.get(0).getAnnotation(Command.class).addMethodSubcommands()) {
      List<Class<?>> nested = name.equals("cluster") ? ClusterCommand.SUBCOMMANDS : List.of();
      Optional<AnnotatedElement> requested =
          Stream.<AnnotatedElement>concat(
                  nested.stream(),
                  classes.stream()
                      .flatMap(part -> CommandLine.getCommandMethods(part, null).stream()))
              .filter(each -> each.getAnnotation(Command.class).name().equals(subcommand))
              .findFirst();
      if (requested.isPresent()) {
        return command.addSubcommand(new CommandLine(requested.get(), factory));
      }
      nested.forEach(type -> command.addSubcommand(new CommandLine(type, factory)));
      CommandLine.getCommandMethods(classes.get(0), null)
          .forEach(method -> command.addSubcommand(new CommandLine(method, factory)));
    }
    for (Class<?> part : classes.subList(1, classes.size())) {
      Collection<CommandLine> subcommands =
          new CommandLine(part, factory).getSubcommands().values();
      // picocli lists a subcommand once per alias, so remove the duplicates.
      subcommands.stream().distinct().forEach(command::addSubcommand);
    }
    if (name.equals("configure")) {
      DefineCommand.addTo(command, factory);
    }
    return command;
  }

  /**
   * Returns the class of a command, followed by the classes that add subcommands to it. The
   * subcommand methods of the additional classes must be static, because picocli would otherwise
   * invoke them on an instance of the first class.
   */
  private static List<Class<?>> classes(String name) {
    return switch (name) {
      case "agent" -> List.of(AgentsCommand.class);
      case "cluster" -> List.of(ClusterCommand.class, MemberCommands.class);
      case "compare" -> List.of(CompareCommand.class);
      case "completion" -> List.of(CompletionCommand.class);
      case "configure" ->
          List.of(ConfigureCommand.class, ConfigureIds.class, ConfigureHistory.class);
      case "demo" -> List.of(DemoCommand.class);
      case "explain" -> List.of(ExplainCommand.class);
      case "explore" -> List.of(ExploreCommand.class);
      case "fence" -> List.of(FenceCommand.class);
      case "incident" -> List.of(IncidentCommand.class);
      case "integration" -> List.of(IntegrationCommand.class);
      case "node" -> List.of(NodeCommand.class, NodeServiceCommands.class);
      case "policy" -> List.of(PolicyCommand.class, ClusterPolicies.class);
      case "property" -> List.of(PropertyCommand.class);
      case "quorum" -> List.of(QuorumCommand.class);
      case "recipe" -> List.of(RecipeCommand.class);
      case "record" -> List.of(RecordCommand.class);
      case "replay" -> List.of(ReplayCommand.class);
      case "report" -> List.of(ReportCommand.class);
      case "resource" ->
          List.of(ResourceCommand.class, ResourcePlacement.class, ResourceRequests.class);
      case "simulate" -> List.of(SimulateCommand.class);
      case "status" -> List.of(StatusCommand.class);
      case "survive" -> List.of(SurviveCommand.class);
      case "ticket" -> List.of(TicketCommand.class);
      case "verify" -> List.of(VerifyCommand.class);
      case "warm-up" -> List.of(WarmUpCommand.class);
      case "witness" -> List.of(WitnessCommand.class);
      default -> throw new IllegalArgumentException("Unknown command " + name);
    };
  }
}
