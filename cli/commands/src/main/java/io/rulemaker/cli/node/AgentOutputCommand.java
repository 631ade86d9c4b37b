package io.rulemaker.cli.node;

import static io.rulemaker.admin.common.AdminException.Kind.NOT_FOUND;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cli.console.Output;
import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.node.execution.AgentLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows the output of a resource's agent on this host. */
@Command(
    name = "output",
    description =
        "Show the saved output of a resource's agent on this host, with the time, action and exit"
            + " code of each call. The service log also contains this output.",
    exitCodeList = {
      "0:success",
      "65:the saved output cannot be read",
      "78:node.yaml is invalid",
      "105:this host has no saved output for the resource"
    })
public final class AgentOutputCommand implements Callable<Integer> {

  @Mixin private Output output;

  @Parameters(
      index = "0",
      paramLabel = "RESOURCE",
      description = "Resource whose agent output to show.")
  private String resource;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "ACTION",
      description = "Show only the output of this action, such as start.")
  private String task;

  @Mixin private NodeConfigOption nodeConfig;

  @Override
  public Integer call() throws CommandFailure {
    Path directory = nodeConfig.read().agentLogs();
    Path logFile = AgentLog.file(directory, resource);
    if (!Files.exists(logFile)) {
      throw NOT_FOUND.exception(
          "This host has no saved output for '%s', only for %s. Specify a primitive, not its group"
              + " or clone, and run the command on the node where it ran.",
          resource, AgentLog.resources(directory));
    }
    try {
      List<String> lines = new ArrayList<>();
      if (Files.exists(AgentLog.old(logFile))) {
        select(Files.readString(AgentLog.old(logFile)), lines);
      }
      select(Files.readString(logFile), lines);
      output.list(lines);
      return ExitCodes.OK;
    } catch (IOException e) {
      throw AdminException.cannotRead(logFile, e);
    }
  }

  private void select(String text, List<String> lines) {
    boolean shown = false;
    for (String line : text.lines().toList()) {
      if (!line.startsWith(" ")) {
        shown = task == null || line.contains(" " + task + ": ");
      }
      if (shown) {
        lines.add(line);
      }
    }
  }
}
