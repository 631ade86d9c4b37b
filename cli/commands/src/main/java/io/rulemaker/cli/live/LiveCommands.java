package io.rulemaker.cli.live;

import io.rulemaker.cib.crmsh.CrmshLoader;
import java.util.LinkedHashSet;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.IFactory;

/** The commands for the running cluster. */
public final class LiveCommands {
  /** The command names. */
  public static final List<String> NAMES =
      List.of(
          "status",
          "resource",
          "node",
          "property",
          "attribute",
          "configure",
          "config",
          "fence",
          "incident",
          "integration",
          "ticket",
          "constraint",
          "stonith",
          "alert",
          "acl",
          "tag",
          "agent",
          "recipe",
          "quorum",
          "record",
          "report");

  private LiveCommands() {}

  /**
   * Returns the classes that implement a command, without loading those of other commands.
   * Subcommands must be static methods, because an instance method would be invoked on an instance
   * of the first class.
   *
   * @return the command's own class, followed by the classes that contribute subcommands; null if
   *     there is none
   */
  public static List<Class<?>> classes(String name) {
    return switch (name) {
      case "status" -> List.of(StatusCommand.class);
      case "resource" ->
          List.of(ResourceCommand.class, ResourcePlacement.class, ResourceRequests.class);
      case "node" -> List.of(NodeCommand.class);
      case "property" -> List.of(PropertyCommand.class);
      case "attribute" -> List.of(AttributeCommand.class);
      case "configure" ->
          List.of(
              ConfigureCommand.class,
              ConfigureIds.class,
              ConfigureObjects.class,
              ConfigureHistory.class);
      case "config" -> List.of(ConfigCommand.class);
      case "fence" -> List.of(FenceCommand.class);
      case "incident" -> List.of(IncidentCommand.class);
      case "integration" -> List.of(IntegrationCommand.class);
      case "ticket" -> List.of(TicketCommand.class);
      case "agent" -> List.of(AgentsCommand.class);
      case "recipe" -> List.of(RecipeCommand.class);
      case "quorum" -> List.of(QuorumCommand.class);
      case "record" -> List.of(RecordCommand.class);
      case "report" -> List.of(ReportCommand.class);
      case "policy" -> List.of(ClusterPolicies.class);
      default -> null;
    };
  }

  /** Creates a command that has no dedicated class; returns null for commands that have one. */
  public static CommandLine make(String name, IFactory factory) {
    return switch (name) {
      case "constraint", "stonith", "alert", "acl", "tag" -> PcsCommand.subject(name, factory);
      default -> null;
    };
  }

  /** Builds a command with the subcommands of all the given classes. */
  public static CommandLine assemble(List<Class<?>> classes, IFactory factory) {
    CommandLine command = new CommandLine(classes.get(0), factory);
    for (Class<?> part : classes.subList(1, classes.size())) {
      CommandLine partCommands = new CommandLine(part, factory);
      for (CommandLine sub : new LinkedHashSet<>(partCommands.getSubcommands().values())) {
        command.addSubcommand(sub);
      }
    }
    addClassSubcommands(command, factory);
    return command;
  }

  /** Adds the subcommands that are not methods. */
  private static void addClassSubcommands(CommandLine command, IFactory factory) {
    if (command.getCommandName().equals("resource")) {
      PcsCommand.addTo(command, factory);
    }
    if (command.getCommandName().equals("configure")) {
      for (String verb : CrmshLoader.VERBS) {
        command.addSubcommand(verb, DefineCommand.make(verb, factory));
      }
    }
  }
}
