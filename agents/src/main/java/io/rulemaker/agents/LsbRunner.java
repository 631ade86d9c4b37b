package io.rulemaker.agents;

import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.agents.process.ProcessSpec;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.controller.port.AgentRunner;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Runs init scripts, whose return codes differ from those of OCF agents (L-23). */
record LsbRunner(AgentSettings settings, ProcessRunner processes) implements AgentRunner {

  /** Returns whether the named init script exists and is executable. */
  boolean has(String type) {
    return AgentSettings.isProgram(script(type));
  }

  private Path script(String type) {
    return settings.initDirectory().resolve(type);
  }

  @Override
  public void perform(OperationRequest request, Consumer<OperationResult> whenDone) {
    String verb =
        switch (request.type()) {
          case START, STOP, RELOAD -> request.task();
          case MONITOR -> "status";
          default -> null;
        };
    if (verb == null) {
      whenDone.accept(ProcessOutcomeMapper.unsupported("init scripts", request));
      return;
    }
    String type = request.agent().type();
    if (!has(type)) {
      whenDone.accept(
          ProcessOutcomeMapper.notInstalled(
              "init script '%s' is not installed on this node: %s not found"
                  .formatted(type, script(type))));
      return;
    }
    List<String> command = List.of(script(type).toString(), verb);
    ProcessSpec spec =
        new ProcessSpec(
            command,
            AgentEnvironment.base(settings.environment()),
            "",
            request.timeoutMs(),
            request.resource());
    settings
        .systemd()
        .run(
            processes,
            request.type(),
            spec,
            outcome -> whenDone.accept(read(request, verb, outcome)));
  }

  private static OperationResult read(
      OperationRequest request, String verb, ProcessOutcome outcome) {
    int exitCode =
        verb.equals("status")
            ? mapStatusExitCode(outcome.exitCode())
            : mapActionExitCode(outcome.exitCode());
    String reason =
        exitCode == ExitCode.OK || exitCode == ExitCode.NOT_RUNNING
            ? ""
            : ExitReasonExtractor.of(outcome.errors(), true);
    return ProcessOutcomeMapper.result(request, outcome, exitCode, reason);
  }

  private static int mapStatusExitCode(int exitCode) {
    return switch (exitCode) {
      case 0 -> ExitCode.OK;
      // In LSB, 1 and 2 mean dead with a leftover PID file or lock file, and 3 means stopped.
      case 1, 2, 3 -> ExitCode.NOT_RUNNING;
      case 150 -> ExitCode.NOT_INSTALLED;
      case 151 -> ExitCode.NO_PERMISSION;
      default -> ExitCode.ERROR;
    };
  }

  private static int mapActionExitCode(int exitCode) {
    return exitCode >= 0 && exitCode <= 7 ? exitCode : ExitCode.ERROR;
  }
}
