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

  @Command(
      name = "show",
      aliases = {"list", "info"},
      description =
          "List the installed agents. Given the name of one agent, show its description, parameters"
              + " and defaults instead.")
  void show(
      @Mixin Output output,
      @Parameters(
              arity = "0..1",
              paramLabel = "NAME",
              defaultValue = "ocf",
              description =
                  "Class to list (ocf, lsb, service, systemd or stonith), ocf:PROVIDER, an agent"
                      + " such as ocf:heartbeat:IPaddr2, or text to search for in the names of OCF"
                      + " agents (default: ${DEFAULT-VALUE}).")
          String name) {
    try (InstalledAgents agents = InstalledAgents.standard()) {
      if (InstalledAgents.STANDARDS.contains(name)) {
        output.list(list(agents, name));
      } else if (name.matches("ocf:[^:]+")) {
        output.list(search(agents, name + ":"));
      } else if (!name.contains(":") && agents.lacks(parse(name))) {
        output.list(search(agents, name));
      } else {
        describe(output, agents, parse(name));
      }
    } catch (MetadataException e) {
      throw INVALID_INPUT.exception(e);
    }
  }

  /** Returns the full names of the agents of a class. */
  private static List<String> list(InstalledAgents agents, String standard) {
    List<String> names = new ArrayList<>();
    if (standard.equals("ocf")) {
      for (String provider : agents.providers()) {
        agents.list(standard, provider).forEach(type -> names.add("ocf:" + provider + ":" + type));
      }
    } else {
      agents.list(standard, "").forEach(type -> names.add(standard + ":" + type));
    }
    return names.stream().sorted().toList();
  }

  /** Returns the OCF agents whose full name contains the text, and fails if there are none. */
  private static List<String> search(InstalledAgents agents, String text) {
    String wanted = text.toLowerCase(Locale.ROOT);
    List<String> found =
        list(agents, "ocf").stream()
            .filter(name -> name.toLowerCase(Locale.ROOT).contains(wanted))
            .toList();
    if (found.isEmpty()) {
      throw NOT_FOUND.exception(
          "No agent on this machine matches '%s'. See 'rulemaker agent list CLASS'; the classes are"
              + " %s.",
          text, InstalledAgents.STANDARDS);
    }
    return found;
  }

  private static void describe(Output output, InstalledAgents agents, AgentId agent)
      throws MetadataException {
    if (agents.lacks(agent)) {
      throw NOT_FOUND.exception(
          "Agent '%s' is not installed on this machine. See 'rulemaker agent list'.", agent);
    } else if (agents.hasParameterMetadata(agent)) {
      AgentMetadata metadata = agents.metadata(agent);
      output.show(metadata, () -> print(output.console, agent, metadata));
    } else {
      output.show(Map.of("parameters", List.of()), agent + " takes no parameters");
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
