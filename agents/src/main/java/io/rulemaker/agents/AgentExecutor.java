package io.rulemaker.agents;

import io.rulemaker.agents.process.ProcessRunner;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.Redactor;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.port.AgentParameterTraits;
import io.rulemaker.controller.port.Executor;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.port.TaskTimer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Runs resource agents on the local machine: OCF, LSB, systemd, and {@code service}, which uses LSB
 * if an init script exists and systemd otherwise. Operations run in parallel; {@link LocalExecutor}
 * is responsible for sequencing them.
 */
public final class AgentExecutor implements Executor {
  private final LsbExecutor lsb;
  private final SystemdExecutor systemd;
  private final OcfExecutor ocf;
  private final AgentTraitsCache traits;

  /** Creates an executor that uses {@code timers} to poll the state of systemd units. */
  public AgentExecutor(AgentSettings settings, ProcessRunner processes, TaskTimer timers) {
    this(settings, processes, timers, SecretStore.standard());
  }

  AgentExecutor(
      AgentSettings settings, ProcessRunner processes, TaskTimer timers, SecretStore secrets) {
    this.lsb = new LsbExecutor(settings, processes);
    this.systemd = new SystemdExecutor(settings, processes, timers);
    this.ocf = new OcfExecutor(settings, processes, secrets);
    this.traits = new AgentTraitsCache(new AgentMetadataSource(ocf));
  }

  @Override
  public void perform(OperationRequest request, Consumer<OperationResult> whenDone) {
    AgentId agent = request.agent();
    Executor executor =
        unsafe(agent.type()) || unsafe(agent.provider()) ? null : executorFor(agent);
    if (executor == null) {
      whenDone.accept(
          ProcessOutcomeMapper.notInstalled("'" + agent + "' is not a supported agent"));
      return;
    }
    executor.perform(request, whenDone);
  }

  /**
   * Runs an OCF agent and adds the agent's parameter traits to the result. The traits are fetched
   * while the agent runs.
   */
  private void performOcf(OperationRequest request, Consumer<OperationResult> whenDone) {
    if (request.is(Task.META_DATA)) {
      ocf.perform(request, whenDone);
      return;
    }
    CompletableFuture<AgentParameterTraits> known = traits.of(request.agent());
    ocf.perform(
        request,
        result -> known.thenAccept(found -> whenDone.accept(withTraits(request, result, found))));
  }

  /** Adds the traits, which may be null, and redacts the parameters that they declare private. */
  private static OperationResult withTraits(
      OperationRequest request, OperationResult result, AgentParameterTraits traits) {
    Redactor redactor = new Redactor();
    if (traits != null) {
      traits
          .secret()
          .forEach(name -> redactor.addPassword(request.parameters().getOrDefault(name, "")));
    }
    return new OperationResult(
        result.exitCode(),
        result.status(),
        redactor.withoutKnownValues(result.exitReason()),
        redactor.withoutKnownValues(result.output()),
        result.execTimeMs(),
        traits,
        0);
  }

  private Executor executorFor(AgentId agent) {
    return switch (agent.standard()) {
      case "ocf" -> this::performOcf;
      case "lsb" -> lsb;
      case "systemd" -> systemd;
      case "service" -> lsb.has(agent.type()) ? lsb : systemd;
      default -> null;
    };
  }

  private static boolean unsafe(String name) {
    return name != null && AgentSettings.unsafe(name);
  }
}
