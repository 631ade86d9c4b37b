package io.rulemaker.tools.fencing;

import io.rulemaker.agents.AgentEnvironment;
import io.rulemaker.agents.AgentSettings;
import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.agents.process.ProcessSpec;
import io.rulemaker.analysis.report.XmlNode;
import io.rulemaker.fencing.FenceAgents;
import io.rulemaker.tools.common.Agents;
import io.rulemaker.tools.common.CallingProcess;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.ToolOutput;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options of {@code stonith_admin} that run a fence agent outside the cluster. */
final class AgentOptions {
  @Option(
      names = {"-a", "--agent"},
      paramLabel = "AGENT",
      description = "Select the fence agent for --metadata or --validate.")
  private String agent;

  @Option(
      names = {"-o", "--option"},
      paramLabel = "NAME=VALUE",
      description = "With --validate, pass this parameter to the fence agent.")
  private Map<String, String> parameters = new LinkedHashMap<>();

  @Option(
      names = {"-e", "--env-option"},
      paramLabel = "NAME",
      description =
          "Like --option, but read the value from the environment variable OCF_RESKEY_NAME.")
  private List<String> inherited = new ArrayList<>();

  void printMetadata(CallingProcess process, ToolOutput output, long timeoutSeconds) {
    ProcessOutcome result = run(process, Map.of("action", "metadata"), timeoutSeconds);
    if (result.exitCode() != 0) {
      throw ExitStatus.ERROR.exception("Could not read the metadata of %s", agent);
    }
    String metadata = Agents.completeFenceMetadata(result.output());
    output.print(metadata);
    output.xml().add("metadata").cdata(metadata);
  }

  void validate(CallingProcess process, ToolOutput output, long timeoutSeconds, boolean quiet) {
    if (!Files.isExecutable(program(process))) {
      output.line("Validation of %1$s failed\nAgent %1$s not found", agent);
      output.xml().add("validate").set("agent", agent).set("valid", false);
      throw ExitStatus.NOSUCH.silentException();
    }
    Map<String, String> input = new LinkedHashMap<>(parameters);
    for (String name : inherited) {
      input.put(
          name,
          process
              .variable("OCF_RESKEY_" + name)
              .orElseThrow(() -> ExitStatus.USAGE.exception("OCF_RESKEY_%s is not set", name)));
    }
    input.keySet().removeIf(name -> name.startsWith("pcmk_")); // These are for the cluster.
    // The cluster supplies the target, but an agent that takes none would warn about it.
    String metadata = run(process, Map.of("action", "metadata"), timeoutSeconds).output();
    Stream.of("plug", "port")
        .filter(name -> metadata.contains("<parameter name=\"" + name + "\""))
        .findFirst()
        .ifPresent(name -> input.putIfAbsent(name, "node1"));
    input.put("action", "validate-all");
    ProcessOutcome result = run(process, input, timeoutSeconds);
    boolean valid = result.exitCode() == 0;
    XmlNode command =
        output.xml().add("validate").set("agent", agent).set("valid", valid).add("command");
    command.set("code", result.exitCode());
    if (!quiet) {
      output.line("Validation of %s %s", agent, valid ? "succeeded" : "failed");
      printStream("stdout", result.output(), output, command);
      printStream("stderr", result.errors(), output, command);
    }
    if (!valid) {
      throw ExitStatus.ERROR.silentException();
    }
  }

  private static void printStream(String name, String text, ToolOutput output, XmlNode command) {
    if (!text.isEmpty()) {
      output.line(text);
      command.add("output").set("source", name).text(text);
    }
  }

  private Path program(CallingProcess caller) {
    if (agent == null || !agent.startsWith("fence_") || !FenceAgents.isName(agent)) {
      throw ExitStatus.USAGE.exception("Specify a fence_* agent with --agent");
    }
    caller.requireOwnProcess();
    return Path.of(AgentSettings.FENCE_AGENTS.toString(), agent);
  }

  private ProcessOutcome run(
      CallingProcess caller, Map<String, String> input, long timeoutSeconds) {
    StringBuilder lines = new StringBuilder();
    input.forEach((name, value) -> lines.append(name + "=" + value.replace('\n', ' ') + "\n"));
    List<String> command = List.of(program(caller).toString());
    ProcessOutcome outcome =
        Agents.run(
            new ProcessSpec(
                command,
                AgentEnvironment.fence(Map.of()),
                lines.toString(),
                timeoutSeconds * 1000));
    return switch (outcome.ending()) {
      case EXITED -> outcome;
      case TIMED_OUT -> throw ExitStatus.TIMEOUT.exception("%s did not finish in time", agent);
      case NOT_STARTED ->
          throw ExitStatus.NOSUCH.exception("Agent %s not found or not executable", agent);
    };
  }
}
