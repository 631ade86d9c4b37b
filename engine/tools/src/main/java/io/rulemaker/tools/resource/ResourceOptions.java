package io.rulemaker.tools.resource;

import io.rulemaker.cib.value.Durations;
import io.rulemaker.tools.common.ExitStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** The options that qualify a command of {@code crm_resource}. */
final class ResourceOptions {
  @Option(
      names = {"-r", "--resource"},
      paramLabel = "ID",
      description = "ID of the resource to query or change.")
  String resource;

  @Option(
      names = {"-N", "--node", "-H", "--host-uname"},
      paramLabel = "NAME",
      description = "Name of the node to which the command applies.")
  String node;

  @Option(
      names = {"-Q", "--quiet"},
      description = "Print only results and errors.")
  boolean quiet;

  @Option(
      names = {"-V", "--verbose"},
      description = "Enable the agent's debug output. Specify twice to also trace its commands.")
  boolean[] verbose = {};

  @Option(
      names = {"-f", "--force"},
      description =
          "Skip safety checks, and act on the named resource instead of its group or clone.")
  boolean force;

  @Option(
      names = "--all",
      description = "With --list-options, also print the advanced options. XML always has them.")
  boolean all;

  @Option(
      names = "--recursive",
      description =
          "With --constraints or --set-parameter --meta, also include colocated resources.")
  boolean recursive;

  @Option(
      names = {"-t", "--resource-type"},
      paramLabel = "ELEMENT",
      description =
          "With --delete or --set-property, the resource's XML element name, such as primitive.")
  String type;

  @Option(
      names = {"-v", "--parameter-value"},
      paramLabel = "VALUE",
      description = "Specify the new value for --set-parameter or --set-property.")
  String value;

  @Option(
      names = {"-s", "--set-name"},
      paramLabel = "ID",
      description = "Select the attribute set that holds the parameter.")
  String setId;

  @Option(
      names = {"-i", "--nvpair"},
      paramLabel = "ID",
      description = "Select the parameter's name-value pair by its XML ID.")
  String pairId;

  @Option(
      names = {"-e", "--expired"},
      description = "With --clear, remove only expired constraints.")
  boolean expired;

  @Option(
      names = {"-u", "--lifetime"},
      paramLabel = "DURATION",
      description = "Expire the move or ban constraint after this ISO 8601 duration.")
  String lifetime;

  @Option(
      names = {"--promoted", "--master"},
      description = "Move or ban only the promoted role.")
  boolean promoted;

  @Option(
      names = {"-n", "--operation"},
      paramLabel = "NAME",
      description = "With --cleanup, clear only the failures of this operation.")
  String operation;

  @Option(
      names = {"-I", "--interval"},
      paramLabel = "TIME",
      description = "Interval of the operation given by --operation (default: 0).")
  String interval;

  @Option(
      names = {"-T", "--timeout"},
      paramLabel = "TIME",
      description = "Set the timeout of --wait, --restart and agent calls.")
  String timeout;

  @Option(
      names = "--class",
      paramLabel = "STANDARD",
      description = "Standard of the agent given by --agent, such as ocf.")
  String standard;

  @Option(
      names = "--provider",
      paramLabel = "NAME",
      description = "Provider of the agent given by --agent, such as heartbeat.")
  String provider;

  @Option(
      names = "--agent",
      paramLabel = "TYPE",
      description = "Run this agent directly instead of the agent of a configured resource.")
  String agent;

  @Option(
      names = "--option",
      paramLabel = "NAME=VALUE",
      description = "Pass this parameter to the agent given by --agent.")
  List<String> agentParameters = new ArrayList<>();

  @CommandLine.Parameters(
      paramLabel = "NAME=VALUE",
      description =
          "With --digests, --validate or --force-*, override the value of a resource parameter.")
  List<String> operands = new ArrayList<>();

  /** The kind of attribute set that -g, -p and -d use. */
  String setTag = Attributes.PARAMETERS;

  @Option(
      names = {"-m", "--meta"},
      description = "Get, set or delete a meta-attribute instead of a parameter.")
  void meta(boolean selected) {
    setTag = selected ? Attributes.META : setTag;
  }

  @Option(
      names = {"-z", "--utilization"},
      description = "Get, set or delete a utilization attribute instead of a parameter.")
  void utilization(boolean selected) {
    setTag = selected ? "utilization" : setTag;
  }

  @Option(
      names = "--element",
      description = "Get, set or delete an XML attribute of the resource instead of a parameter.")
  void element(boolean selected) {
    setTag = selected ? Attributes.ELEMENT : setTag;
  }

  boolean namesAgent() {
    return standard != null || provider != null || agent != null;
  }

  Map<String, String> overrides() {
    return pairs(operands);
  }

  /** Returns the time limit in ms, if there is a positive one. */
  Optional<Long> timeoutMs() {
    return Optional.ofNullable(timeout)
        .map(
            text ->
                Durations.timeout(text)
                    .orElseThrow(() -> ExitStatus.USAGE.exception("Invalid timeout: %s", text)))
        .filter(ms -> ms > 0);
  }

  static Map<String, String> pairs(List<String> words) {
    Map<String, String> pairs = new LinkedHashMap<>();
    for (String word : words) {
      String[] parts = word.split("=", 2);
      if (parts.length < 2 || parts[0].isEmpty()) {
        throw ExitStatus.USAGE.exception("Error parsing '%s' as a name=value pair", word);
      }
      pairs.put(parts[0], parts[1]);
    }
    return pairs;
  }
}
