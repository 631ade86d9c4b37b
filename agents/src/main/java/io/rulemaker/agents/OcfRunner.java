package io.rulemaker.agents;

import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.agents.process.ProcessSpec;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.port.AgentRunner;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Runs OCF agents (L-23, L-24). */
record OcfRunner(AgentSettings settings, ProcessRunner processes, SecretStore store)
    implements AgentRunner {

  @Override
  public void perform(OperationRequest request, Consumer<OperationResult> whenDone) {
    Path script = settings.script(request.agent());
    if (!settings.has(request.agent())) {
      String reason = "agent '" + request.agent() + "' is not installed on this node";
      String detail = script == null ? "" : ": " + script + " not found";
      whenDone.accept(ProcessOutcomeMapper.notInstalled(reason + detail));
      return;
    }
    ResolvedSecrets secrets = new ResolvedSecrets(store);
    OperationRequest resolved =
        request.with(request.agent(), secrets.resolve(request.parameters()), request.meta());
    // Tolerate a missing secret here: a failed stop or probe could get the node fenced, and these
    // operations rarely need the secret.
    if (secrets.problem().isPresent() && !request.is(Task.STOP) && !request.probes()) {
      whenDone.accept(OperationResult.error(secrets.problem().get()));
      return;
    }
    List<String> command =
        AgentCommand.of(
            script, request.task(), settings.environment().getOrDefault("HA_SBIN_DIR", ""));
    ProcessSpec spec =
        new ProcessSpec(
            command,
            AgentEnvironment.ocf(settings, resolved),
            "",
            request.timeoutMs(),
            request.resource());
    settings
        .systemd()
        .run(
            processes,
            request.type(),
            spec,
            outcome -> whenDone.accept(read(request, secrets.redact(outcome))));
  }

  private static OperationResult read(OperationRequest request, ProcessOutcome outcome) {
    int exitCode = outcome.exitCode();
    boolean expected =
        exitCode == ExitCode.OK
            || request.is(Task.MONITOR)
                && (exitCode == ExitCode.NOT_RUNNING || exitCode == ExitCode.PROMOTED);
    String reason = ExitReasonExtractor.of(outcome.errors(), !expected);
    if (!isOcf(exitCode)) {
      if (reason.isEmpty()) {
        reason = "the agent returned " + exitCode + ", which is not an OCF return code";
      }
      exitCode = ExitCode.ERROR;
    }
    return ProcessOutcomeMapper.result(request, outcome, exitCode, reason);
  }

  private static boolean isOcf(int exitCode) {
    return (exitCode >= ExitCode.OK && exitCode <= ExitCode.FAILED_PROMOTED)
        || exitCode == ExitCode.DEGRADED
        || exitCode == ExitCode.DEGRADED_PROMOTED;
  }
}
