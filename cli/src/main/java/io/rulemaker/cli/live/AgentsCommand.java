package io.rulemaker.cli.live;

import io.rulemaker.agents.metadata.AgentMetadata;
import io.rulemaker.agents.metadata.MetadataException;
import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.port.AgentId;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** Shows the agents installed on this machine and their parameters. */
@Command(
    name = "agent",
    scope = ScopeType.INHERIT,
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Show the agents installed on this machine and their parameters.",
    exitCodeList = {LiveExitCodes.DONE, LiveExitCodes.USAGE, LiveExitCodes.NO_SUCH_THING})
public final class AgentsCommand {
  private final Console console;

  public AgentsCommand(Console console) {
    this.console = console;
  }

  @Command(name = "classes", description = "List the agent classes and OCF providers.")
  void classes() {
    try (InstalledAgents agents = InstalledAgents.standard()) {
      for (String standard : InstalledAgents.STANDARDS) {
        console.line(
            standard.equals("ocf") ? "ocf / " + String.join(" ", agents.providers()) : standard);
      }
    }
  }

  @Command(
      name = "providers",
      description = "List all OCF providers, or those that provide a given agent.")
  void providers(@Parameters(arity = "0..1", paramLabel = "AGENT") String type) {
    try (InstalledAgents agents = InstalledAgents.standard()) {
      for (String provider : agents.providers()) {
        if (type == null || agents.list("ocf", provider).contains(type)) {
          console.line(provider);
        }
      }
    }
  }

  @Command(
      name = "list",
      description =
          "List the agents of a class (ocf, lsb, systemd, stonith), or the OCF agents"
              + " whose name contains the given text.")
  void list(
      @Parameters(index = "0", arity = "0..1", paramLabel = "CLASS[:PROVIDER]") String named,
      @Parameters(index = "1", arity = "0..1", paramLabel = "PROVIDER") String of)
      throws CommandFailure {
    String[] parts = (named == null ? "ocf" : named).split(":", 2);
    String provider = parts.length > 1 ? parts[1] : of;
    if (!InstalledAgents.STANDARDS.contains(parts[0]) && find(parts[0].toLowerCase(Locale.ROOT))) {
      return;
    }
    if (!InstalledAgents.STANDARDS.contains(parts[0])) {
      throw new CommandFailure(
          ExitCodes.USAGE,
          "there is no class [" + parts[0] + "]; there are " + InstalledAgents.STANDARDS);
    }
    try (InstalledAgents agents = InstalledAgents.standard()) {
      List<String> providers =
          provider != null || !parts[0].equals("ocf")
              ? List.of(provider == null ? "" : provider)
              : agents.providers();
      TreeSet<String> names = new TreeSet<>();
      providers.forEach(each -> names.addAll(agents.list(parts[0], each)));
      names.forEach(console::line);
    }
  }

  /** Prints the OCF agents whose name contains the text, and returns whether there were any. */
  private boolean find(String text) {
    boolean found = false;
    try (InstalledAgents agents = InstalledAgents.standard()) {
      for (String provider : agents.providers()) {
        for (String name : agents.list("ocf", provider)) {
          if (name.toLowerCase(Locale.ROOT).contains(text)) {
            console.line("ocf:" + provider + ":" + name);
            found = true;
          }
        }
      }
    }
    return found;
  }

  @Command(
      name = "info",
      aliases = {"meta", "describe"},
      description = "Show an agent's description, parameters and defaults.")
  void info(@Parameters(paramLabel = "AGENT") String name) throws CommandFailure {
    AgentId agent;
    try {
      boolean device = name.startsWith("fence_");
      agent =
          AgentId.parse(
              name.contains(":") ? name : (device ? "stonith:" : "ocf:heartbeat:") + name);
    } catch (IllegalArgumentException e) {
      throw new CommandFailure(ExitCodes.USAGE, e.getMessage(), e);
    }
    try (InstalledAgents agents = InstalledAgents.standard()) {
      if (agents.lacks(agent)) {
        throw new CommandFailure(
            ExitCodes.NO_SUCH_THING,
            "agent [" + agent + "] is not installed here; 'rulemaker agent list' shows what is");
      }
      if (!agents.hasParameterMetadata(agent)) {
        console.line(agent + " takes no parameters");
        return;
      }
      print(agent, agents.metadata(agent));
    } catch (MetadataException e) {
      throw new CommandFailure(ExitCodes.BAD_INPUT, e.getMessage(), e);
    }
  }

  private void print(AgentId agent, AgentMetadata metadata) {
    console.line(agent + (metadata.summary().isEmpty() ? "" : ": " + metadata.summary()));
    console.line("");
    console.line("Parameters (*: required, []: default):");
    for (AgentMetadata.Parameter parameter : metadata.parameters()) {
      String value = parameter.defaultValue();
      console.line(
          parameter.name()
              + (parameter.required() ? "*" : "")
              + (value == null || value.isEmpty() ? "" : " [" + value + "]")
              + (parameter.deprecated() ? " (deprecated)" : "")
              + (parameter.summary().isEmpty() ? "" : ": " + parameter.summary()));
    }
    console.line("");
    console.line("Operations:");
    for (AgentMetadata.Operation action : metadata.actions()) {
      console.line(
          action.name()
              + (action.interval() == null ? "" : " interval=" + action.interval())
              + (action.timeout() == null ? "" : " timeout=" + action.timeout()));
    }
  }
}
