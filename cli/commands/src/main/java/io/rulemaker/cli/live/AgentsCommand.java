package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;
import static io.rulemaker.admin.common.AdminException.Kind.NOT_FOUND;

import io.rulemaker.admin.agent.InstalledAgents;
import io.rulemaker.agents.metadata.AgentMetadata;
import io.rulemaker.agents.metadata.MetadataException;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.console.Output;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** Shows the agents installed on this machine and their parameters. */
@Command(
    name = "agent",
    scope = ScopeType.INHERIT,
    description = "Show the agents installed on this machine and their parameters.",
    exitCodeList = {LiveExitCodes.DONE, LiveExitCodes.USAGE, LiveExitCodes.NO_SUCH_THING})
public final class AgentsCommand {

  @Command(name = "classes", description = "List the agent classes and OCF providers.")
  void classes(@Mixin Output output) {
    try (InstalledAgents agents = InstalledAgents.standard()) {
      output.list(
          InstalledAgents.STANDARDS.stream()
              .map(
                  name -> new AgentClass(name, name.equals("ocf") ? agents.providers() : List.of()))
              .toList(),
          AgentClass::line);
    }
  }

  /** An agent class. Only {@code ocf} has providers. */
  record AgentClass(String name, List<String> providers) {
    String line() {
      return providers.isEmpty() ? name : name + " / " + String.join(" ", providers);
    }
  }

  @Command(
      name = "providers",
      description = "List all OCF providers, or those that provide a given agent.")
  void providers(
      @Mixin Output output,
      @Parameters(
              arity = "0..1",
              paramLabel = "AGENT",
              description = "OCF agent whose providers to list, such as IPaddr2.")
          String type) {
    try (InstalledAgents agents = InstalledAgents.standard()) {
      output.list(
          agents.providers().stream()
              .filter(each -> type == null || agents.list("ocf", each).contains(type))
              .toList());
    }
  }

  @Command(
      name = "list",
      description =
          "List the agents of a class (ocf, lsb, systemd, stonith), or the OCF agents whose name"
              + " contains the given text.")
  void list(
      @Mixin Output output,
      @Parameters(
              index = "0",
              arity = "0..1",
              paramLabel = "CLASS[:PROVIDER]",
              description =
                  "Agent class to list, or text to search for in OCF agent names (default: ocf).")
          String named,
      @Parameters(
              index = "1",
              arity = "0..1",
              paramLabel = "PROVIDER",
              description = "List only the agents of this OCF provider, such as heartbeat.")
          String of) {
    String[] parts = (named == null ? "ocf" : named).split(":", 2);
    String provider = parts.length > 1 ? parts[1] : of;
    try (InstalledAgents agents = InstalledAgents.standard()) {
      if (InstalledAgents.STANDARDS.contains(parts[0])) {
        boolean allProviders = provider == null && parts[0].equals("ocf");
        Set<String> names = new TreeSet<>();
        for (String each :
            allProviders ? agents.providers() : List.of(Objects.toString(provider, ""))) {
          names.addAll(agents.list(parts[0], each));
        }
        output.list(List.copyOf(names));
        return;
      }
      List<String> found = find(agents, parts[0]);
      if (found.isEmpty()) {
        throw INVALID_ARGUMENT.exception(
            "No agent class or OCF agent matches '%s'. The classes are %s.",
            parts[0], InstalledAgents.STANDARDS);
      }
      output.list(found);
    }
  }

  /** Returns the OCF agents whose name contains the text. */
  private static List<String> find(InstalledAgents agents, String text) {
    List<String> found = new ArrayList<>();
    for (String provider : agents.providers()) {
      agents.list("ocf", provider).stream()
          .filter(name -> name.toLowerCase(Locale.ROOT).contains(text.toLowerCase(Locale.ROOT)))
          .forEach(name -> found.add("ocf:" + provider + ":" + name));
    }
    return found;
  }

  @Command(
      name = "info",
      aliases = {"meta", "describe"},
      description = "Show an agent's description, parameters and defaults.")
  void info(
      @Mixin Output output,
      @Parameters(
              paramLabel = "AGENT",
              description = "Agent to describe, such as ocf:heartbeat:IPaddr2.")
          String name) {
    AgentId agent = parse(name);
    try (InstalledAgents agents = InstalledAgents.standard()) {
      if (agents.lacks(agent)) {
        throw NOT_FOUND.exception(
            "Agent '%s' is not installed on this machine. See 'rulemaker agent list'.", agent);
      }
      if (!agents.hasParameterMetadata(agent)) {
        output.show(Map.of("parameters", List.of()), agent + " takes no parameters");
        return;
      }
      AgentMetadata metadata = agents.metadata(agent);
      output.show(metadata, () -> print(output.console, agent, metadata));
    } catch (MetadataException e) {
      throw INVALID_INPUT.exception(e);
    }
  }

  private static AgentId parse(String name) {
    String defaultPrefix = name.startsWith("fence_") ? "stonith:" : "ocf:heartbeat:";
    try {
      return AgentId.parse(name.contains(":") ? name : defaultPrefix + name);
    } catch (IllegalArgumentException e) {
      throw INVALID_ARGUMENT.exception(e);
    }
  }

  private static void print(Console console, AgentId agent, AgentMetadata metadata) {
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
